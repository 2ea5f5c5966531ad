//! Records which nights a feed has published, so that their echoes are recognised.

use contracts::reservations::RecordPublication;

use crate::Turn;
use crate::records::FEEDS;
use crate::rooms::signature;

#[group::handler]
fn record_publication(turn: &mut Turn<'_>, request: RecordPublication) {
    let key = (request.hotel, request.feed);
    let (Some(mut feed), Ok(now)) = (turn.get(&FEEDS, &key), signature(turn, request.hotel)) else { return };
    let state = &mut feed.nights;
    if !state.echoes.intersection(&state.published).without(&request.nights).is_empty() {
        state.withdrawn_at = now.at;
    }
    state.published = request.nights;
    turn.put(&FEEDS, &key, &feed);
}
