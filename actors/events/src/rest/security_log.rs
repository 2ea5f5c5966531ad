//! The security log of the installation, and that of one hotel.

use api_types::{id, scope};
use contracts::events::{self as contract, ListSecurityEntries, LoggedRole, SecurityFilter, SecurityKind};
use domain::HotelId;
use edge::{ApiError, Cursor, Instant, Json, Limit, Page, SignedIn};
use poem_openapi::param::Query;
use poem_openapi::{Object, OpenApi};

use super::{Shared, Tag};

/// The operations.
pub(super) struct Api {
    pub shared: Shared,
}

/// An entry of the security log. It has ids and amounts only, and no names or addresses.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct SecurityEntry {
    /// `log_…`. Ids grow with time.
    id: String,
    /// The action, such as `sign_in.failed`. More kinds will be added.
    kind: String,
    /// When it happened
    created_at: Instant,
    /// The id of the user or OAuth client who acted, or `svc:…` for a service. Absent for failed sign-ins.
    actor: Option<String>,
    /// How often it happened: failed sign-ins of one account within ten minutes share an entry, and so do one person's `mails.sent`.
    occurrences: u32,
    /// The account that it concerns
    user_id: Option<String>,
    /// The OAuth client that it concerns; for a sign-in, the app or the website
    client_id: Option<String>,
    /// The hotel of a role, an invitation, an export, bank details, or money
    hotel_id: Option<String>,
    /// The role that was granted, revoked or offered
    role: Option<String>,
    /// The payment of a refund, or of a charge of a saved card
    payment_id: Option<String>,
    /// The refund
    refund_id: Option<String>,
    /// The backup, if a node keeps it
    backup_id: Option<String>,
    /// The reservation that it concerns; for an export or an erasure, the person's latest at the hotel
    reservation_id: Option<String>,
    /// The amount that was charged, given back, paid out or taken off a price, in minor units
    amount: Option<i64>,
    /// The currency of `amount` (ISO 4217)
    currency: Option<String>,
    /// The release before an upgrade
    from_release: Option<String>,
    /// The release after it
    to_release: Option<String>,
    /// The number of people whose contact details or identity documents were read until this entry. Further reads within ten minutes, or by
    /// a client within a day, have no entry.
    person_count: Option<u32>,
}

impl From<contract::SecurityEntry> for SecurityEntry {
    fn from(contract::SecurityEntry { id, action, count }: contract::SecurityEntry) -> Self {
        let role = action.role.map(|role| match role {
            LoggedRole::Administrator => "administrator",
            LoggedRole::AllHotels => "all_hotels",
            LoggedRole::Staff(role) => role.as_str(),
        });
        let charge = action.charge;
        let (reservation, money) = (action.reservation(), action.money());
        let payment = action.refund.map(|(payment, _)| payment).or(charge.map(|charge| charge.payment));
        let (from_release, to_release) = action.releases.unzip();
        Self {
            id: id.to_string(),
            kind: action.kind.as_str().to_owned(),
            created_at: action.at.into(),
            actor: action.actor,
            occurrences: count,
            user_id: action.user.map(|user| user.to_string()),
            client_id: action.client_id,
            hotel_id: action.hotel.map(|hotel| hotel.to_string()),
            role: role.map(str::to_owned),
            payment_id: payment.map(|payment| payment.to_string()),
            refund_id: action.refund.map(|(_, refund)| refund.to_string()),
            backup_id: action.backup,
            reservation_id: reservation.map(|reservation| reservation.to_string()),
            amount: money.map(|money| money.amount),
            currency: money.map(|money| money.currency.to_string()),
            from_release,
            to_release,
            person_count: action.people,
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Events")]
impl Api {
    /// Get the security log
    ///
    /// Sign-ins and their failures, changes of credentials, roles and clients, consents, exports, erasures, refunds and charges of saved cards, newest
    /// first. Entries are kept for a year, and at most 100,000 of each kind.
    #[oai(path = "/security-log", method = "get", operation_id = "listSecurityEntries")]
    async fn list(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// Only entries of this kind
        #[oai(validator(max_length = 64))]
        kind: Query<Option<String>>,
        /// Only actions of this user, OAuth client or service
        #[oai(validator(max_length = 68))]
        actor: Query<Option<String>>,
        /// Only entries about this account
        #[oai(validator(max_length = 64))]
        user_id: Query<Option<String>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
    ) -> Result<Json<Page<SecurityEntry>>, ApiError> {
        let filter = SecurityFilter {
            kind: kind.0.as_deref().map(parse_kind).transpose()?,
            actor: actor.0,
            user: user_id.0.as_deref().map(|id| api_types::id_in_body(id, "/user_id")).transpose()?,
            hotel: None,
        };
        self.page(&caller, filter, limit.0, cursor.0).await
    }

    /// Get the security log of a hotel
    ///
    /// The entries that name it, newest first: money that went out, lowered prices, roles, exports, and reads of many guests' data. `getStaff`
    /// has the names of the actors.
    #[oai(path = "/hotels/:hotel_id/security-log", method = "get", operation_id = "listHotelSecurityEntries")]
    async fn list_of_hotel(
        &self,
        #[oai(scope = "scope::STAFF_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Only entries of this kind
        #[oai(validator(max_length = 64))]
        kind: Query<Option<String>>,
        /// Only actions of this user, OAuth client or service
        #[oai(validator(max_length = 68))]
        actor: Query<Option<String>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
    ) -> Result<Json<Page<SecurityEntry>>, ApiError> {
        let filter = SecurityFilter {
            hotel: Some(hotel),
            kind: kind.0.as_deref().map(parse_kind).transpose()?,
            actor: actor.0,
            user: None,
        };
        self.page(&caller, filter, limit.0, cursor.0).await
    }
}

impl Api {
    async fn page(
        &self,
        caller: &SignedIn,
        filter: SecurityFilter,
        limit: Limit,
        cursor: Option<Cursor>,
    ) -> Result<Json<Page<SecurityEntry>>, ApiError> {
        let list = ("listSecurityEntries", &filter);
        let cursors = self.shared.cursors.of(caller);
        let before = cursors.decode(&list, cursor)?;
        let request = ListSecurityEntries { before, limit: limit.get() as u16, filter: filter.clone() };
        let page = self.shared.call(&caller.call(), request).await?;
        let next_cursor = page.next.map(|next| cursors.encode(&list, &next));
        Ok(Json(Page::new(page.entries, next_cursor).map(SecurityEntry::from)))
    }
}

fn parse_kind(name: &str) -> Result<SecurityKind, ApiError> {
    let kind = SecurityKind::ALL.iter().copied().find(|kind| kind.as_str() == name);
    kind.ok_or_else(|| {
        ApiError::invalid("/kind", "not-a-choice", "not a kind of entry, such as sign_in.failed")
    })
}
