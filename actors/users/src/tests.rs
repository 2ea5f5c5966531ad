//! Tests of commands and queries.

use contracts::auth::UserChanged;
use contracts::users::{
    AcceptInvitations, AddPasskey, ChangeEmail, ChangePassword, CloseAccount, CreateAdministrator,
    DisableSecondFactor, EnableSecondFactor, GetGrants, GetOwnAccount, GetPasskey, GetSecondFactor,
    GetStaffNames, GetUserInfo, Grants, InvalidField, InvitationLink, InviteStaff, JoinStaff, ListPasskeys,
    ListStaff, MailLink, NewColleague, NewPasskey, Refusal, Register, RemovePasskey, RemoveStaff,
    RequestPasswordReset, ResetPassword, ResetSecondFactor, RevokeInvitation, Roles, SecondFactorProof,
    SetRoles, SetStaffRole, UpdateProfile, UsePasskey, UseSecondFactor, VerifyEmail, VerifyPassword,
};
use contracts::{ALL_HOTELS, HotelRole, scope};
use domain::{HotelId, UserId};
use group::testing::Bench;
use protocol::{Principal, Timestamp, Variant};

use crate::links::{email_change_parts, reset_parts, tag, verification_parts};
use crate::service::{Effect, Notice};
use crate::{Users, password};

const EMAIL: &str = "Łucja@inn.example";

struct Fixture {
    bench: Bench<Users>,
}

impl Fixture {
    fn new() -> Self {
        Self { bench: Bench::new(Users::new(token::ClusterKey::random().mac("users"))) }
    }

    fn anonymous<M: Variant<Contract = contracts::users::Users>>(
        &self,
        request: M,
    ) -> Result<M::Reply, Refusal> {
        self.bench.call(&Principal::anonymous(), request)
    }

    fn register(&self, email: &str, password: &str) -> Result<(), Refusal> {
        let password_hash = password::hash(password, [1; 16]);
        self.anonymous(Register {
            email: email.into(),
            name: "Łucja".into(),
            password_hash,
            language: String::new(),
        })
    }

    fn verify(&self, email: &str, password: &str) -> Option<Grants> {
        let request = VerifyPassword { email: email.into(), password: password.into() };
        self.bench.call(&Principal::service("auth"), request).unwrap()
    }

    fn registered(&self) -> UserId {
        self.register(EMAIL, "correct horse").unwrap();
        match self.bench.effects().pop() {
            Some(Effect::MailVerification { user, .. }) => user,
            other => panic!("{other:?}"),
        }
    }

    fn verification(&self, user: UserId, after_secs: i64, email: &str) -> MailLink {
        let until = self.bench.now().plus_secs(after_secs);
        let tag = tag(&self.bench.service().links, &verification_parts(user, until, email));
        MailLink::of_token(&MailLink::token(user, until, &tag)).unwrap()
    }

    fn verified(&self) -> UserId {
        let id = self.registered();
        self.anonymous(VerifyEmail { link: self.verification(id, 60, EMAIL) }).unwrap();
        id
    }

    /// The links in the mails since the last call, in the order of the mails.
    fn links(&self) -> Vec<MailLink> {
        let links = &self.bench.service().links;
        let link = |user, until, parts| {
            MailLink::of_token(&MailLink::token(user, until, &tag(links, &parts))).unwrap()
        };
        let of = |effect| match effect {
            Effect::MailReset { user, until, epoch, .. } => {
                Some(link(user, until, reset_parts(user, until, epoch)))
            }
            Effect::MailEmailChange { user, email, until, epoch } => {
                Some(link(user, until, email_change_parts(user, until, epoch, &email)))
            }
            Effect::MailVerification { .. }
            | Effect::MailAlreadyRegistered { .. }
            | Effect::MailNotice { .. } => None,
        };
        self.bench.effects().into_iter().filter_map(of).collect()
    }

    fn reset_link(&self) -> MailLink {
        self.links().pop().expect("a mail with a link")
    }

    fn own(&self, user: UserId) -> contracts::users::Account {
        self.bench.call(&profile(user), GetOwnAccount).unwrap()
    }

    fn change_email(&self, user: UserId, email: &str) -> Result<contracts::users::Account, Refusal> {
        let request = ChangeEmail { user, email: email.into(), expected_version: None };
        self.bench.call(&Principal::service("users"), request)
    }
}

fn user(id: UserId, scopes: &[&str]) -> Principal {
    Principal {
        subject: id.to_string(),
        scopes: scopes.iter().map(|scope| (*scope).to_owned()).collect(),
        ..Principal::default()
    }
}

fn profile(id: UserId) -> Principal {
    user(id, &[scope::PROFILE])
}

fn notice(user: Option<UserId>, email: &str, notice: Notice) -> Effect {
    Effect::MailNotice { user, email: email.into(), notice, language: String::new() }
}

