//! The journal as a batch of postings for DATEV: the format EXTF 700, category 21 (Buchungsstapel), version 13.
//!
//! A row of it has one account and one contra account. So each posting of an entry is written against one other, usually the payer's.
//!
//! DATEV fills the VAT return from automatic accounts, whose rows are gross. So revenue on such an account gets its VAT, which then has no
//! row. Deposits are gross in the journal already. DATEV rounds the VAT of each row, and can differ from the journal by a few cents.
//!
//! The journal debits a company each night, long before its invoice has a number. These rows go to the account that all companies share.
//! Each entry of a company's own account then moves its amount from there to the debtor, with the invoice's number, by which DATEV matches
//! payments to invoices.

use std::cmp::Reverse;

use contracts::reservations::{
    AccountEntry, AccountItem, JournalEntry, JournalPosting, LedgerAccount, Nights, Origin, Subject,
};
use domain::{Date, DatevVat, Hotel, Percent, TaxKind};
use language::{Language, Locale};
use protocol::Timestamp;

use super::{Files, Unfit, account_title, booking_number, kind_title};
use render::decimal;

const GERMAN: Locale = Locale { language: Language::German, american: false };

/// The posting key that keeps DATEV from adding VAT on an automatic account (Aufhebung der Automatik).
const WITHOUT_AUTOMATIC_VAT: &str = "40";
const TEXT_CHARS_MAX: usize = 60;
const VOUCHER_CHARS_MAX: usize = 36;

/// The columns 1 to 20, 37 to 47, and 88 to 125. Those between them are numbered pairs.
const COLUMNS: [&str; 3] = [
    "Umsatz (ohne Soll/Haben-Kz);Soll/Haben-Kennzeichen;WKZ Umsatz;Kurs;Basis-Umsatz;WKZ Basis-Umsatz;Konto;\
     Gegenkonto (ohne BU-Schlüssel);BU-Schlüssel;Belegdatum;Belegfeld 1;Belegfeld 2;Skonto;Buchungstext;Postensperre;\
     Diverse Adressnummer;Geschäftspartnerbank;Sachverhalt;Zinssperre;Beleglink;",
    "KOST1 - Kostenstelle;KOST2 - Kostenstelle;Kost-Menge;EU-Land u. UStID (Bestimmung);EU-Steuersatz (Bestimmung);\
     Abw. Versteuerungsart;Sachverhalt L+L;Funktionsergänzung L+L;BU 49 Hauptfunktionstyp;BU 49 Hauptfunktionsnummer;\
     BU 49 Funktionsergänzung;",
    "Stück;Gewicht;Zahlweise;Forderungsart;Veranlagungsjahr;Zugeordnete Fälligkeit;Skontotyp;Auftragsnummer;Buchungstyp;\
     USt-Schlüssel (Anzahlungen);EU-Land (Anzahlungen);Sachverhalt L+L (Anzahlungen);EU-Steuersatz (Anzahlungen);\
     Erlöskonto (Anzahlungen);Herkunft-Kz;Buchungs GUID;KOST-Datum;SEPA-Mandatsreferenz;Skontosperre;Gesellschaftername;\
     Beteiligtennummer;Identifikationsnummer;Zeichnernummer;Postensperre bis;Bezeichnung SoBil-Sachverhalt;\
     Kennzeichen SoBil-Buchung;Festschreibung;Leistungsdatum;Datum Zuord. Steuerperiode;Fälligkeit;Generalumkehr (GU);\
     Steuersatz;Land;Abrechnungsreferenz;BVV-Position;EU-Land u. UStID (Ursprung);EU-Steuersatz (Ursprung);Abw. Skontokonto",
];

/// The rows of a batch so far.
#[derive(Debug, Default)]
pub struct Batch {
    pub rows: usize,
    /// The date of the last entry.
    pub last_day: Option<Date>,
    bytes: Vec<u8>,
}

impl Batch {
    /// The most rows that DATEV imports from one file.
    pub const ROWS_MAX: usize = 99_999;
}

pub(super) struct Account {
    number: String,
    vat: DatevVat,
    /// The company or portal, or else the account.
    title: String,
}

