//! Reads for export, erasure and retention, and the removal of erased data from stored replies and effects.

use contracts::privacy::{AddressHash, Scanned};
use contracts::users::{DataSubject, FindDataSubject, ListUnverified, Refusal, Reply, check_email};
use contracts::{managed_hotels, manages_all_hotels, scope};
use domain::UserId;
use group::{Turn, View};
use protocol::Principal;

use crate::query;
use crate::service::Users;
use crate::state::{ACCOUNTS, ADDRESSES, ERASURES, INVITATIONS, address_key, user_of};

/// An app gets a user's export only if it could read each part of it.
const OWN_SCOPES: [&str; 3] = [scope::PROFILE, scope::RESERVATIONS_READ, scope::PAYMENTS_READ];

pub(crate) fn find_subject(
    view: &View<'_>,
    caller: &Principal,
    request: &FindDataSubject,
) -> Result<DataSubject, Refusal> {
    let Some(email) = &request.email else {
        let user = user_of(caller)?;
        if !OWN_SCOPES.iter().all(|scope| caller.has_scope(scope)) {
            return Err(Refusal::PartialAccess);
        }
        let account = query::own_account(view, caller)?;
        return Ok(subject(view, Some(&*account.email).filter(|_| account.verified), Some(user)));
    };
    let hotels = (!manages_all_hotels(caller)).then(|| managed_hotels(caller));
    if hotels.as_ref().is_some_and(Vec::is_empty) {
        return Err(Refusal::NotYourHotel);
    }
    check_email(email).map_err(Refusal::Invalid)?;
    if caller.has_scope(scope::CLUSTER_MANAGE) {
        return Ok(subject(view, Some(email), view.get(&ADDRESSES, &address_key(email))));
    }
    // Accounts belong to no hotel.
    Ok(DataSubject { address: Some(AddressHash::of(email)), hotels, ..subject(view, None, None) })
}

fn subject(view: &View<'_>, email: Option<&str>, user: Option<UserId>) -> DataSubject {
    let record = user.and_then(|user| view.get(&ACCOUNTS, &user));
    let invitations = email
        .into_iter()
        .flat_map(|email| view.scan(&INVITATIONS, &(address_key(email),)).collect::<Vec<_>>());
    DataSubject {
        address: email.map(AddressHash::of),
        hotels: None,
        has_second_factor: record.as_ref().is_some_and(|record| record.second_factor.is_some()),
        account: user.zip(record).map(|(user, record)| record.account(user)),
        passkeys: user
            .into_iter()
            .flat_map(|user| query::passkeys(view, user))
            .map(|stored| stored.passkey.name)
            .collect(),
        invitations: invitations.map(|((_, hotel), invitation)| (hotel, invitation)).collect(),
    }
}

pub(crate) fn list_unverified(view: &View<'_>, request: &ListUnverified) -> Scanned<UserId> {
    let after = UserId(request.after.unwrap_or_default());
    let rows = view.all_after(&ACCOUNTS, &after);
    Scanned::of(rows.map(|row| (row.0.0, row)), |(user, account)| {
        account.is_abandoned(request.retention, view.now()).then_some(user)
    })
}

/// Replaces a closed account in a stored reply by its empty record.
pub(crate) fn redact(turn: &Turn<'_, Users>, reply: &mut Reply) {
    if let Reply::Account(account) = reply
        && let Some(closed) = turn.get(&ACCOUNTS, &account.id).filter(|record| record.closed)
    {
        *account = closed.account(account.id);
    }
}

/// Whether an address was erased, and has not come back since.
pub(crate) fn is_erased(turn: &Turn<'_, Users>, email: &str) -> bool {
    let (key, address) = (address_key(email), AddressHash::of(email));
    !turn.has(&ADDRESSES, &key)
        && turn.scan(&INVITATIONS, &(key,), 1).is_empty()
        && turn.first(&ERASURES, usize::MAX).iter().any(|(_, erasure)| erasure.addresses.contains(&address))
}

#[cfg(test)]
mod tests {
    use contracts::reservations::{self, Reservations};
    use contracts::users::{Erase, Register};
    use domain::{HotelId, ReservationId};
    use group::engine::{Engine, Entry, LogEntry, Stamp};
    use group::testing::Bench;
    use protocol::{Slot, codec};

    use super::*;

    fn users() -> Users {
        Users::new(token::ClusterKey::random().mac("users"))
    }

    fn staff(scope: &str, hotel: HotelId) -> Principal {
        Principal {
            subject: "cli_1".into(),
            scopes: vec![scope.into()],
            resources: vec![hotel.to_string()],
            ..Principal::default()
        }
    }

    fn erase(email: &str, account: Option<UserId>, hotel: HotelId) -> Erase {
        Erase {
            address: Some(AddressHash::of(email)),
            account,
            reservations: vec![(hotel, ReservationId(1))],
            payments: Vec::new(),
            objects: Vec::new(),
            shards: vec![Slot::default()],
        }
    }

    #[test]
    fn an_accepted_erasure_is_in_the_outbox_and_limited_to_the_managers_hotels() {
        let (bench, own, other) = (Bench::new(users()), HotelId(1), HotelId(2));
        let manager = staff(scope::HOTEL_MANAGE, own);
        for refused in [erase("a@guest.example", None, other), erase("a@guest.example", Some(UserId(1)), own)]
        {
            assert_eq!(bench.call(&manager, refused), Err(Refusal::NotYourHotel));
        }
        bench.call(&manager, erase("a@guest.example", None, own)).unwrap();
        let sent = bench.sent::<Reservations>();
        assert!(
            matches!(
                sent[..],
                [reservations::Command::EraseGuest(_), reservations::Command::RequestVacuum(_)]
            ),
            "{sent:?}"
        );
    }

    #[test]
    fn a_vacuum_drops_the_unsent_mails_to_an_erased_address() {
        let (bench, administrator) = (Bench::new(users()), staff(scope::CLUSTER_MANAGE, HotelId(1)));
        let password_hash = "$argon2id$v=19$m=8,t=1,p=1$c2FsdA$aGFzaA".to_owned();
        for email in ["gone@guest.example", "stays@guest.example"] {
            let register = Register {
                email: email.into(),
                name: "A".into(),
                password_hash: password_hash.clone(),
                language: String::new(),
            };
            bench.call(&Principal::anonymous(), register).unwrap();
        }
        let subject =
            bench.call(&administrator, FindDataSubject { email: Some("Gone@guest.example".into()) }).unwrap();
        bench
            .call(
                &administrator,
                erase("gone@guest.example", subject.account.map(|account| account.id), HotelId(1)),
            )
            .unwrap();
        let has =
            |text: &str| bench.rows().iter().any(|(_, value)| String::from_utf8_lossy(value).contains(text));
        assert!(has("gone@"));

        let engine = Engine::open(users(), bench.memory(), Box::new(|_| {})).unwrap();
        let payload = codec::encode(&Entry::<()>::Vacuum { stamp: Stamp { now: bench.now(), entropy: 1 } });
        // One for each tree of stored replies.
        engine.apply(&[LogEntry { index: 100, payload: &payload, awaited: false }; 2], Vec::new()).unwrap();
        assert!(!has("gone@"));
        assert_eq!(
            bench.effects().iter().map(|effect| effect.email()).collect::<Vec<_>>(),
            ["stays@guest.example"]
        );
    }
}
