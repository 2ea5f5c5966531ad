//! The security log: who did what, and when. Entries hold ids and amounts only, so that an erasure never has to change one.

use domain::{HotelId, Money, PaymentId, RefundId, ReservationId, SecurityEntryId, UserId};
use protocol::{Access, Principal, Request, Route, Timestamp, codec};
use serde::{Deserialize, Serialize};

use crate::HotelRole;

macro_rules! kinds {
    ($($(#[$doc:meta])* $name:ident = $text:literal,)+) => {
        /// The kind of an entry. Stored by position: kinds are only appended.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
        pub enum SecurityKind {
            $($(#[$doc])* $name,)+
        }

        impl SecurityKind {
            /// All kinds.
            pub const ALL: &[Self] = &[$(Self::$name),+];

            /// The name in the REST API.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$name => $text,)+
                }
            }
        }
    };
}

kinds! {
    /// A session began, on the website or in an app.
    SignedIn = "sign_in.succeeded",
    /// A wrong password or passkey, or an address without an account.
    SignInFailed = "sign_in.failed",
    /// The password was right, and the code was wrong.
    SecondFactorFailed = "second_factor.failed",
    SecondFactorAdded = "second_factor.added",
    SecondFactorRemoved = "second_factor.removed",
    RecoveryCodeUsed = "recovery_code.used",
    PasskeyAdded = "passkey.added",
    PasskeyRemoved = "passkey.removed",
    PasswordChanged = "password.changed",
    /// With the link in a mail.
    PasswordReset = "password.reset",
    EmailChangeRequested = "email.change_requested",
    EmailChanged = "email.changed",
    AccountClosed = "account.closed",
    RoleGranted = "role.granted",
    RoleRevoked = "role.revoked",
    InvitationCreated = "invitation.created",
    InvitationRevoked = "invitation.revoked",
    /// A user gave an app or a device access.
    ConsentGranted = "consent.granted",
    ConsentWithdrawn = "consent.withdrawn",
    ClientCreated = "client.created",
    ClientUpdated = "client.updated",
    ClientSecretRotated = "client.secret_rotated",
    ClientRevoked = "client.revoked",
    BackupCreated = "backup.created",
    BackupDownloaded = "backup.downloaded",
    PersonalDataExported = "personal_data.exported",
    PersonalDataErased = "personal_data.erased",
    RefundCreated = "refund.created",
    SettingsChanged = "settings.changed",
    RecoveryFileDownloaded = "recovery_file.downloaded",
    /// A charge of a saved card was ordered. Its payment has the outcome.
    CardCharged = "card.charged",
    /// Staff has lowered the charges of a booking below its payments: by a cancellation, a change, a discount or a reversal.
    CreditGranted = "credit.granted",
    BankDetailsChanged = "bank_details.changed",
    /// An operator removed all factors of an account, and ended its sessions.
    SecondFactorsReset = "second_factor.reset",
    /// Staff has paid a failed refund in another way.
    RefundSettled = "refund.settled",
    /// A part of a hotel's export was begun: its details, its reservations, its invoices or its books.
    HotelExported = "hotel.exported",
    BackupDeleted = "backup.deleted",
    SigningKeyRotated = "signing_key.rotated",
    SigningKeyWithdrawn = "signing_key.withdrawn",
    EndpointCreated = "webhook_endpoint.created",
    EndpointUpdated = "webhook_endpoint.updated",
    EndpointSecretRotated = "webhook_endpoint.secret_rotated",
    /// A template can show any bank account on an invoice, and send a booking's link anywhere.
    TemplateChanged = "template.changed",
    /// The server connected to a mail server, a bank or a target of backups that was entered in the browser.
    SettingsTested = "settings.tested",
    /// The mails that were written to files were listed, or one was opened.
    InboxRead = "inbox.read",
    /// Staff has given a paid booking another address, and so its secret link another reader.
    GuestEmailChanged = "guest_email.changed",
    /// Keys or the webhook secret of a hotel's own account at the bank were entered, or the account was removed.
    StripeAccountChanged = "stripe_account.changed",
    /// Staff has recorded the decision of an imported dispute.
    DisputeDecided = "dispute.decided",
    /// An invite code of a channel manager was entered, or the connection was deleted.
    ConnectionChanged = "channel_connection.changed",
    /// The services of a cluster whose rules change were paused.
    UpgradeBegun = "upgrade.begun",
    UpgradeCalledOff = "upgrade.cancelled",
    UpgradeCompleted = "upgrade.completed",
    /// Staff has taken back a payment that was entered by mistake.
    PaymentVoided = "payment.voided",
    /// Staff has moved credit to another booking.
    CreditMoved = "credit.moved",
    /// Staff has written off a debt or a small credit.
    WrittenOff = "write_off.created",
    /// Staff has taken back a sale without a booking, with its payment.
    SaleReversed = "sale.reversed",
    /// A manager has set the name that a hotel shows for a colleague's postings.
    StaffNameChanged = "staff_name.changed",
    /// A manager or an operator has confirmed the server's clock. The entry has the time that was confirmed.
    ClockConfirmed = "clock.confirmed",
    /// The daily mail with a hotel's emergency list was turned on or off, or got another time or address.
    EmergencyMailChanged = "emergency_mail.changed",
    /// This server has taken over after a restore, or goes on with a copy or with older data.
    TakenOver = "store.taken_over",
    /// Somebody has read the contact details of many people: see `group::disclosure`.
    ContactsRead = "contacts.read",
    IdentityDocumentsRead = "identity_documents.read",
    /// Cash has left the drawer, in any way but a count.
    CashPaidOut = "cash.paid_out",
    /// A count has found less cash than the cash book had.
    CashShort = "cash.short",
    /// Staff has agreed a price below the rate's, or a discount after which less than half of it is left. The amount is the reduction.
    PriceLowered = "price.lowered",
    /// A hotel's text that guests get by mail, or its address for their replies.
    GuestTextsChanged = "guest_texts.changed",
    /// A person has written to a further recipient, after many others within a day.
    ManyMailsSent = "mails.sent",
    /// A person or a hotel has reached a daily limit of recipients.
    MailLimitReached = "mails.limited",
    /// Staff has entered or raised the amount that a portal collects. The amount is the increase.
    PortalCollected = "portal.collected",
    /// The same for a portal's commission.
    PortalCommission = "portal.commission",
    /// Staff has moved charges that guests owed to a company.
    ChargesBilled = "charges.billed",
    /// Staff has removed charges that guests owed, in any way but a discount or a write-off.
    ChargesRemoved = "charges.removed",
    /// A hotel records cash, and has acknowledged that its country requires a certified system for it.
    UncertifiedCash = "uncertified_cash.acknowledged",
    /// The same for issuing invoices.
    UncertifiedInvoices = "uncertified_invoices.acknowledged",
    /// A price or a promotion leaves less than half, saved cards can be charged more, or the register is kept for less time.
    SettingsRelaxed = "settings.relaxed",
    /// A manager has taken a client over from its creator.
    ClientTakenOver = "client.taken_over",
}

/// The role in an entry about a role or an invitation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LoggedRole {
    Administrator,
    /// Staff of all hotels.
    AllHotels,
    /// At the hotel of the entry.
    Staff(HotelRole),
}

/// Appends an entry to the security log. Services emit it from the turn that makes the change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = Route::SINGLE,
    access = Access::services(&["auth", "channels", "cluster", "events", "payments", "pdf", "reservations", "users"]),
)]
pub struct RecordSecurityEntry {
    pub kind: SecurityKind,
    /// By the clock of the sender.
    pub at: Timestamp,
    /// The id of a user or an OAuth client, or `svc:NAME`. `None` if nobody has signed in.
    pub actor: Option<String>,
    /// The account that it concerns.
    pub user: Option<UserId>,
    /// The OAuth client that it concerns.
    pub client_id: Option<String>,
    pub hotel: Option<HotelId>,
    pub role: Option<LoggedRole>,
    pub refund: Option<(PaymentId, RefundId)>,
    /// The id of a backup that a node keeps.
    pub backup: Option<String>,
    pub charge: Option<LoggedCharge>,
    /// The amount that the guest of a reservation gets back, or that of a voided payment.
    #[serde(default)]
    pub credit: Option<(ReservationId, Money)>,
    /// The releases before and after an upgrade.
    #[serde(default)]
    pub releases: Option<(String, String)>,
    /// The number of people whose data was read until this entry.
    #[serde(default)]
    pub people: Option<u32>,
    /// The amount of an entry without a `charge` or a `credit`.
    #[serde(default)]
    pub amount: Option<Money>,
    /// The reservation of an entry without a `charge` or a `credit`.
    #[serde(default)]
    pub booking: Option<ReservationId>,
}

