//! The texts are complete, and all texts of guests' mails and documents come from them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Messages whose names are in the data: the reason of a refund, and the payment method.
const FAMILIES: [&str; 2] = ["reason-", "method-"];

/// The services whose templates and programs use the texts.
const SERVICES: [&str; 5] = ["shared/guest-texts", "payments", "pdf", "reservations", "users"];

fn files(folder: &Path, extensions: &[&str], found: &mut Vec<(String, String)>) {
    for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
        let path: PathBuf = entry.path();
        if path.is_dir() {
            files(&path, extensions, found);
        } else if path.extension().is_some_and(|end| extensions.iter().any(|known| end == *known)) {
            found.push((path.to_string_lossy().into_owned(), std::fs::read_to_string(&path).unwrap()));
        }
    }
}

/// The templates and the programs of all services.
fn sources() -> Vec<(String, String)> {
    let actors = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap();
    let mut found = Vec::new();
    for service in SERVICES {
        files(&actors.join(service).join("templates"), &["html", "txt", "md"], &mut found);
        files(&actors.join(service).join("src"), &["rs"], &mut found);
    }
    assert!(found.len() > 50, "only {} files were found", found.len());
    found
}

/// The arguments of a call that begins after its opening bracket, without those of calls within it.
fn arguments(code: &str) -> Vec<String> {
    let (mut depth, mut quoted, mut found) = (0, false, vec![String::new()]);
    for letter in code.chars() {
        match letter {
            '"' => quoted = !quoted,
            '(' | '[' | '{' if !quoted => depth += 1,
            ')' if !quoted && depth == 0 => break,
            ')' | ']' | '}' if !quoted => depth -= 1,
            ',' if !quoted && depth == 0 => {
                found.push(String::new());
                continue;
            }
            _ => {}
        }
        found.last_mut().unwrap().push(letter);
    }
    found.iter().map(|argument| argument.trim().to_owned()).filter(|argument| !argument.is_empty()).collect()
}

#[test]
fn all_languages_have_the_same_messages_with_the_same_variables() {
    let differences = guest_texts::messages().differences();
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn mails_and_documents_use_existing_messages_with_their_variables() {
    let messages = guest_texts::messages().messages();
    let (mut uses, mut wrong) = (0, Vec::new());
    for (path, code) in sources() {
        let (call, key_at) = if path.ends_with(".rs") { ("text!(", 1) } else { ("t(", 0) };
        for (start, _) in code.match_indices(call) {
            let is_longer_name = code[..start].ends_with(|c: char| c.is_alphanumeric() || c == '_');
            let arguments = arguments(&code[start + call.len()..]);
            let key = arguments.get(key_at).and_then(|key| key.strip_prefix('"')?.strip_suffix('"'));
            let Some(key) = key.filter(|_| !is_longer_name) else { continue };
            uses += 1;
            let name = |argument: &String| argument.split('=').next().unwrap().trim().to_owned();
            let given: BTreeSet<String> = arguments[key_at + 1..].iter().map(name).collect();
            match messages.get(key) {
                None => wrong.push(format!("{path}: there is no message {key}")),
                Some(expected) if *expected != given => {
                    wrong.push(format!("{path}: {key} needs {expected:?}, and gets {given:?}"));
                }
                Some(_) => {}
            }
        }
    }
    assert!(uses > 150, "only {uses} uses were found");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_names_of_files_are_ascii_in_all_languages() {
    use guest_texts::GuestFile::{Calendar, Confirmation, Receipt, RefundReceipt};
    assert_eq!(Receipt.name(guest_texts::locale("de"), "R-1"), "zahlungsbeleg-R-1.pdf");
    for language in language::Language::ALL {
        for file in [Calendar, Confirmation, Receipt, RefundReceipt] {
            let name = file.name(language.into(), 1);
            assert!(name.bytes().all(|byte| byte.is_ascii_graphic()), "{name}");
        }
    }
}

#[test]
fn erased_texts_are_in_the_language_of_the_reader() {
    use contracts::privacy::{ERASED_ITEM, ERASED_NAME};
    let item = contracts::reservations::FolioItem::Incidental {
        name: ERASED_ITEM.to_owned(),
        quantity: 1,
        extra: None,
    };
    for (tag, words) in
        [("en", [ERASED_NAME, ERASED_ITEM]), ("de", ["Anonymisierter Gast", "Sonstige Leistung"])]
    {
        let locale = guest_texts::locale(tag);
        assert_eq!(
            [guest_texts::guest_name(locale, ERASED_NAME), guest_texts::folio_text(locale, &item, 1)],
            words
        );
    }
}

#[test]
fn all_messages_are_used() {
    let code: String = sources().into_iter().map(|(_, source)| source).collect();
    let english = Path::new(env!("CARGO_MANIFEST_DIR")).join("locales/en");
    let mut texts = Vec::new();
    files(&english, &["ftl"], &mut texts);
    let texts: String = texts.into_iter().map(|(_, source)| source).collect();
    let is_used = |key: &str| {
        code.contains(&format!("\"{key}\""))
            || texts.contains(&format!("{{ {key} }}"))
            || FAMILIES.iter().any(|family| key.starts_with(family))
    };
    let messages = guest_texts::messages().messages();
    let unused: Vec<_> = messages.keys().filter(|key| !is_used(key)).cloned().collect();
    assert!(unused.is_empty(), "{}", unused.join("\n"));
}