impl Account {
    pub(super) fn new(hotel: &Hotel, name: &str, rate: Option<Percent>, party: &str) -> Self {
        let (number, vat) = hotel.accounting.datev_number(name, rate);
        let title = if party.is_empty() { account_title(GERMAN, hotel, name) } else { party.to_owned() };
        Self { number, vat, title }
    }
}

/// A row of a batch.
struct Row<'a> {
    /// Positive if it debits `account`.
    amount: i64,
    account: &'a str,
    contra: &'a str,
    key: &'a str,
    date: Date,
    /// Belegfeld 1.
    voucher: &'a str,
    text: &'a str,
}

impl Files {
    pub fn uses_datev(&self) -> bool {
        self.hotel.uses_datev()
    }

    /// # Errors
    /// If DATEV does not take the hotel's currency or one of its account numbers, or the period has no closed day.
    pub fn check_datev(&self) -> Result<(), Unfit> {
        if self.digits > 2 {
            return Err(Unfit::Currency(self.books.currency));
        }
        if self.days.to < self.days.from {
            return Err(Unfit::NoClosedDay);
        }
        // The accounts of debtors and creditors have one digit more.
        let digits = self.hotel.accounting.account_digits.saturating_add(1);
        let is_valid = |number: &str| {
            number.len() <= usize::from(digits) && number.bytes().all(|byte| byte.is_ascii_digit())
        };
        let own = self.hotel.accounting.account_numbers.iter().map(|own| own.number.clone());
        let invalid = own.chain(self.debtors.values().map(u32::to_string)).find(|number| !is_valid(number));
        invalid.map_or(Ok(()), |number| Err(Unfit::Number(number, digits)))
    }

    /// The fiscal year that has a date.
    pub fn fiscal_year(&self, date: Date) -> Nights {
        let from = self.hotel.accounting.fiscal_year_start(date);
        Nights { from, to: self.hotel.accounting.fiscal_year_start(from.plus_days(366)).plus_days(-1) }
    }

    /// Adds the rows of an entry.
    pub fn add_to_batch(&mut self, batch: &mut Batch, entry: &JournalEntry) {
        let accounts: Vec<_> = entry.postings.iter().map(|posting| self.account(posting)).collect();
        let vats: Vec<_> = accounts.iter().map(|account| account.datev.vat).collect();
        let amounts = self.gross_amounts(entry, &vats);
        let posted = || (0..amounts.len()).filter(|index| amounts[*index] != 0);
        // The posting key and the calculation of VAT are for one account of a row, so the contra account is never an automatic one.
        // Without a payer, as in a sale, the largest amount is the money.
        let rank = |index: &usize| {
            let account = &entry.postings[*index].account;
            let is_last = matches!(account, LedgerAccount::Deposits | LedgerAccount::Tax { .. });
            (is_last, !account.is_of_payer(), Reverse(amounts[*index].unsigned_abs()))
        };
        let contra = match posted().filter(|index| vats[*index] == DatevVat::None).min_by_key(rank) {
            Some(index) => accounts[index].clone(),
            None => self.account(&JournalPosting { account: LedgerAccount::Guests, rate: None, amount: 0 }),
        };
        let kind = kind_title(GERMAN, entry.kind());
        let voucher = match entry.origin {
            Origin::Sale(number) => format!("V{number}"),
            // An opening balance has no number in the cash book.
            Origin::CashBook(number) if number > 0 => number.to_string(),
            _ => booking_number(entry).unwrap_or_else(|| entry.id(self.hotel.id)),
        };
        for index in posted().filter(|index| accounts[*index].datev.number != contra.datev.number) {
            let Account { number, vat, title } = &accounts[index].datev;
            let is_suppressed = match vat {
                DatevVat::None => false,
                // The earlier books have declared the VAT of their deposits.
                DatevVat::Automatic => entry.subject == Subject::Opening,
                DatevVat::Suppressed => true,
            };
            let row = Row {
                amount: amounts[index],
                account: number,
                contra: &contra.datev.number,
                key: if is_suppressed { WITHOUT_AUTOMATIC_VAT } else { "" },
                date: entry.date,
                voucher: &voucher,
                text: &format!("{kind}: {title} / {}", contra.datev.title),
            };
            self.add_row(batch, &row);
        }
        batch.last_day = Some(entry.date);
    }

