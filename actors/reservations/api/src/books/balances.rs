//! Operations on the balances of the books: the trial balance and the ledgers.

use api_types::{Balance, Id, Scoped, id};
use contracts::reservations::{self, Balances, GetBalances, LedgerAccount};
use domain::{CompanyId, Date, HotelId, ReservationId};
use edge::{ApiError, Cursor, Json, Limit, Page, SignedIn};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};

use super::JournalPosting;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// The balances of all accounts at the end of a day. They add up to zero.
#[derive(Debug, Object, edge::WriteJson)]
struct TrialBalance {
    /// The requested day, or the open day if that is earlier.
    date: edge::Date,
    /// Whether that day is still open. Its balances can then change.
    preview: bool,
    /// The currency of the amounts (ISO 4217).
    currency: String,
    /// An account has one for each rate, company and portal. Balances of 0 are left out.
    accounts: Vec<JournalPosting>,
}

/// The balance of a reservation, a company or a portal.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct LedgerBalance {
    /// In the ledgers `deposits` and `guests`.
    reservation_id: Option<Id<ReservationId>>,
    /// In the ledger `companies`, which includes portals and agents.
    company_id: Option<Id<CompanyId>>,
    /// The present name of that company.
    company_name: Option<String>,
    /// Positive if it is owed to the hotel. A deposit is negative.
    balance: Balance,
    /// Its parts. A deposit has one for each rate of VAT.
    accounts: Vec<JournalPosting>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Books")]
impl Api {
    /// Get the trial balance
    ///
    /// Revenue and expenses are those of the fiscal year, and earlier ones are in `retained_earnings`. The balances of `deposits`
    /// are the prepayments by their rate of VAT.
    #[oai(path = "/hotels/:hotel_id/trial-balance", method = "get", operation_id = "getTrialBalance")]
    async fn trial_balance(
        &self,
        #[oai(scope = "GetBalances::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The day at whose end the balances are taken; by default the open day so far
        date: Parameter<Option<edge::Date>>,
    ) -> Result<Json<TrialBalance>, ApiError> {
        let date = day(date.0);
        let call = caller.call();
        let request = GetBalances { hotel, date, ledger: None, after: None, limit: 1 };
        let mut balances = self.0.call(&call, request).await?;
        let settings = self.0.hotel(&call, hotel).await?.accounting;
        let start = settings.fiscal_year_start(date.min(balances.books.open_day));
        let opened = use_cases::books::open_year(&self.0.client, &call, hotel, start, &mut balances).await;
        opened.map_err(api_types::failed)?;
        let Balances { books, accounts, .. } = balances;
        Ok(Json(TrialBalance {
            date: api_types::date(date.min(books.open_day)),
            preview: date >= books.open_day,
            currency: books.currency.to_string(),
            accounts: JournalPosting::all(&accounts, &settings),
        }))
    }

    /// List the balances of a ledger
    ///
    /// A ledger divides the account of the same name by reservation, company or portal. Balances of 0 are left out.
    #[oai(path = "/hotels/:hotel_id/ledgers/:ledger", method = "get", operation_id = "listLedgerBalances")]
    async fn ledger(
        &self,
        #[oai(scope = "GetBalances::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// `deposits`, `guests` or `companies`, which also has portals and agents
        ledger: Path<String>,
        /// The day at whose end the balances are taken; by default the open day so far
        date: Parameter<Option<edge::Date>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<LedgerBalance>>, ApiError> {
        let date = day(date.0);
        let call = caller.call();
        let name = ledger.0.as_str();
        let limit = limit.0.get();
        let ledger = match name {
            "deposits" => Some(LedgerAccount::Deposits),
            "guests" => Some(LedgerAccount::Guests),
            "companies" => None,
            _ => {
                return Err(ApiError::not_found("The ledgers are deposits, guests and companies."));
            }
        };
        // A position is the last reservation of a page, or else its last account.
        let list = self.0.cursors.list_for(&caller, &("listLedgerBalances", hotel, name, date));
        let position = list.decode::<(Option<ReservationId>, Option<LedgerAccount>)>(cursor.0)?;
        let (after, after_account) = position.unwrap_or_default();
        let request = GetBalances { hotel, date, ledger: ledger.clone(), after, limit: limit as u32 };
        let balances = self.0.call(&call, request).await?;
        let settings = self.0.hotel(&call, hotel).await?.accounting;
        let item = |reservation: Option<ReservationId>, parts: &[reservations::JournalPosting]| {
            let accounts = JournalPosting::all(parts, &settings);
            let company_id = accounts.first().and_then(|first| first.company_id);
            let company = balances.companies.iter().find(|(id, _)| Some(Id(*id)) == company_id);
            let sum = parts.iter().fold(0_i64, |sum, part| sum.wrapping_add(part.amount));
            LedgerBalance {
                reservation_id: reservation.map(Id),
                company_name: company.map(|(_, name)| name.clone()),
                company_id,
                balance: Balance::new(sum, balances.books.currency),
                accounts,
            }
        };
        let (items, next) = if ledger.is_some() {
            let items: Vec<_> = balances.ledger.iter().map(|(id, parts)| item(Some(*id), parts)).collect();
            (items, balances.next.map(|last| (Some(last), None)))
        } else {
            let mut rest = balances.accounts.clone();
            rest.retain(|one| one.account_name() == name && Some(&one.account) > after_account.as_ref());
            let next = (rest.len() > limit).then(|| (None, Some(rest[limit - 1].account.clone())));
            (rest.chunks(1).take(limit).map(|parts| item(None, parts)).collect(), next)
        };
        Ok(Json(list.page_until(items, next)))
    }
}

/// Any day after the open one stands for that.
fn day(date: Option<edge::Date>) -> Date {
    date.map_or(Date(i32::MAX), api_types::contract_date)
}
