//! The state machine.

use contracts::users::{Answer, Command, Query, Refusal, Reply};
use contracts::{scope, staff_may};
use domain::UserId;
use group::{Cost, Declaration, Service, Turn, View};
use protocol::{Principal, Timestamp};
use serde::{Deserialize, Serialize};
use token::MacKey;

use crate::state::{ERASURES, HAD_ADMINISTRATOR};
use crate::{apply, invariants, privacy, query, staff, state};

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

    fn apply(&self, turn: &mut Turn<'_, Self>, command: Command) -> Result<Reply, Refusal> {
        match command {
            Command::Register(request) => apply::register(turn, request).map(Reply::from),
            Command::VerifyEmail(request) => {
                apply::verify_email(turn, &self.links, &request).map(Reply::from)
            }
            Command::ResendVerification(_) => apply::resend_verification(turn).map(Reply::from),
            Command::RequestPasswordReset(request) => apply::request_reset(turn, &request).map(Reply::from),
            Command::ResetPassword(request) => {
                apply::reset_password(turn, &self.links, request).map(Reply::from)
            }
            Command::UpdateProfile(request) => apply::update_profile(turn, request).map(Reply::from),
            Command::ChangePassword(request) => apply::change_password(turn, request).map(Reply::from),
            Command::CloseAccount(request) => apply::close(turn, &request).map(Reply::from),
            Command::SetRoles(request) => {
                apply::set_roles(turn, apply::security_log::audit, request).map(Reply::from)
            }
            Command::CreateAdministrator(request) => {
                apply::create_administrator(turn, request).map(Reply::from)
            }
            Command::ChangeEmail(request) => apply::change_email(turn, request).map(Reply::from),
            Command::EnableSecondFactor(request) => {
                apply::second_factor::enable(turn, request).map(Reply::from)
            }
            Command::DisableSecondFactor(request) => {
                apply::second_factor::disable(turn, &request).map(Reply::from)
            }
            Command::ResetSecondFactor(request) => {
                apply::second_factor::reset(turn, &request).map(Reply::from)
            }
            Command::UseSecondFactor(request) => {
                apply::second_factor::use_code(turn, request).map(Reply::from)
            }
            Command::AddPasskey(request) => apply::passkey::add(turn, request).map(Reply::from),
            Command::RemovePasskey(request) => apply::passkey::remove(turn, &request).map(Reply::from),
            Command::UsePasskey(request) => apply::passkey::use_passkey(turn, &request).map(Reply::from),
            Command::RecordFailedSignIn(request) => {
                apply::security_log::failed_sign_in(turn, &request);
                Ok(Reply::Done(()))
            }
            Command::InviteStaff(request) => apply::staff::invite(turn, &request).map(Reply::from),
            Command::AcceptInvitations(request) => apply::staff::accept(turn, &request).map(Reply::from),
            Command::JoinStaff(request) => apply::join(turn, request).map(Reply::from),
            Command::RemoveStaff(request) => apply::staff::remove(turn, &request).map(Reply::from),
            Command::SetStaffRole(request) => apply::staff::set_role(turn, &request).map(Reply::from),
            Command::SetStaffName(request) => apply::staff_names::set(turn, request).map(Reply::from),
            Command::NotifyManagers(request) => {
                apply::notify_managers(turn, request);
                Ok(Reply::Done(()))
            }
            Command::WithdrawInvitations(request) => {
                let inviter = &request.inviter;
                apply::staff::withdraw_invitations(turn, &inviter.subject, |hotel| {
                    staff_may(inviter, hotel, scope::STAFF_WRITE)
                });
                Ok(Reply::Done(()))
            }
            Command::RecordExport(request) => {
                apply::erase::record_export(turn, &request);
                Ok(Reply::Done(()))
            }
            Command::Erase(request) => apply::erase::erase(turn, request).map(Reply::from),
            Command::ApplyRetention(request) => {
                apply::erase::apply_retention(turn, &request);
                Ok(Reply::Done(()))
            }
            Command::RevokeInvitation(request) => {
                apply::staff::revoke_invitation(turn, &request).map(Reply::from)
            }
        }
    }

    fn fire(&self, _: &mut Turn<'_, Self>, timer: Timer) {
        match timer {}
    }

    fn redact(&self, turn: &Turn<'_, Self>, reply: &mut Reply) {
        privacy::redact(turn, reply);
    }

    fn is_erased(&self, turn: &Turn<'_, Self>, effect: &Effect) -> bool {
        privacy::is_erased(turn, effect)
    }

    fn query(&self, view: &View<'_>, caller: &Principal, query: Query) -> Result<Answer, Refusal> {
        match query {
            Query::VerifyPassword(request) => Ok(query::verify_password(view, &request).into()),
            Query::GetGrants(request) => query::grants(view, request.user).map(Answer::from),
            Query::GetOwnAccount(_) => query::own_account(view, caller).map(Answer::from),
            Query::HashPassword(request) => query::hash_password(&request).map(Answer::from),
            Query::ListAccounts(request) => Ok(query::list_accounts(view, request).into()),
            Query::GetAccount(request) => query::account(view, request.user).map(Answer::from),
            Query::FindUser(request) => Ok(query::find_user(view, &request.email).into()),
            Query::HasVerifiedAddress(request) => query::own_account(view, caller)
                .map(|account| (account.verified && request.address.matches(&account.email)).into()),
            Query::HasHadAdministrator(_) => Ok(view.has(&HAD_ADMINISTRATOR, &0).into()),
            Query::ListAdministrators(_) => Ok(query::administrators(view).into()),
            Query::GetUserInfo(_) => query::user_info(view, caller).map(Answer::from),
            Query::GetSecondFactor(request) => Ok(query::second_factor(view, request.user).into()),
            Query::GetPasskey(request) => Ok(query::passkey(view, &request).into()),
            Query::ListPasskeys(request) => Ok(query::passkeys(view, request.user).into()),
            Query::ListStaff(request) => staff::list(view, caller, &request).map(Answer::from),
            Query::GetInvitation(request) => staff::invitation(view, request.link).map(Answer::from),
            Query::GetStaffNames(request) => staff::names(view, caller, &request).map(Answer::from),
            Query::FindDataSubject(request) => {
                Ok(Box::new(privacy::find_subject(view, caller, &request)?).into())
            }
            Query::ListErasures(_) => {
                Ok(view.all(&ERASURES).map(|(_, erasure)| erasure).collect::<Vec<_>>().into())
            }
            Query::ListUnverified(request) => Ok(privacy::list_unverified(view, &request).into()),
        }
    }

    fn cost(query: &Query) -> Cost {
        match query {
            Query::VerifyPassword(_)
            | Query::HashPassword(_)
            | Query::ListStaff(_)
            | Query::GetInvitation(_)
            | Query::ListErasures(_)
            | Query::ListUnverified(_) => Cost::Heavy,
            Query::GetGrants(_)
            | Query::GetOwnAccount(_)
            | Query::HasVerifiedAddress(_)
            | Query::HasHadAdministrator(_)
            | Query::ListAccounts(_)
            | Query::ListAdministrators(_)
            | Query::GetAccount(_)
            | Query::FindUser(_)
            | Query::GetUserInfo(_)
            | Query::GetSecondFactor(_)
            | Query::GetPasskey(_)
            | Query::ListPasskeys(_)
            | Query::GetStaffNames(_)
            | Query::FindDataSubject(_) => Cost::Disk,
        }
    }

    fn violations(&self, view: &View<'_>) -> Vec<String> {
        invariants::violations(view)
    }
}
