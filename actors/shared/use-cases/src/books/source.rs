//! Reads the books of a period in short queries, between which bookings go on.

use std::io;
use std::time::Duration;

use contracts::reservations::{
    GetBalances, GetJournal, GetManagedHotel, JournalEntry, JournalPosition, JournalPosting,
    ListAccountEntries, ListClosedDays, ListCompanies, Nights, Refusal,
};
use domain::{Date, HotelId};
use group::{Call, Client, Failure};
use spreadsheets::journal::{Batch, Files};

use super::Wanted;
use super::output::Output;

const PAGE_ENTRIES: u32 = 1_000;
/// For each query. The download as a whole can take longer than the deadline of its request.
const TIMEOUT: Duration = Duration::from_secs(20);

pub(super) struct Source {
    pub client: Client,
    pub hotel: HotelId,
    pub files: Files,
    call: Call,
}

/// A place in the journal of a period.
pub(super) struct Pages {
    days: Nights,
    after: Option<JournalPosition>,
    is_done: bool,
}

impl Pages {
    pub const fn new(days: Nights) -> Self {
        Self { days, after: None, is_done: false }
    }
}

impl Source {
    pub async fn open(client: &Client, call: &Call, wanted: Wanted) -> Result<Self, Failure<Refusal>> {
        let Wanted { hotel, days, locale } = wanted;
        // Only for the status of the books. A page of the journal has it too, but reads a whole row of entries.
        let one_day = Nights { from: Date(0), to: Date(0) };
        let books = client.call(call, ListClosedDays { hotel, days: one_day }).await?.books;
        let settings = client.call(call, GetManagedHotel { hotel }).await?.hotel;
        let companies = client.call(call, ListCompanies { hotel }).await?;
        let debtors = companies.iter().filter_map(|one| Some((one.id, one.details.debtor_number?))).collect();
        let names = companies.into_iter().map(|company| (company.id, company.details.name)).collect();
        let mut files = Files::new(settings, books, days, names, locale);
        files.debtors = debtors;
        Ok(Self { client: client.clone(), hotel, files, call: call.clone() })
    }

    /// The user's call, with a new deadline.
    pub fn call(&self) -> Call {
        Call { deadline: tokio::time::Instant::now() + TIMEOUT, ..self.call.clone() }
    }

    /// The next entries; `None` after the last.
    pub async fn next(&self, pages: &mut Pages) -> Result<Option<Vec<JournalEntry>>, Failure<Refusal>> {
        let Pages { days, after, is_done } = *pages;
        if is_done {
            return Ok(None);
        }
        let request =
            GetJournal { hotel: self.hotel, days, with_open_day: false, after, limit: PAGE_ENTRIES };
        let page = self.client.call(&self.call(), request).await?;
        (pages.after, pages.is_done) = (page.next, page.next.is_none());
        Ok(Some(page.items))
    }

    /// Adds the invoices and payments of companies to the batch of these days.
    pub async fn add_debtors(&self, batch: &mut Batch, days: Nights) -> Result<(), Failure<Refusal>> {
        let mut after = None;
        loop {
            let request = ListAccountEntries { hotel: self.hotel, days, after };
            let page = self.client.call(&self.call(), request).await?;
            for entry in &page.items {
                self.files.add_debtor_rows(batch, entry);
            }
            after = page.next;
            if after.is_none() {
                return Ok(());
            }
        }
    }

    pub async fn write_csv(&mut self, output: &mut Output) -> io::Result<()> {
        output.write(&self.files.csv_head()).await?;
        let mut pages = Pages::new(self.files.days);
        while let Some(entries) = self.next(&mut pages).await.map_err(failed)? {
            output.write(&self.files.csv_rows(&entries)).await?;
        }
        Ok(())
    }

    pub async fn write_beancount(&mut self, output: &mut Output) -> io::Result<()> {
        let (opening, closing) = self.balances().await?;
        output.write(self.files.beancount_head(&opening).as_bytes()).await?;
        let mut pages = Pages::new(self.files.days);
        while let Some(entries) = self.next(&mut pages).await.map_err(failed)? {
            output.write(self.files.beancount_entries(&entries).as_bytes()).await?;
        }
        output.write(self.files.beancount_end(&closing).as_bytes()).await
    }

    /// The trial balances before the first day and after the last, with the revenue and expenses since the first day's fiscal year began.
    pub async fn balances(&self) -> io::Result<(Vec<JournalPosting>, Vec<JournalPosting>)> {
        let Nights { from, to } = self.files.days;
        Ok((self.balances_after(from.plus_days(-1)).await?, self.balances_after(to).await?))
    }

    async fn balances_after(&self, date: Date) -> io::Result<Vec<JournalPosting>> {
        let request = GetBalances { hotel: self.hotel, date, ledger: None, after: None, limit: 1 };
        let call = self.call();
        let mut balances = self.client.call(&call, request).await.map_err(failed)?;
        let start = self.files.fiscal_year(self.files.days.from).from;
        super::open_year(&self.client, &call, self.hotel, start, &mut balances).await.map_err(failed)?;
        Ok(balances.accounts)
    }
}

/// The failure of a query, once the download has begun.
pub(super) fn failed(failure: Failure<Refusal>) -> io::Error {
    io::Error::other(failure.to_string())
}
