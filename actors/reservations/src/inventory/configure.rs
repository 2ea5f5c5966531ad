//! Replaces this shard's settings. They are replicated, so that all replicas make the same decisions.

use contracts::reservations::Configure;

use crate::inventory::ari_watch;
use crate::records::SETTINGS;
use crate::{Turn, frame};

#[group::handler]
fn configure(turn: &mut Turn<'_>, request: &Configure) {
    if frame::settings(turn).horizon_days != request.settings.horizon_days {
        ari_watch::horizon_changed(turn);
    }
    turn.put(&SETTINGS, &0, &request.settings);
}
