//! The state machine.

use contracts::users::{Answer, Command, Query, Refusal, Reply};
use domain::UserId;
use group::{Declaration, Service, View};
use protocol::{Principal, Timestamp};
use serde::{Deserialize, Serialize};
use token::MacKey;

use crate::{Turn, invariants, privacy, state};

/// The service.
#[derive(Debug, Clone)]
pub struct Users {
    pub(crate) links: MacKey,
}

impl Users {
    /// `links` tags the links in mails. Turns check these tags, so it must be a key that no rotation changes.
    pub fn new(links: MacKey) -> Self {
        Self { links }
    }
}

/// Effects of this service. Persisted in the outbox: append variants only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Send a mail with a link to verify the address.
    MailVerification {
        user: UserId,
        email: String,
        /// When the link expires.
        until: Timestamp,
    },
    /// Send a mail with a link to set a new password.
    MailReset {
        user: UserId,
        email: String,
        /// When the link expires.
        until: Timestamp,
        /// The epoch for which the link is valid.
        epoch: u32,
    },
    /// Send a mail that an account with this address exists.
    MailAlreadyRegistered { user: UserId, email: String },
    /// Send a mail with a link that makes this address the address of the account.
    MailEmailChange {
        user: UserId,
        /// The new address.
        email: String,
        /// When the link expires.
        until: Timestamp,
        /// The epoch for which the link is valid.
        epoch: u32,
    },
    /// Notify the owner of an account about a change, in the language that the account had then.
    MailNotice {
        /// See [`Effect::user`].
        user: Option<UserId>,
        email: String,
        notice: Notice,
        language: String,
    },
}

impl Effect {
    /// The address to which the mail goes.
    pub(crate) fn email(&self) -> &str {
        match self {
            Self::MailVerification { email, .. }
            | Self::MailReset { email, .. }
            | Self::MailEmailChange { email, .. }
            | Self::MailAlreadyRegistered { email, .. }
            | Self::MailNotice { email, .. } => email,
        }
    }

    /// The account with which the mail is erased, whichever address it goes to. The Message-ID contains this id.
    pub(crate) fn user(&self) -> Option<UserId> {
        match self {
            Self::MailVerification { user, .. }
            | Self::MailReset { user, .. }
            | Self::MailEmailChange { user, .. }
            | Self::MailAlreadyRegistered { user, .. } => Some(*user),
            Self::MailNotice { user, .. } => *user,
        }
    }
}

/// The changes about which the owner of an account is notified. Persisted in the outbox: append variants only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Notice {
    PasswordChanged,
    /// A new address was requested. The notice goes to the current address.
    EmailChangeRequested,
    /// The address was replaced. The notice goes to the old address.
    EmailChanged,
    /// The roles that the account has now.
    RolesChanged {
        administrator: bool,
        /// The number of hotels of which the user is staff.
        hotels: u16,
        /// Staff of all hotels.
        all_hotels: bool,
    },
    AccountClosed,
    SecondFactorEnabled,
    SecondFactorDisabled,
    PasskeyAdded,
    PasskeyRemoved,
    /// Somebody is invited to the staff of a hotel.
    Invited {
        hotel: domain::HotelId,
        role: contracts::HotelRole,
        expires_at: Timestamp,
    },
    /// A password reset has left the passkeys of an account with a role.
    PasskeysKept,
    /// To the managers of a hotel, and to its own address.
    Alert {
        hotel: domain::HotelId,
        alert: contracts::users::ManagerAlert,
    },
}

/// This service has no timers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Timer {}

impl Service for Users {
    type Contract = contracts::users::Users;
    type Effect = Effect;
    type Timer = Timer;
    type Note = ();

    const TREES: &[&[Declaration]] = &[state::TREES];
    const RULES: u32 = 2;

    fn apply(&self, turn: &mut Turn<'_>, command: Command) -> Result<Reply, Refusal> {
        command.dispatch(self, turn)
    }

    fn fire(&self, _: &mut Turn<'_>, timer: Timer) {
        match timer {}
    }

    fn redact(&self, turn: &Turn<'_>, reply: &mut Reply) {
        privacy::redact(turn, reply);
    }

    fn is_erased(&self, turn: &Turn<'_>, effect: &Effect) -> bool {
        privacy::is_erased(turn, effect)
    }

    fn query(&self, view: &View<'_>, caller: &Principal, query: Query) -> Result<Answer, Refusal> {
        query.dispatch(self, (view, caller))
    }

    fn violations(&self, view: &View<'_>) -> Vec<String> {
        invariants::violations(view)
    }
}
