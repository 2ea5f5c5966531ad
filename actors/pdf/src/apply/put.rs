//! Stores a template, new or as a replacement. The sender has checked it: see [`PutTemplate`].

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::pdf::{Excess, PutTemplate, Refusal, SOURCE_BYTES_MAX, StoredTemplate, TEMPLATES_MAX};

use super::unchanged;
use crate::Turn;
use crate::state::{Kept, LAST_VERSION, SOURCES, TEMPLATES, is_name, summary};

#[group::handler]
fn put(
    turn: &mut Turn<'_>,
    PutTemplate { name, source, expected_version }: PutTemplate,
) -> Result<StoredTemplate, Refusal> {
    if !is_name(&name) {
        return Err(Refusal::BadName);
    }
    let before = turn.get(&TEMPLATES, &name);
    unchanged(&name, before, expected_version)?;
    if source.len() > SOURCE_BYTES_MAX {
        return Err(Refusal::TooLarge(Excess::Template { bytes_max: SOURCE_BYTES_MAX as u32 }));
    }
    if before.is_none() && turn.first(&TEMPLATES, TEMPLATES_MAX).len() >= TEMPLATES_MAX {
        return Err(Refusal::TooMany);
    }
    // No writes above this line, no refusals below it.
    // The same source is not a change: the version stays, so that a retry does not break the edits of others.
    let same = turn.get(&SOURCES, &name).is_some_and(|kept| kept == source);
    // For tests of upgrades, a debug build can have another rule: each request is a change.
    let same = same && !(cfg!(debug_assertions) && std::env::var_os("AUBERGE_CHANGED_RULE").is_some());
    let kept = match before {
        Some(kept) if same => kept,
        Some(_) | None => {
            let version = turn.get(&LAST_VERSION, &0).unwrap_or(0) + 1;
            let kept = Kept { version, updated_at: turn.now() };
            turn.put(&LAST_VERSION, &0, &version);
            turn.put(&TEMPLATES, &name, &kept);
            turn.put(&SOURCES, &name, &source);
            let entry = RecordSecurityEntry::new(SecurityKind::TemplateChanged, turn.caller(), turn.now());
            turn.audit(entry.key(), entry);
            kept
        }
    };
    let template = summary(&name, Some(kept));
    let created = before.is_none() && !template.built_in;
    Ok(StoredTemplate { template, created })
}
