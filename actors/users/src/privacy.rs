//! Reads for export, erasure and retention, and the removal of erased data from stored replies and effects.

use contracts::privacy::{AddressHash, Scanned};
use contracts::users::{
    DataSubject, Erasure, FindDataSubject, ListErasures, ListUnverified, Person, Refusal, Reply, check_email,
};
use contracts::{hotels_of, may_at_all_hotels, scope};
use domain::UserId;
use group::View;
use protocol::Principal;

use crate::service::Effect;
use crate::state::{
    ACCOUNTS, ADDRESSES, ERASURES, INVITATIONS, PENDING_ADDRESSES, STAFF_NAMES, UNVERIFIED, address_key,
    user_of,
};
use crate::{Turn, query};

/// An app gets a user's export only if it could read each part of it.
const OWN_SCOPES: [&str; 3] = [scope::PROFILE, scope::RESERVATIONS_READ, scope::PAYMENTS_READ];

#[group::handler]
fn list_erasures(view: &View<'_>, _: ListErasures) -> Vec<Erasure> {
    view.all(&ERASURES).map(|(_, erasure)| erasure).collect()
}

#[group::handler]
fn find_subject(
    view: &View<'_>,
    caller: &Principal,
    request: &FindDataSubject,
) -> Result<Box<DataSubject>, Refusal> {
    if request.person == Person::Caller {
        let user = user_of(caller)?;
        if !OWN_SCOPES.iter().all(|scope| caller.has_scope(scope)) {
            return Err(Refusal::PartialAccess);
        }
        let account = query::own_account(view, caller)?;
        return Ok(Box::new(subject(view, account.verified.then_some(&*account.email), Some(user))));
    }
    // Managers have both scopes, so that only a client's token decides between them.
    let scope = if scope::grants(&caller.scopes, scope::EXPORTS_READ) {
        scope::EXPORTS_READ
    } else {
        scope::PRIVACY_WRITE
    };
    let hotels = (!may_at_all_hotels(caller, scope)).then(|| hotels_of(caller, scope));
    if hotels.as_ref().is_some_and(Vec::is_empty) {
        return Err(Refusal::NotYourHotel);
    }
    let Person::Address(email) = &request.person else {
        return Ok(Box::new(DataSubject { hotels, ..DataSubject::default() }));
    };
    check_email(email).map_err(Refusal::Invalid)?;
    if caller.has_scope(scope::CLUSTER_MANAGE) {
        return Ok(Box::new(subject(view, Some(email), view.get(&ADDRESSES, &address_key(email)))));
    }
    // Accounts belong to no hotel.
    Ok(Box::new(DataSubject { address: Some(AddressHash::of(email)), hotels, ..DataSubject::default() }))
}

fn subject(view: &View<'_>, email: Option<&str>, user: Option<UserId>) -> DataSubject {
    let mut subject = DataSubject::default();
    if let Some(email) = email {
        let address = AddressHash::of(email);
        subject.address = Some(address);
        subject.is_pending_address = view.scan(&PENDING_ADDRESSES, &(address.0,)).next().is_some();
        let key = (address_key(email),);
        subject.invitations = view.scan(&INVITATIONS, &key).map(|((_, hotel), sent)| (hotel, sent)).collect();
    }
    if let Some(user) = user
        && let Some(record) = view.get(&ACCOUNTS, &user)
    {
        subject.account = Some(record.account(user));
        subject.former_name = record.former_name;
        subject.has_second_factor = record.second_factor.is_some();
        subject.passkeys =
            query::passkeys(view, user).into_iter().map(|stored| stored.passkey.name).collect();
        subject.staff_names = view.scan(&STAFF_NAMES, &(user,)).map(|(_, kept)| kept.name).collect();
    }
    subject
}

#[group::handler]
fn list_unverified(view: &View<'_>, request: &ListUnverified) -> Scanned<UserId> {
    let after = UserId(request.after.unwrap_or_default());
    let rows = view.all_after(&UNVERIFIED, &after);
    Scanned::of(rows.map(|(user, ())| (user.0, user)), |user| {
        view.get(&ACCOUNTS, &user)?.is_abandoned(request.retention, view.now()).then_some(user)
    })
}

