//! The journal as a batch of postings for DATEV: the format EXTF 700, category 21 (Buchungsstapel), version 13.
//!
//! A row of it has one account and one contra account. So each posting of an entry is written against one other, usually the payer's.
//! Revenue is net, and VAT has rows of its own: DATEV's own calculation would round differently than the invoices.

use contracts::reservations::{JournalEntry, JournalPosting, LedgerAccount, Nights, Origin};
use domain::{Date, Hotel, Percent};
use jiff::civil;
use language::{Language, Locale};
use protocol::Timestamp;

use super::{Files, Unfit, account_title, booking_number, entry_id, kind_title};
use crate::report::decimal;

const GERMAN: Locale = Locale { language: Language::German, american: false };

/// The posting key that keeps DATEV from adding VAT on an automatic account (Aufhebung der Automatik).
const WITHOUT_AUTOMATIC_VAT: &str = "40";
const TEXT_CHARS_MAX: usize = 60;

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
    is_automatic: bool,
    /// The company or portal, or else the account.
    title: String,
}

impl Account {
    pub(super) fn new(hotel: &Hotel, name: &str, rate: Option<Percent>, party: &str) -> Self {
        let (number, is_automatic) = hotel.accounting.datev_number(name, rate);
        let title = if party.is_empty() { account_title(GERMAN, hotel, name) } else { party.to_owned() };
        Self { number, is_automatic, title }
    }
}

impl Files {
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
        let invalid = self.hotel.accounting.account_numbers.iter().find(|own| !is_valid(&own.number));
        invalid.map_or(Ok(()), |own| Err(Unfit::Number(own.number.clone(), digits)))
    }

    /// The fiscal year that has a date.
    pub fn fiscal_year(&self, date: Date) -> Nights {
        let date = date.civil();
        let month = self.hotel.accounting.fiscal_year_month.clamp(1, 12) as i8;
        let year = date.year() - i16::from(date.month() < month);
        let first = |year| Date::from(civil::Date::new(year, month, 1).unwrap_or(civil::Date::MAX));
        Nights { from: first(year), to: first(year + 1).plus_days(-1) }
    }

    /// Adds the rows of an entry. They give each account the same sum as its postings.
    pub fn add_to_batch(&mut self, batch: &mut Batch, entry: &JournalEntry) {
        let accounts: Vec<_> = entry.postings.iter().map(|posting| self.account(posting)).collect();
        // The posting key counts for one account of a row, so the contra account is never an automatic one.
        let plain = entry.postings.iter().zip(&accounts).filter(|(_, account)| !account.datev.is_automatic);
        let rank = |account: &LedgerAccount| (!account.is_of_payer(), *account == LedgerAccount::Deposits);
        let contra = match plain.min_by_key(|(posting, _)| rank(&posting.account)) {
            Some((_, account)) => account.clone(),
            None => self.account(&JournalPosting { account: LedgerAccount::Guests, rate: None, amount: 0 }),
        };
        let kind = kind_title(GERMAN, entry.kind());
        let date = entry.date.civil();
        let voucher = match entry.origin {
            // An opening balance has no number in the cash book.
            Origin::CashBook(number) if number > 0 => number.to_string(),
            _ => booking_number(entry).unwrap_or_else(|| entry_id(self.hotel.id, entry)),
        };
        let currency = self.books.currency;
        let scale = 10_i64.pow(2_u32.saturating_sub(self.digits));
        for (posting, account) in entry.postings.iter().zip(&accounts) {
            let Account { number, is_automatic, title } = &account.datev;
            if *number == contra.datev.number {
                continue;
            }
            let size = decimal(posting.amount.saturating_abs().saturating_mul(scale), 2).replace('.', ",");
            let side = if posting.amount < 0 { 'H' } else { 'S' };
            let key = if *is_automatic { WITHOUT_AUTOMATIC_VAT } else { "" };
            let text = posting_text(&format!("{kind}: {title} / {}", contra.datev.title));
            // The 0 in column 114 leaves it to the accountant to lock the row.
            let row = format!(
                "{size};\"{side}\";\"{currency}\";;;\"\";{number};{};\"{key}\";{:02}{:02};\"{voucher}\";\"\";;\"{text}\"{:;<100}0{:;<11}\r\n",
                contra.datev.number,
                date.day(),
                date.month(),
                "",
                "",
            );
            batch.bytes.extend(row.chars().map(windows_1252));
            batch.rows += 1;
        }
        batch.last_day = Some(entry.date);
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
    /// From 0x80 on, with a space for each unused byte.
    const UPPER: &str = "€ ‚ƒ„…†‡ˆ‰Š‹Œ Ž  ‘’“”•–—˜™š›œ žŸ";
    match u8::try_from(letter) {
        Ok(byte) if !(0x80..0xa0).contains(&byte) => byte,
        _ => {
            (0x80..0xa0).zip(UPPER.chars()).find(|(_, known)| *known == letter).map_or(b'?', |(byte, _)| byte)
        }
    }
}
