//! Ends sessions at their user's request: on one device, everywhere, or for an app that had access.

use contracts::auth::{EndOwnSessions, OwnSessions, Refusal};
use contracts::events::SecurityKind;
use domain::UserId;

use super::{record_user, session};
use crate::Turn;
use crate::limits::SESSIONS_PER_USER_MAX;
use crate::state::{SESSIONS, USER_SESSIONS, session_id};

#[group::handler]
fn end(turn: &mut Turn<'_>, request: &EndOwnSessions) -> Result<(), Refusal> {
    let user: UserId = turn.caller().effective_subject().parse().map_err(|_| Refusal::NotAUser)?;
    let all = turn.scan(&USER_SESSIONS, &user, SESSIONS_PER_USER_MAX).into_iter().map(|((_, id), ())| id);
    let ended: Vec<u128> = match &request.which {
        OwnSessions::One(name) => all.filter(|id| session_id(name) == Some(*id)).collect(),
        OwnSessions::OfClient(client) => {
            let of_client =
                |id: &u128| turn.get(&SESSIONS, id).is_some_and(|session| session.client_id == *client);
            all.filter(of_client).collect()
        }
        OwnSessions::Except(kept) => {
            let kept = kept.as_deref().and_then(session_id);
            all.filter(|id| Some(*id) != kept).collect()
        }
    };
    if ended.is_empty() && !matches!(request.which, OwnSessions::Except(_)) {
        return Err(Refusal::NoSuchSession);
    }
    if let OwnSessions::OfClient(client) = &request.which {
        record_user(turn, SecurityKind::ConsentWithdrawn, user, client);
    }
    for id in ended {
        session::end(turn, id);
    }
    Ok(())
}