    /// The amount of each posting, after VAT has moved to the revenue on automatic accounts.
    ///
    /// An entry has one sum of VAT for each rate. Each revenue takes the rate times its amount, and the largest also takes what is left
    /// by rounding. But that rest stays VAT if it is closer to the VAT on the entry's other taxes and other revenue than to 0. For
    /// example, with a room for 100.00, a tourist tax of 5.00 and VAT of 7.35, the room has 107.00 and 0.35 stays.
    fn gross_amounts(&self, entry: &JournalEntry, vats: &[DatevVat]) -> Vec<i64> {
        let postings = &entry.postings;
        let is_vat = |posting: &JournalPosting| matches!(&posting.account, LedgerAccount::Tax { tax } if tax.kind == TaxKind::Vat);
        let mut amounts: Vec<i64> = postings.iter().map(|posting| posting.amount).collect();
        for (index, vat) in postings.iter().enumerate().filter(|(_, posting)| is_vat(posting)) {
            // The invoice's rounding does not apply where DATEV calculates the VAT.
            if entry.subject == Subject::Rounding
                && self.hotel.accounting.datev_number("revenue:rooms", vat.rate).1 == DatevVat::Automatic
            {
                amounts[index] = 0;
            }
            let vat_on = |net: i64| {
                let exact = i128::from(net) * vat.rate.map_or(0, Percent::millionths);
                ((exact + exact.signum() * Percent::WHOLE / 2) / Percent::WHOLE) as i64
            };
            let mut automatic = Vec::new();
            let mut on_others = 0_i64;
            for (own, posting) in postings.iter().enumerate().filter(|(_, posting)| !is_vat(posting)) {
                let is_revenue =
                    matches!(posting.account, LedgerAccount::Revenue { .. }) && posting.rate == vat.rate;
                let share = vat_on(posting.amount);
                if is_revenue && vats[own] == DatevVat::Automatic {
                    amounts[own] += share;
                    amounts[index] -= share;
                    automatic.push(own);
                } else if is_revenue || matches!(posting.account, LedgerAccount::Tax { .. }) {
                    on_others += share;
                }
            }
            let rest = amounts[index];
            let largest = automatic.into_iter().max_by_key(|own| postings[*own].amount.unsigned_abs());
            if let Some(largest) = largest.filter(|_| rest.unsigned_abs() <= rest.abs_diff(on_others)) {
                amounts[largest] += rest;
                amounts[index] = 0;
            }
        }
        amounts
    }

    /// Adds the rows of an entry of a company's account: one for each item that it settles, and one for the rest.
    pub fn add_debtor_rows(&self, batch: &mut Batch, entry: &AccountEntry) {
        let Some(debtor) = self.debtors.get(&entry.company) else { return };
        let mut parts: Vec<(String, i64)> = Vec::new();
        let company = self.companies.get(&entry.company).map_or("", String::as_str);
        let mut text = format!("Debitor: {company}");
        let own = if let AccountItem::Document { document, counterpart, .. } = &entry.item {
            text = format!("Beleg {}: {company}", document.number);
            // A credit note settles its invoice.
            counterpart.as_ref().filter(|_| entry.cancels.is_some()).unwrap_or(document).number.clone()
        } else {
            // An item without an invoice, such as a settlement with a portal, has the number of its entry.
            for one in entry.allocations.iter().filter(|one| entry.amount < 0 || one.invoice.is_some()) {
                let number =
                    one.invoice.as_ref().map_or_else(|| one.entry.to_string(), |own| own.number.clone());
                parts.push((number, one.amount * entry.amount.signum()));
            }
            entry.cancels.unwrap_or(entry.number).to_string()
        };
        let rest = entry.amount - parts.iter().map(|(_, amount)| amount).sum::<i64>();
        parts.push((own, rest));
        let account = &self.hotel.accounting.datev_debtor(*debtor);
        let contra = &self.hotel.accounting.datev_number("companies", None).0;
        for (voucher, amount) in parts.iter().filter(|(_, amount)| *amount != 0) {
            let row =
                Row { amount: *amount, account, contra, key: "", date: entry.date, voucher, text: &text };
            self.add_row(batch, &row);
        }
    }