/// The charge in an entry about a saved card.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoggedCharge {
    pub reservation: ReservationId,
    pub payment: PaymentId,
    pub amount: Money,
}

impl RecordSecurityEntry {
    /// An action of `caller`, or of the person for whom it acts.
    pub fn new(kind: SecurityKind, caller: &Principal, at: Timestamp) -> Self {
        let actor = (!caller.is_anonymous()).then(|| caller.effective_subject().to_owned());
        Self {
            kind,
            at,
            actor,
            user: None,
            client_id: None,
            hotel: None,
            role: None,
            refund: None,
            backup: None,
            charge: None,
            credit: None,
            releases: None,
            people: None,
            amount: None,
            booking: None,
        }
    }

    /// An action of a user on their own account. The caller is then a service that has verified a password, a session or a link.
    pub fn by_user(kind: SecurityKind, user: UserId, at: Timestamp) -> Self {
        Self { actor: Some(user.to_string()), ..Self::new(kind, &Principal::anonymous(), at) }
            .about(Some(user))
    }

    /// Names the account that it concerns.
    #[must_use]
    pub fn about(self, user: Option<UserId>) -> Self {
        Self { user, ..self }
    }

    /// Names the hotel, whose managers can then read it, and the amount, with the reservation if it has one.
    #[must_use]
    pub fn of_money(self, hotel: HotelId, reservation: Option<ReservationId>, amount: Money) -> Self {
        let credit = reservation.map(|reservation| (reservation, amount));
        Self { hotel: Some(hotel), credit, amount: credit.is_none().then_some(amount), ..self }
    }