#[test]
fn an_address_has_one_account_and_registration_does_not_reveal_it() {
    let fixture = Fixture::new();
    let id = fixture.registered();
    assert_eq!(fixture.register("łucja@INN.example", "another password"), Ok(()), "the same reply");
    let notice = Effect::MailAlreadyRegistered { user: id, email: EMAIL.into() };
    assert_eq!(fixture.bench.effects(), std::slice::from_ref(&notice), "also right after the first mail");
    assert_eq!(fixture.register("łucja@INN.example", "another password"), Ok(()));
    assert_eq!(fixture.bench.effects(), [], "one of each kind within a minute");
    fixture.bench.advance_secs(61);
    assert_eq!(fixture.register("łucja@INN.example", "another password"), Ok(()));
    assert_eq!(fixture.bench.effects(), [notice]);
    assert_eq!(fixture.verify(EMAIL, "correct horse").map(|grants| grants.user), Some(id));
    for (email, password) in
        [(EMAIL, "another password"), ("nobody@inn.example", "correct horse"), (EMAIL, &"x".repeat(200))]
    {
        assert_eq!(fixture.verify(email, password), None, "{email}");
    }
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn registration_fields_are_checked() {
    let fixture = Fixture::new();
    let hash = password::hash("correct horse", [1; 16]);
    for (email, name, password_hash, field) in [
        ("nowhere", "A", hash.as_str(), "email"),
        ("a@b.c\nBcc: x@y.z", "A", &hash, "email"),
        ("a@b.c", "", &hash, "name"),
        ("a@b.c", "A\u{7}", &hash, "name"),
        ("a@b.c", "A", "correct horse", "password"),
    ] {
        let request = Register {
            email: email.into(),
            name: name.into(),
            password_hash: password_hash.into(),
            language: String::new(),
        };
        assert!(
            matches!(fixture.anonymous(request), Err(Refusal::Invalid(why)) if why.field() == field),
            "{field}"
        );
    }
    assert_eq!(fixture.bench.effects(), []);
}

#[test]
fn a_link_verifies_its_own_account_until_it_expires() {
    let fixture = Fixture::new();
    let id = fixture.registered();
    let mut forged = fixture.verification(id, 60, EMAIL);
    forged.tag_hash[0] ^= 1;
    for bad in [
        forged,
        fixture.verification(id, -1, EMAIL),
        fixture.verification(id, 60, "other@inn.example"),
        fixture.verification(UserId(9), 60, EMAIL),
    ] {
        assert_eq!(fixture.anonymous(VerifyEmail { link: bad }), Err(Refusal::BadLink));
    }
    let link = fixture.verification(id, 60, EMAIL);
    for _ in 0..2 {
        assert_eq!(fixture.anonymous(VerifyEmail { link: link.clone() }), Ok(()));
    }
    let account = fixture.bench.call(&user(id, &[scope::PROFILE]), GetOwnAccount).unwrap();
    assert!(account.verified);
    assert_eq!(account.version, 2, "the second time changed nothing");
}

#[test]
fn a_reset_works_once_and_ends_all_sessions() {
    let fixture = Fixture::new();
    fixture.registered();
    assert_eq!(fixture.anonymous(RequestPasswordReset { email: "nobody@inn.example".into() }), Ok(()));
    assert_eq!(fixture.bench.effects(), []);
    assert_eq!(fixture.anonymous(RequestPasswordReset { email: EMAIL.to_lowercase() }), Ok(()));
    let link = fixture.reset_link();
    let password_hash = password::hash("battery staple", [2; 16]);
    let reset = |link: &MailLink| {
        fixture.anonymous(ResetPassword { link: link.clone(), password_hash: password_hash.clone() })
    };
    assert_eq!(
        reset(&fixture.verification(link.user, 60, EMAIL)),
        Err(Refusal::BadLink),
        "a link of another kind"
    );
    assert!(reset(&link).is_ok());
    let changed = UserChanged { user: link.user, epoch: 2 }.into();
    assert_eq!(fixture.bench.sent::<contracts::auth::Auth>(), [changed], "all sessions are ended");
    assert_eq!(reset(&link), Err(Refusal::BadLink), "once");
    assert_eq!(fixture.verify(EMAIL, "correct horse"), None);
    assert_eq!(fixture.verify(EMAIL, "battery staple").map(|grants| grants.epoch), Some(2));
    fixture.bench.advance_secs(61);
    fixture.anonymous(RequestPasswordReset { email: EMAIL.into() }).unwrap();
    let late = fixture.reset_link();
    fixture.bench.advance_secs(3600);
    assert_eq!(reset(&late), Err(Refusal::BadLink), "too late");
}

#[test]
fn a_profile_is_changed_by_its_owner_only() {
    let fixture = Fixture::new();
    let id = fixture.registered();
    let me = user(id, &[scope::PROFILE]);
    let rename =
        |expected_version| UpdateProfile { name: Some("Lu".into()), expected_version, language: None };
    assert_eq!(fixture.bench.call(&me, rename(Some(7))), Err(Refusal::Stale(1)));
    let client = Principal { subject: "cli_partner".into(), ..me.clone() };
    assert_eq!(fixture.bench.call(&client, rename(None)), Err(Refusal::NotAUser));
    assert_eq!(fixture.bench.call(&me, rename(Some(1))).map(|account| account.version), Ok(2));
    let close = |version| CloseAccount { user: id, expected_version: Some(version) };
    let api = Principal::service("users");
    assert_eq!(fixture.bench.call(&api, close(1)), Err(Refusal::Stale(2)));
    assert_eq!(fixture.bench.call(&api, close(2)), Ok(()));
    assert_eq!(fixture.bench.effects(), [notice(None, EMAIL, Notice::AccountClosed)]);
    assert_eq!(fixture.bench.call(&me, GetOwnAccount), Err(Refusal::NoSuchUser));
    assert_eq!(fixture.verify(EMAIL, "correct horse"), None);
    assert_ne!(fixture.registered(), id, "the address is released");
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn roles_determine_scopes() {
    let fixture = Fixture::new();
    let id = fixture.verified();
    let admin = user(UserId(1), &[scope::CLUSTER_MANAGE]);
    let hotel = HotelId::of_reference("inn");
    let grants =
        |fixture: &Fixture| fixture.bench.call(&Principal::service("auth"), GetGrants { user: id }).unwrap();
    assert!(!grants(&fixture).scopes.contains(&scope::HOTEL_MANAGE.to_owned()));
    let set = |email: &str, roles| {
        fixture
            .bench
            .call(&admin, SetRoles { email: email.into(), roles, kept_hotels: Vec::new(), expect: None })
    };
    assert_eq!(set("nobody@inn.example", Roles::default()), Err(Refusal::NoSuchUser));
    set(EMAIL, Roles { hotels: [(hotel, HotelRole::Manager)].into(), ..Roles::default() }).unwrap();
    assert!(grants(&fixture).scopes.contains(&scope::HOTEL_MANAGE.to_owned()));
    assert_eq!(grants(&fixture).hotels, [hotel.to_string()]);
    let administrator =
        || Roles { administrator: true, hotels: [(hotel, HotelRole::Manager)].into(), all_hotels: false };
    set(EMAIL, administrator()).unwrap();
    set(EMAIL, administrator()).unwrap();
    assert_eq!(fixture.bench.sent::<contracts::auth::Auth>().len(), 2, "the third changed nothing");
    let changed = |administrator, hotels, all_hotels| {
        notice(Some(id), EMAIL, Notice::RolesChanged { administrator, hotels, all_hotels })
    };
    assert_eq!(fixture.bench.effects(), [changed(false, 1, false), changed(true, 1, false)]);
    let held = grants(&fixture).scopes;
    assert!(scope::ALL.iter().all(|wanted| scope::grants(&held, wanted)), "{held:?}");
    assert_eq!(grants(&fixture).hotels, [ALL_HOTELS], "all hotels, explicitly");
    set(EMAIL, Roles { all_hotels: true, ..Roles::default() }).unwrap();
    assert_eq!((grants(&fixture).hotels, grants(&fixture).scopes.len()), (vec![ALL_HOTELS.to_owned()], 11));
    set(EMAIL, Roles::default()).unwrap();
    assert_eq!((grants(&fixture).hotels, grants(&fixture).scopes.len()), (Vec::new(), 8));
}

#[test]
fn a_grant_changes_the_role_of_somebody_who_works_there() {
    let fixture = Fixture::new();
    let id = fixture.verified();
    let admin = user(UserId(1), &[scope::CLUSTER_MANAGE]);
    let hotel = HotelId::of_reference("inn");
    let roles =
        SetRoles { email: EMAIL.into(), roles: Roles::default(), kept_hotels: vec![hotel], expect: None };
    assert_eq!(fixture.bench.call(&admin, roles.clone()), Err(Refusal::Invalid(InvalidField::NoRole)));
    let hotels = || fixture.bench.call(&Principal::service("auth"), GetGrants { user: id }).unwrap().hotels;
    let grant = |role| {
        let roles = Roles { hotels: [(hotel, role)].into(), ..Roles::default() };
        fixture
            .bench
            .call(&admin, SetRoles { email: EMAIL.into(), roles, kept_hotels: Vec::new(), expect: None })
            .unwrap();
        (hotels(), fixture.bench.effects().len())
    };
    let at = |role: HotelRole| vec![role.in_token(hotel)];
    assert_eq!(grant(HotelRole::Receptionist), (at(HotelRole::Receptionist), 1));
    assert_eq!(grant(HotelRole::Receptionist), (at(HotelRole::Receptionist), 0), "nothing has changed");
    fixture.bench.call(&admin, roles.clone()).unwrap();
    assert_eq!(hotels(), at(HotelRole::Receptionist), "without a role, it stays");
    assert_eq!(grant(HotelRole::Manager), (at(HotelRole::Manager), 1));
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn the_administrator_is_created_once() {
    let fixture = Fixture::new();
    let create = |password: &str| {
        let password_hash = password::hash(password, [3; 16]);
        let request = CreateAdministrator {
            email: "admin@inn.example".into(),
            name: "Administrator".into(),
            password_hash,
        };
        fixture.bench.call(&Principal::service("users"), request)
    };
    let created = create("first password").unwrap().expect("a new account");
    assert!(created.roles.administrator);
    assert_eq!(create("second password"), Ok(None));
    assert!(fixture.verify("admin@inn.example", "first password").is_some());
}

#[test]
fn roles_go_to_verified_accounts_only() {
    let fixture = Fixture::new();
    let id = fixture.registered();
    let admin = user(UserId(1), &[scope::CLUSTER_MANAGE]);
    let set = |roles| {
        fixture
            .bench
            .call(&admin, SetRoles { email: EMAIL.into(), roles, kept_hotels: Vec::new(), expect: None })
    };
    for roles in [
        Roles { administrator: true, ..Roles::default() },
        Roles { all_hotels: true, ..Roles::default() },
        Roles { hotels: [(HotelId::of_reference("inn"), HotelRole::Manager)].into(), ..Roles::default() },
    ] {
        assert_eq!(set(roles), Err(Refusal::Unverified));
    }
    assert!(set(Roles::default()).is_ok(), "roles can be taken away from any account");
    fixture.anonymous(VerifyEmail { link: fixture.verification(id, 60, EMAIL) }).unwrap();
    assert!(set(Roles { administrator: true, ..Roles::default() }).is_ok());
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn an_address_changes_when_its_new_mailbox_confirms_it() {
    let fixture = Fixture::new();
    let id = fixture.verified();
    let admin = user(UserId(1), &[scope::CLUSTER_MANAGE]);
    let roles = Roles { administrator: true, ..Roles::default() };
    fixture
        .bench
        .call(
            &admin,
            SetRoles { email: EMAIL.into(), roles: roles.clone(), kept_hotels: Vec::new(), expect: None },
        )
        .unwrap();
    fixture.anonymous(RequestPasswordReset { email: EMAIL.into() }).unwrap();
    let reset = fixture.reset_link();

    let new = "lucja@home.example";
    let changed = fixture.change_email(id, new).unwrap();
    assert_eq!((changed.email.as_str(), changed.pending_email.as_deref()), (EMAIL, Some(new)));
    assert!(changed.verified && changed.roles == roles, "until then, nothing changes");
    let sent = fixture.bench.effects();
    assert!(matches!(&sent[0], Effect::MailEmailChange { email, .. } if email == new), "{sent:?}");
    assert_eq!(sent[1..], [notice(Some(id), EMAIL, Notice::EmailChangeRequested)]);
    let Effect::MailEmailChange { user, email, until, epoch } = &sent[0] else { panic!("{sent:?}") };
    let parts = email_change_parts(*user, *until, *epoch, email);
    let token = MailLink::token(*user, *until, &tag(&fixture.bench.service().links, &parts));
    let link = MailLink::of_token(&token).unwrap();

    for _ in 0..2 {
        assert_eq!(
            fixture.anonymous(VerifyEmail { link: link.clone() }),
            Ok(()),
            "a second click is no error"
        );
    }
    let account = fixture.own(id);
    assert_eq!((account.email.as_str(), account.pending_email), (new, None));
    assert!(account.verified && account.roles == roles, "the address is confirmed, so the roles stay");
    assert_eq!(
        fixture.bench.effects(),
        [notice(Some(id), EMAIL, Notice::EmailChanged)],
        "to the old address"
    );
    let password_hash = password::hash("battery staple", [2; 16]);
    assert_eq!(
        fixture.anonymous(ResetPassword { link: reset, password_hash }),
        Err(Refusal::BadLink),
        "links in the old mailbox are invalid"
    );
    assert!(fixture.verify(EMAIL, "correct horse").is_none());
    assert!(fixture.verify(new, "correct horse").is_some());
    assert!(fixture.register(EMAIL, "another password").is_ok(), "the old address is released");
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn a_change_of_address_does_not_reveal_accounts_and_ends_with_a_new_password() {
    let fixture = Fixture::new();
    let id = fixture.verified();
    fixture.register("bob@inn.example", "bob's password").unwrap();
    fixture.bench.advance_secs(61);
    let _ = fixture.bench.effects();
    let taken = fixture.change_email(id, "Bob@inn.example").unwrap();
    assert_eq!(taken.pending_email.as_deref(), Some("Bob@inn.example"), "as for an unknown address");
    assert!(
        matches!(&fixture.bench.effects()[0], Effect::MailAlreadyRegistered { email, .. } if email == "bob@inn.example")
    );
    assert!(matches!(fixture.change_email(id, "x@home.example"), Err(Refusal::TooManyMails(60))));
    assert!(matches!(
        fixture.change_email(id, &EMAIL.to_uppercase()),
        Err(Refusal::Invalid(InvalidField::SameEmail))
    ));
    fixture.bench.advance_secs(61);
    fixture.change_email(id, "x@home.example").unwrap();
    let link = fixture.links().pop().unwrap();
    // The owner of the old mailbox, who is notified, sets a new password: the change can no longer be confirmed.
    let password_hash = password::hash("battery staple", [2; 16]);
    fixture.bench.call(&Principal::service("users"), ChangePassword { user: id, password_hash }).unwrap();
    assert_eq!(fixture.bench.effects(), [notice(Some(id), EMAIL, Notice::PasswordChanged)]);
    assert_eq!(fixture.anonymous(VerifyEmail { link }), Err(Refusal::BadLink));
    // The address was registered by somebody else in the meantime.
    fixture.bench.advance_secs(3600);
    fixture.change_email(id, "y@home.example").unwrap();
    let link = fixture.links().pop().unwrap();
    fixture.register("y@home.example", "a third password").unwrap();
    assert_eq!(fixture.anonymous(VerifyEmail { link }), Err(Refusal::AddressTaken));
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn mails_to_one_mailbox_become_rarer_and_a_link_in_it_always_works() {
    let fixture = Fixture::new();
    fixture.verified();
    let mut mails = 0;
    let mut last_at = fixture.bench.now();
    for _ in 0..(6 * 60) {
        assert_eq!(fixture.anonymous(RequestPasswordReset { email: EMAIL.into() }), Ok(()));
        if !fixture.bench.effects().is_empty() {
            mails += 1;
            last_at = fixture.bench.now();
        }
        assert!(fixture.bench.now().seconds() - last_at.seconds() < 3600, "the last link has not expired");
        fixture.bench.advance_secs(60);
    }
    assert!((10..=20).contains(&mails), "{mails} mails in six hours");
}

#[test]
fn a_token_alone_cannot_close_an_account_or_change_its_address() {
    use protocol::Request;
    let token = profile(UserId(7));
    assert!(!CloseAccount { user: UserId(7), expected_version: None }.access().allows(&token));
    let change = ChangeEmail { user: UserId(7), email: "a@b.example".into(), expected_version: None };
    assert!(!change.access().allows(&token));
}

#[test]
fn a_code_of_the_second_factor_works_once() {
    let fixture = Fixture::new();
    let id = fixture.verified();
    let ui = Principal::service("ui");
    let enable = || EnableSecondFactor {
        user: id,
        secret: "sealed".into(),
        step: 100,
        recovery: vec!["one".into(), "two".into()],
    };
    let use_code = |proof| fixture.bench.call(&ui, UseSecondFactor { user: id, proof });
    assert_eq!(use_code(SecondFactorProof::Step(101)), Err(Refusal::WrongCode), "it is off");
    assert_eq!(fixture.bench.call(&ui, enable()), Ok(()));
    assert_eq!(fixture.bench.call(&ui, enable()), Err(Refusal::SecondFactorExists));
    for (step, expected) in [(100, false), (99, false), (102, true), (102, false), (101, false), (103, true)]
    {
        assert_eq!(use_code(SecondFactorProof::Step(step)).is_ok(), expected, "{step}");
    }
    let recover = |tag: &str| use_code(SecondFactorProof::Recovery(tag.into())).is_ok();
    assert_eq!(
        [recover("three"), recover("two"), recover("two"), recover("one")],
        [false, true, false, true]
    );
    let left = fixture.bench.call(&ui, GetSecondFactor { user: id }).unwrap().unwrap();
    assert_eq!((left.secret.as_str(), left.recovery_codes), ("sealed", 0));
    assert_eq!(fixture.bench.call(&ui, DisableSecondFactor { user: id }), Ok(()));
    assert_eq!(fixture.bench.call(&ui, GetSecondFactor { user: id }), Ok(None));
    let notices = [
        notice(Some(id), EMAIL, Notice::SecondFactorEnabled),
        notice(Some(id), EMAIL, Notice::SecondFactorDisabled),
    ];
    assert_eq!(fixture.bench.effects(), notices);

    // An operator turns it off for those who cannot, and it ends with the account.
    let operator = user(UserId(9), &[scope::CLUSTER_MANAGE]);
    fixture.bench.call(&ui, enable()).unwrap();
    fixture.bench.call(&operator, ResetSecondFactor { email: EMAIL.to_lowercase() }).unwrap();
    assert_eq!(fixture.bench.call(&ui, GetSecondFactor { user: id }), Ok(None));
    let unknown = fixture.bench.call(&operator, ResetSecondFactor { email: "nobody@inn.example".into() });
    assert_eq!(unknown, Err(Refusal::NoSuchUser));
    fixture.bench.call(&ui, enable()).unwrap();
    fixture.bench.call(&ui, CloseAccount { user: id, expected_version: None }).unwrap();
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn apps_see_what_their_scopes_permit() {
    let fixture = Fixture::new();
    let id = fixture.registered();
    for (scopes, name, email) in [
        (&[scope::OPENID][..], false, false),
        (&[scope::OPENID, scope::EMAIL], false, true),
        (&[scope::OPENID, scope::PROFILE], true, true),
    ] {
        let info = fixture.bench.call(&user(id, scopes), GetUserInfo).unwrap();
        assert_eq!((info.user, info.name.is_some(), info.email.is_some()), (id, name, email), "{scopes:?}");
    }
    let client = Principal { subject: "cli_1".into(), ..user(id, &[scope::OPENID]) };
    assert_eq!(fixture.bench.call(&client, GetUserInfo), Err(Refusal::NotAUser));
}

/// Anybody can register an address. A factor of that stranger would outlast the owner's password reset.
#[test]
fn an_account_gets_no_second_factor_before_its_address_is_verified() {
    let fixture = Fixture::new();
    let (user, ui) = (fixture.registered(), Principal::service("ui"));
    let passkey = NewPasskey { credential: vec![1], key: vec![1], algorithm: -7, name: String::new() };
    assert_eq!(fixture.bench.call(&ui, AddPasskey { user, passkey }), Err(Refusal::Unverified));
    let enable = EnableSecondFactor { user, secret: "sealed".into(), step: 100, recovery: Vec::new() };
    assert_eq!(fixture.bench.call(&ui, enable), Err(Refusal::Unverified));
}

#[test]
fn a_new_factor_ends_all_sessions_and_a_reset_removes_passkeys() {
    let fixture = Fixture::new();
    let (id, ui) = (fixture.verified(), Principal::service("ui"));
    let epoch = || fixture.bench.call(&ui, GetGrants { user: id }).unwrap().epoch;
    let passkeys = || fixture.bench.call(&ui, ListPasskeys { user: id }).unwrap().len();
    let passkey = NewPasskey { credential: vec![1], key: vec![1], algorithm: -7, name: String::new() };
    let add = || fixture.bench.call(&ui, AddPasskey { user: id, passkey: passkey.clone() }).unwrap();
    let reset_password = || {
        fixture.bench.advance_secs(3600);
        fixture.anonymous(RequestPasswordReset { email: EMAIL.into() }).unwrap();
        let password_hash = password::hash("another horse", [1; 16]);
        fixture.anonymous(ResetPassword { link: fixture.reset_link(), password_hash }).unwrap();
    };
    add();
    let enable = EnableSecondFactor { user: id, secret: "sealed".into(), step: 100, recovery: Vec::new() };
    fixture.bench.call(&ui, enable).unwrap();
    assert_eq!(epoch(), 3);
    reset_password();
    assert_eq!(passkeys(), 0);

    // Only an operator removes the passkeys of staff.
    let operator = user(UserId(1), &[scope::CLUSTER_MANAGE]);
    let roles = Roles { all_hotels: true, ..Roles::default() };
    fixture
        .bench
        .call(&operator, SetRoles { email: EMAIL.into(), roles, kept_hotels: Vec::new(), expect: None })
        .unwrap();
    add();
    reset_password();
    assert_eq!(passkeys(), 1);
    assert!(fixture.bench.effects().contains(&notice(Some(id), EMAIL, Notice::PasskeysKept)));
    fixture.bench.call(&operator, ResetSecondFactor { email: EMAIL.into() }).unwrap();
    assert_eq!(passkeys(), 0);
}

#[test]
fn invitations_end_with_the_role_of_their_sender() {
    let fixture = Fixture::new();
    let (id, hotel) = (fixture.verified(), HotelId::of_reference("inn"));
    let operator = user(UserId(1), &[scope::CLUSTER_MANAGE, scope::STAFF_WRITE]);
    let roles = Roles { hotels: [(hotel, HotelRole::Manager)].into(), ..Roles::default() };
    fixture
        .bench
        .call(&operator, SetRoles { email: EMAIL.into(), roles, kept_hotels: Vec::new(), expect: None })
        .unwrap();
    let manager = Principal { resources: vec![hotel.to_string()], ..user(id, &scope::OF_HOTEL) };
    for (sender, email) in [(&manager, "friend@inn.example"), (&operator, "colleague@inn.example")] {
        fixture
            .bench
            .call(sender, InviteStaff { hotel, email: email.into(), role: HotelRole::Manager })
            .unwrap();
    }
    fixture.bench.call(&operator, SetStaffRole { hotel, user: id, role: HotelRole::Receptionist }).unwrap();
    let left = fixture.bench.call(&operator, ListStaff { hotel }).unwrap().invitations;
    assert_eq!(left.iter().map(|left| left.email.as_str()).collect::<Vec<_>>(), ["colleague@inn.example"]);
}

#[test]
fn a_passkey_signs_each_challenge_once() {
    let fixture = Fixture::new();
    let id = fixture.verified();
    let ui = Principal::service("ui");
    let passkey = |credential: u8| NewPasskey {
        credential: vec![credential],
        key: vec![1],
        algorithm: -7,
        name: "Firefox on Linux".into(),
    };
    let add = |credential| fixture.bench.call(&ui, AddPasskey { user: id, passkey: passkey(credential) });
    assert_eq!((add(1), add(2)), (Ok(()), Ok(())));
    assert_eq!(add(1), Err(Refusal::Invalid(InvalidField::Passkey)), "it is known");
    let sign = |credential, at| {
        fixture.bench.call(&ui, UsePasskey { credential: vec![credential], challenged_at: Timestamp(at) })
    };
    for (credential, at, expected) in
        [(1, 50, true), (1, 50, false), (1, 49, false), (2, 50, true), (3, 60, false)]
    {
        assert_eq!(sign(credential, at).is_ok(), expected, "{credential} {at}");
    }
    let listed = || fixture.bench.call(&ui, ListPasskeys { user: id }).unwrap();
    assert_eq!(listed().iter().map(|one| one.passkey.credential[0]).collect::<Vec<_>>(), [1, 2]);
    let other = fixture.bench.call(&ui, RemovePasskey { user: UserId(9), credential: vec![1] });
    assert_eq!(other, Err(Refusal::NoSuchUser));
    fixture.bench.call(&ui, RemovePasskey { user: id, credential: vec![1] }).unwrap();
    assert_eq!(listed().len(), 1);
    for credential in 3..=21 {
        add(credential).unwrap();
    }
    assert_eq!(add(22), Err(Refusal::Invalid(InvalidField::Passkey)), "there are 20");
    fixture.bench.call(&ui, CloseAccount { user: id, expected_version: None }).unwrap();
    assert_eq!(fixture.bench.call(&ui, GetPasskey { credential: vec![2] }), Ok(None));
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn an_alert_goes_to_the_managers_or_else_the_administrators_and_once_to_each_address() {
    use contracts::users::{ManagerAlert, NotifyManagers};
    let (inn, alert) = (HotelId::of_reference("inn"), ManagerAlert::GuestTextsChanged);
    let at_inn = |role| Roles { hotels: [(inn, role)].into(), ..Roles::default() };
    for (roles, email, told) in [
        (at_inn(HotelRole::Manager), "desk@inn.example", vec![EMAIL, "desk@inn.example"]),
        (at_inn(HotelRole::Manager), EMAIL, vec![EMAIL]),
        (at_inn(HotelRole::Receptionist), "desk@inn.example", vec!["desk@inn.example"]),
        (
            Roles { administrator: true, ..Roles::default() },
            "desk@inn.example",
            vec![EMAIL, "desk@inn.example"],
        ),
    ] {
        let fixture = Fixture::new();
        let id = fixture.registered();
        fixture.anonymous(VerifyEmail { link: fixture.verification(id, 60, EMAIL) }).unwrap();
        let operator = user(UserId(1), &[scope::CLUSTER_MANAGE]);
        let grant = SetRoles { email: EMAIL.into(), roles, kept_hotels: Vec::new(), expect: None };
        fixture.bench.call(&operator, grant).unwrap();
        fixture.bench.effects();
        let request = NotifyManagers { hotel: inn, alert, email: Some(email.into()), language: None };
        fixture.bench.call(&Principal::service("reservations"), request).unwrap();
        assert_eq!(fixture.bench.effects().iter().map(Effect::email).collect::<Vec<_>>(), told);
    }
}

#[test]
fn staff_invites_and_removes_colleagues() {
    let fixture = Fixture::new();
    let (inn, other) = (HotelId::of_reference("inn"), HotelId::of_reference("other"));
    let clerk = Principal { resources: vec![inn.to_string()], ..user(UserId(1), &scope::OF_HOTEL) };
    let invite = |hotel, email: &str| {
        fixture.bench.call(&clerk, InviteStaff { hotel, email: email.into(), role: HotelRole::Manager })
    };
    let list = || fixture.bench.call(&clerk, ListStaff { hotel: inn }).unwrap();
    assert_eq!(invite(other, EMAIL), Err(Refusal::NotYourHotel));
    assert!(matches!(invite(inn, "nonsense"), Err(Refusal::Invalid(_))));

    // The same for an address with an account and for one without.
    let id = fixture.registered();
    for email in [EMAIL, "nobody@inn.example"] {
        invite(inn, email).unwrap();
        let expires_at = list().invitations.iter().find(|one| one.email == email).unwrap().expires_at;
        let invited = Notice::Invited { hotel: inn, role: HotelRole::Manager, expires_at };
        assert_eq!(fixture.bench.effects(), [notice(None, email, invited)]);
        assert!(matches!(invite(inn, email), Err(Refusal::TooManyMails(_))));
    }
    assert_eq!((list().members.len(), list().invitations.len()), (0, 2));

    // The owner of the address accepts.
    let me = user(id, &[scope::PROFILE]);
    assert_eq!(fixture.bench.call(&me, AcceptInvitations { expect: None }), Err(Refusal::Unverified));
    fixture.anonymous(VerifyEmail { link: fixture.verification(id, 60, EMAIL) }).unwrap();
    fixture.bench.call(&me, AcceptInvitations { expect: None }).unwrap();
    assert_eq!(fixture.bench.call(&me, AcceptInvitations { expect: None }), Err(Refusal::NotInvited));
    let members: Vec<_> = list().members.into_iter().map(|member| (member.user, member.email)).collect();
    assert_eq!((members, list().invitations.len()), (vec![(id, EMAIL.to_owned())], 1));
    let names = |users| fixture.bench.call(&clerk, GetStaffNames { hotel: inn, users }).unwrap();
    assert_eq!(names(vec![id, UserId(99)]), [(id, "Łucja".to_owned())]);

    // A manager cannot give up the role, neither by an invitation nor directly.
    let role = HotelRole::Housekeeper;
    fixture.bench.call(&clerk, InviteStaff { hotel: inn, email: EMAIL.into(), role }).unwrap();
    assert_eq!(fixture.bench.call(&me, AcceptInvitations { expect: None }), Err(Refusal::OwnRole));
    let remove = |caller: &Principal, user| fixture.bench.call(caller, RemoveStaff { hotel: inn, user });
    assert_eq!(remove(&Principal { subject: id.to_string(), ..clerk.clone() }, id), Err(Refusal::OwnRole));
    remove(&clerk, id).unwrap();
    assert_eq!((list().members, names(vec![id])), (vec![], vec![(id, "Łucja".to_owned())]));

    // An invitation can be taken back, and expires.
    let revoke = RevokeInvitation { hotel: inn, email: "Nobody@inn.example".into() };
    fixture.bench.call(&clerk, revoke).unwrap();
    assert_eq!(list().invitations, []);
    invite(inn, EMAIL).unwrap();
    let (address, expires_at) =
        (contracts::privacy::AddressHash::of(EMAIL), list().invitations[0].expires_at);
    let link = InvitationLink { hotel: inn, address, expires_at };
    let join = |account| fixture.bench.call(&Principal::service("ui"), JoinStaff { link, account });
    // Its link sets no password of a verified account.
    let [name, password_hash, language] = ["Eve", "$argon2id$v=19$m=8$a$b", "en"].map(str::to_owned);
    assert_eq!(join(Some(NewColleague { name, password_hash, language })), Err(Refusal::AddressTaken));
    fixture.bench.advance_secs(15 * 24 * 3600);
    assert_eq!(join(None), Err(Refusal::NotInvited));
    assert_eq!(list().invitations, []);
    assert_eq!(fixture.bench.call(&me, AcceptInvitations { expect: None }), Err(Refusal::NotInvited));
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn only_a_manager_changes_the_name_of_a_colleague_and_it_outlives_the_account() {
    use contracts::users::{ApplyRetention, SetStaffName};

    let fixture = Fixture::new();
    let (bench, hotel) = (&fixture.bench, HotelId::of_reference("inn"));
    let manager = Principal { resources: vec![hotel.to_string()], ..user(UserId(1), &scope::OF_HOTEL) };
    let id = fixture.registered();
    fixture.anonymous(VerifyEmail { link: fixture.verification(id, 60, EMAIL) }).unwrap();
    let role = HotelRole::Receptionist;
    bench.call(&manager, InviteStaff { hotel, email: EMAIL.into(), role }).unwrap();
    let me = user(id, &[scope::PROFILE]);
    bench.call(&me, AcceptInvitations { expect: None }).unwrap();
    let name = || {
        let mut names = bench.call(&manager, GetStaffNames { hotel, users: vec![id] }).unwrap();
        names.pop().map(|(_, name)| name)
    };
    bench
        .call(&me, UpdateProfile { name: Some("Eve".into()), language: None, expected_version: None })
        .unwrap();
    assert_eq!(name().as_deref(), Some("Łucja"));

    let rename = SetStaffName { hotel, user: id, name: "Łucja K.".into() };
    let at_desk = Principal { resources: vec![role.in_token(hotel)], ..user(id, &scope::OF_HOTEL) };
    assert_eq!(bench.call(&at_desk, rename.clone()), Err(Refusal::NotYourHotel));
    bench.call(&manager, rename).unwrap();

    bench.call(&Principal::service("ui"), CloseAccount { user: id, expected_version: None }).unwrap();
    let name_after = |years: i64| {
        bench.advance_secs(years * 365 * 86_400);
        let request = ApplyRetention { retention: Default::default(), accounts: Vec::new() };
        bench.call(&Principal::service("users"), request).unwrap();
        name()
    };
    assert_eq!([9, 3].map(name_after), [Some("Łucja K.".to_owned()), None]);
    assert_eq!(bench.violations(), Vec::<String>::new());
}

#[test]
fn a_name_in_use_at_the_hotel_gets_a_number() {
    use contracts::users::SetStaffName;

    let fixture = Fixture::new();
    let (bench, hotel) = (&fixture.bench, HotelId::of_reference("inn"));
    let manager = Principal { resources: vec![hotel.to_string()], ..user(UserId(1), &scope::OF_HOTEL) };
    let name = |user| bench.call(&manager, GetStaffNames { hotel, users: vec![user] }).unwrap().remove(0).1;
    let rename = |user, wanted: &str| {
        bench.call(&manager, SetStaffName { hotel, user, name: wanted.into() }).unwrap();
        name(user)
    };
    assert_eq!(rename(UserId(1), "Łucja"), "Łucja");

    let id = fixture.registered();
    fixture.anonymous(VerifyEmail { link: fixture.verification(id, 60, EMAIL) }).unwrap();
    bench.call(&manager, InviteStaff { hotel, email: EMAIL.into(), role: HotelRole::Receptionist }).unwrap();
    bench.call(&user(id, &[scope::PROFILE]), AcceptInvitations { expect: None }).unwrap();
    assert_eq!(name(id), "Łucja(2)");
    assert_eq!(rename(UserId(2), "ŁU CJA"), "ŁU CJA(3)");
    assert_eq!(rename(UserId(1), "Łucja"), "Łucja");
    assert_eq!(bench.violations(), Vec::<String>::new());
}

#[test]
fn staff_has_the_role_of_its_invitation() {
    let fixture = Fixture::new();
    let inn = HotelId::of_reference("inn");
    let manager = Principal { resources: vec![inn.to_string()], ..user(UserId(1), &scope::OF_HOTEL) };
    let id = fixture.registered();
    fixture.anonymous(VerifyEmail { link: fixture.verification(id, 60, EMAIL) }).unwrap();
    let me = user(id, &[scope::PROFILE]);
    let ui = Principal::service("ui");
    let hotels = || fixture.bench.call(&ui, GetGrants { user: id }).unwrap().hotels;
    let roles = || {
        let staff = fixture.bench.call(&manager, ListStaff { hotel: inn }).unwrap();
        let members: Vec<_> = staff.members.iter().map(|member| (member.user, member.role)).collect();
        (members, staff.invitations.iter().map(|invitation| invitation.role).collect::<Vec<_>>())
    };

    let role = HotelRole::Receptionist;
    fixture.bench.call(&manager, InviteStaff { hotel: inn, email: EMAIL.into(), role }).unwrap();
    assert_eq!(roles(), (vec![], vec![role]));
    fixture.bench.call(&me, AcceptInvitations { expect: None }).unwrap();
    assert_eq!(roles(), (vec![(id, role)], vec![]));
    assert_eq!(hotels(), [role.in_token(inn)]);

    // Only managers manage the staff.
    let receptionist = Principal { subject: id.to_string(), resources: hotels(), ..manager.clone() };
    assert_eq!(contracts::role_at(&receptionist, inn), Some(role));
    let invite = InviteStaff { hotel: inn, email: "x@inn.example".into(), role };
    assert_eq!(fixture.bench.call(&receptionist, invite), Err(Refusal::NotYourHotel));
    let promote = SetStaffRole { hotel: inn, user: id, role: HotelRole::Manager };
    assert_eq!(fixture.bench.call(&receptionist, promote.clone()), Err(Refusal::NotYourHotel));
    assert_eq!(
        fixture.bench.call(&Principal { resources: vec![inn.to_string()], ..receptionist }, promote.clone()),
        Err(Refusal::OwnRole)
    );

    let revenue = SetStaffRole { role: HotelRole::RevenueManager, ..promote.clone() };
    fixture.bench.call(&manager, revenue).unwrap();
    assert_eq!(hotels(), [HotelRole::RevenueManager.in_token(inn)]);
    let epoch = || fixture.bench.call(&ui, GetGrants { user: id }).unwrap().epoch;
    let before = epoch();
    fixture.bench.call(&manager, promote.clone()).unwrap();
    assert_eq!((hotels(), epoch()), (vec![inn.to_string()], before + 1), "the user signs in again");
    fixture.bench.call(&manager, promote).unwrap();
    assert_eq!(epoch(), before + 1, "nothing has changed");
    let stranger = SetStaffRole { hotel: inn, user: UserId(99), role };
    assert_eq!(fixture.bench.call(&manager, stranger), Err(Refusal::NoSuchUser));

    // A role ends with the work at the hotel.
    fixture.bench.call(&manager, SetStaffRole { hotel: inn, user: id, role }).unwrap();
    fixture.bench.call(&manager, RemoveStaff { hotel: inn, user: id }).unwrap();
    assert_eq!((roles().0, hotels()), (vec![], vec![]));
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
}

#[test]
fn an_account_keeps_the_language_of_its_mails_until_it_is_closed() {
    let fixture = Fixture::new();
    let register = |language: &str| {
        let password_hash = password::hash("correct horse", [1; 16]);
        let register =
            Register { email: EMAIL.into(), name: "Łucja".into(), password_hash, language: language.into() };
        fixture.anonymous(register)
    };
    let wrong = Err(Refusal::Invalid(InvalidField::Language));
    assert_eq!(register("日本語"), wrong);
    assert_eq!(register("ja"), Ok(()));
    let Some(Effect::MailVerification { user, .. }) = fixture.bench.effects().pop() else { panic!() };
    let language = || fixture.bench.call(&profile(user), GetOwnAccount).unwrap().language;
    // Whoever registers the address again changes nothing.
    assert_eq!(register("de"), Ok(()));
    assert_eq!(language(), "ja");
    fixture.bench.effects();

    let set = |language: &str| {
        let request = UpdateProfile { name: None, expected_version: None, language: Some(language.into()) };
        fixture.bench.call(&profile(user), request).map(drop)
    };
    assert_eq!(set(""), wrong);
    assert_eq!(set("fr-CA"), Ok(()));
    assert_eq!(language(), "fr-CA");
    let close = CloseAccount { user, expected_version: None };
    fixture.bench.call(&Principal::service("users"), close).unwrap();
    let notice = Effect::MailNotice {
        user: None,
        email: EMAIL.into(),
        notice: Notice::AccountClosed,
        language: "fr-CA".into(),
    };
    assert!(fixture.bench.effects().contains(&notice));
    assert!(fixture.bench.call(&profile(user), GetOwnAccount).is_err());
}

#[test]
fn an_address_that_is_too_long_in_lower_case_is_refused() {
    let fixture = Fixture::new();
    let (hotel, email) = (HotelId::of_reference("inn"), format!("a@{}.de", "Ⱥ".repeat(124)));
    let manager = Principal { resources: vec![hotel.to_string()], ..user(UserId(1), &scope::OF_HOTEL) };
    let refused = Err(Refusal::Invalid(InvalidField::EmailTooLong { bytes_max: 254 }));
    let invite = InviteStaff { hotel, email: email.clone(), role: HotelRole::Manager };
    assert_eq!(fixture.bench.call(&manager, invite), refused);
    assert_eq!(fixture.bench.call(&manager, RevokeInvitation { hotel, email: email.clone() }), refused);
    let password_hash = password::hash("correct horse", [1; 16]);
    assert_eq!(
        fixture.anonymous(Register { email, name: "A".into(), password_hash, language: String::new() }),
        refused
    );
}