    fn add_row(&self, batch: &mut Batch, row: &Row<'_>) {
        let Row { amount, account, contra, key, date, voucher, text } = *row;
        let scale = 10_i64.pow(2_u32.saturating_sub(self.digits));
        let size = decimal(amount.saturating_abs().saturating_mul(scale), 2).replace('.', ",");
        let side = if amount < 0 { 'H' } else { 'S' };
        let currency = self.books.currency;
        let is_allowed = |letter: &char| letter.is_ascii_alphanumeric() || "$&%*+-/".contains(*letter);
        let voucher: String = voucher.chars().filter(is_allowed).take(VOUCHER_CHARS_MAX).collect();
        let text = posting_text(text);
        // The 0 in column 114 leaves it to the accountant to lock the row.
        let line = format!(
            "{size};\"{side}\";\"{currency}\";;;\"\";{account};{contra};\"{key}\";{:02}{:02};\"{voucher}\";\"\";;\"{text}\"{:;<100}0{:;<11}\r\n",
            date.civil().day(),
            date.civil().month(),
            "",
            "",
        );
        batch.bytes.extend(line.chars().map(windows_1252));
        batch.rows += 1;
    }

    /// The name and the content of the file of a batch, whose `days` are in one fiscal year.
    pub fn datev_file(&self, batch: Batch, days: Nights, now: Timestamp) -> (String, Vec<u8>) {
        let settings = &self.hotel.accounting;
        let [year, from, to] = [self.fiscal_year(days.from).from, days.from, days.to.max(days.from)]
            .map(|date| date.to_string().replace('-', ""));
        let made = jiff::Timestamp::from_second(now.seconds()).unwrap_or_default();
        let title = if self.books.is_test { "Test" } else { "Auberge" };
        let mut head = format!(
            "\"EXTF\";700;21;\"Buchungsstapel\";13;{}000;;\"RE\";\"Auberge\";\"\";{};{};{year};{};{from};{to};\"{title}\";\"\";1;0;0;\
             \"{}\";;\"\";;;\"{}\";;;\"\";\"\"\r\n",
            made.strftime("%Y%m%d%H%M%S"),
            settings.consultant_number,
            settings.client_number,
            settings.account_digits,
            self.books.currency,
            if settings.is_skr04() { "04" } else { "03" },
        );
        head.push_str(COLUMNS[0]);
        head.extend((1..=8).map(|nth| format!("Beleginfo - Art {nth};Beleginfo - Inhalt {nth};")));
        head.push_str(COLUMNS[1]);
        head.extend(
            (1..=20).map(|nth| format!("Zusatzinformation - Art {nth};Zusatzinformation- Inhalt {nth};")),
        );
        head.extend([COLUMNS[2], "\r\n"]);
        let mut bytes = batch.bytes;
        drop(bytes.splice(..0, head.chars().map(windows_1252).collect::<Vec<_>>()));
        (format!("EXTF_{title}_{from}_{to}.csv"), bytes)
    }
}

/// Spreadsheet programs open this file too. No cell of theirs can begin with a formula, since the only separator that stays is a comma
/// before a digit.
fn posting_text(text: &str) -> String {
    let following = text.chars().skip(1).chain([' ']);
    let letters = text.chars().zip(following).map(|(letter, next)| match letter {
        ',' if next.is_ascii_digit() => letter,
        '"' | ';' | ',' | '|' => ' ',
        _ => letter,
    });
    letters.take(TEXT_CHARS_MAX).collect()
}

/// A question mark for a character that the encoding lacks.
fn windows_1252(letter: char) -> u8 {
    match *encoding_rs::WINDOWS_1252.encode(letter.encode_utf8(&mut [0; 4])).0 {
        [byte] => byte,
        _ => b'?',
    }
}