    /// The reservation that it concerns.
    pub fn reservation(&self) -> Option<ReservationId> {
        let credited = self.credit.map(|(reservation, _)| reservation);
        self.charge.map(|charge| charge.reservation).or(credited).or(self.booking)
    }

    /// Its amount, of whatever kind.
    pub fn money(&self) -> Option<Money> {
        self.charge.map(|charge| charge.amount).or(self.credit.map(|(_, amount)| amount)).or(self.amount)
    }

    /// Its key in an outbox, which keeps the entries about one account, client or hotel in order.
    pub fn key(&self) -> u128 {
        let client = || self.client_id.as_ref().map(|id| codec::hash128(&[id.as_bytes()]));
        self.user.map(|user| user.0).or_else(client).or(self.hotel.map(|hotel| hotel.0)).unwrap_or_default()
    }
}

/// An entry of the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SecurityEntry {
    pub id: SecurityEntryId,
    pub action: RecordSecurityEntry,
    /// Failures or mails of one account that follow each other closely share an entry. 1 for all other kinds.
    pub count: u32,
}

/// Lists entries, newest first. Only operators can leave out the hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = SecurityPage, route = Route::SINGLE, access = crate::any_of!(STAFF_READ, CLUSTER_MANAGE), heavy)]
pub struct ListSecurityEntries {
    /// Only entries before this one; `None`: from the newest.
    pub before: Option<SecurityEntryId>,
    /// The most entries.
    pub limit: u16,
    pub filter: SecurityFilter,
}

/// An entry passes if it has all values that are given.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct SecurityFilter {
    pub kind: Option<SecurityKind>,
    pub actor: Option<String>,
    pub user: Option<UserId>,
    pub hotel: Option<HotelId>,
}

/// The reply to [`ListSecurityEntries`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SecurityPage {
    pub entries: Vec<SecurityEntry>,
    /// The `before` of the next page, if there is one.
    pub next: Option<SecurityEntryId>,
}