/// Replaces the account in a stored reply by the present one, if it is closed or the reply has an erased address.
pub(crate) fn redact(turn: &Turn<'_>, reply: &mut Reply) {
    let Reply::Account(stored) = reply else { return };
    let Some(present) = turn.get(&ACCOUNTS, &stored.id) else { return };
    let has_erased_address = || {
        let mut addresses = std::iter::once(&stored.email).chain(&stored.pending_email);
        addresses.any(|email| *email != present.email && was_erased(turn, email))
    };
    if present.closed || has_erased_address() {
        *stored = present.account(stored.id);
    }
}

/// Whether a mail is of a closed account, or goes to an address that was erased and has not come back since.
pub(crate) fn is_erased(turn: &Turn<'_>, effect: &Effect) -> bool {
    if effect.user().and_then(|user| turn.get(&ACCOUNTS, &user)).is_some_and(|account| account.closed) {
        return true;
    }
    let email = effect.email();
    let key = address_key(effect.email());
    !turn.has(&ADDRESSES, &key)
        && turn.scan(&INVITATIONS, &(key,), 1).is_empty()
        && turn.scan(&PENDING_ADDRESSES, &(AddressHash::of(email).0,), 1).is_empty()
        && was_erased(turn, email)
}

fn was_erased(turn: &Turn<'_>, email: &str) -> bool {
    let address = Some(AddressHash::of(email));
    turn.first(&ERASURES, usize::MAX).iter().any(|(_, erasure)| erasure.address == address)
}

#[cfg(test)]
mod tests {
    use contracts::privacy::Retention;
    use contracts::reservations::{self, Reservations};
    use contracts::users::{ApplyRetention, ChangeEmail, Erase, ListErasures, Register};
    use domain::{HotelId, ReservationId};
    use group::engine::{Engine, Entry, LogEntry, Stamp};
    use group::testing::Bench;
    use protocol::{Slot, codec};

    use super::*;
    use crate::Users;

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
        let address = Some(AddressHash::of(email));
        let cause = reservations::ErasureCause::Request { hotel, address, account };
        Erase {
            messages: None,
            enquiries: Vec::new(),
            address,
            account,
            reservations: vec![reservations::EraseGuest { reservation: ReservationId(1), cause }],
            guests: Vec::new(),
            payments: Vec::new(),
            objects: Vec::new(),
            shards: vec![Slot::default()],
            payment_shards: vec![Slot::default()],
        }
    }

    #[test]
    fn an_accepted_erasure_is_in_the_outbox_and_limited_to_the_managers_hotels() {
        let bench = Bench::new(users());
        let own = HotelId(1);
        let other = HotelId(2);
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
        assert_eq!(bench.sent::<contracts::payments::Payments>().len(), 1);
        assert_eq!(bench.sent::<contracts::search::Search>().len(), 1);
        assert!(bench.is_vacuum_due_in(12));
    }

    #[test]
    fn a_vacuum_drops_the_unsent_mails_to_an_erased_address() {
        let bench = Bench::new(users());
        let administrator = staff(scope::CLUSTER_MANAGE, HotelId(1));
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
        let subject = bench
            .call(&administrator, FindDataSubject { person: Person::Address("Gone@guest.example".into()) })
            .unwrap();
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

    #[test]
    fn retention_removes_an_expired_pending_address_and_no_mail_to_an_unverified_one() {
        let bench = Bench::new(users());
        let service = Principal::service("users");
        let register = Register {
            email: "victim@guest.example".into(),
            name: "A".into(),
            password_hash: "$argon2id$v=19$m=8,t=1,p=1$c2FsdA$aGFzaA".into(),
            language: String::new(),
        };
        bench.call(&Principal::anonymous(), register).unwrap();
        let user = bench.effects()[0].user().unwrap();
        let email = "new@guest.example".to_owned();
        bench.call(&service, ChangeEmail { user, email: email.clone(), expected_version: None }).unwrap();
        let is_pending_after = |days: i64| {
            bench.advance_secs(days * 86_400);
            bench
                .call(&service, ApplyRetention { retention: Retention::default(), accounts: vec![user] })
                .unwrap();
            assert_eq!(bench.violations(), [] as [String; 0]);
            let request = FindDataSubject { person: Person::Address(email.clone()) };
            bench.call(&staff(scope::CLUSTER_MANAGE, HotelId(1)), request).unwrap().is_pending_address
        };
        assert_eq!([1, 2, 91].map(is_pending_after), [true, false, false]);
        let erasures = bench.call(&service, ListErasures).unwrap();
        assert_eq!((erasures[0].address, &erasures[0].objects), (None, &vec![user.to_string()]));
    }
}
