//! The files of one entry.

use contracts::reservations::{Origin, RevenueKind, Subject};
use domain::{AccountNumber, TaxKey, TaxKind};
use protocol::Timestamp;

use super::*;

fn day(text: &str) -> Date {
    text.parse().unwrap()
}

/// For June 2027, of which the 30th is open.
fn files(currency: &str, language: Language) -> Files {
    let (first_day, open_day) = (day("2026-01-01"), day("2027-06-30"));
    let books = BooksStatus { currency: currency.parse().unwrap(), first_day, open_day, is_test: false };
    let june = Nights { from: day("2027-06-01"), to: day("2027-06-30") };
    Files::new(Hotel::default(), books, june, BTreeMap::new(), language.into())
}

/// A night for 107.00, of which a portal has collected 7.00.
fn entry() -> JournalEntry {
    let seven = Some(Percent::from_basis_points(700));
    let postings = [
        (LedgerAccount::Portal("=1;Œ \"宿\"".to_owned()), None, 700),
        (LedgerAccount::Guests, None, 10_000),
        (LedgerAccount::Revenue(RevenueKind::Rooms), seven, -10_000),
        (LedgerAccount::Tax(TaxKey::new(TaxKind::Vat, "", "")), seven, -700),
    ];
    JournalEntry {
        date: day("2027-06-02"),
        origin: Origin::CashBook(1),
        subject: Subject::Charges,
        postings: postings.map(|(account, rate, amount)| JournalPosting { account, rate, amount }).into(),
    }
}

#[test]
fn german_has_all_messages() {
    let differences = MESSAGES.differences();
    assert!(
        !differences.iter().any(|one| one.starts_with("de ") || one.starts_with("only ")),
        "{differences:?}"
    );
    for (name, _) in accounts_of(&Hotel::default(), &[]) {
        assert_ne!(account_title(Locale::DEFAULT, &Hotel::default(), &name), name);
    }
}

#[test]
fn the_table_is_in_the_language_of_the_user_and_has_no_formula() {
    let mut german = files("EUR", Language::German);
    assert_eq!(german.name("journal", "csv"), "journal-2027-06-01-2027-06-29.csv");
    let text = String::from_utf8([german.csv_head(), german.csv_rows(&[entry()])].concat()).unwrap();
    assert!(text.starts_with("\u{feff}Datum;Buchungssatz;") && text.contains(";\"'=1;"), "{text}");
    assert!(text.contains(";Leistungen;;revenue:rooms;Erlöse Logis;8300;7;;;100,00;EUR\r\n"), "{text}");
    let text =
        String::from_utf8(files("KWD", Language::French).trial_balance(&[], &entry().postings)).unwrap();
    assert!(text.contains("\r\ntax:vat:7,VAT 7 %,1771,7,,0.000,-0.700,-0.700,KWD\r\n"), "{text}");
}

#[test]
fn beancount_has_valid_names() {
    for (name, expected) in [
        ("card_clearing", "Assets:Card-clearing"),
        ("tax:vat:8.1", "Liabilities:Tax:Vat:8-1"),
        ("revenue:extras:frühstück", "Income:Revenue:Extras:Frühstück"),
        ("revenue:extras:朝食🥐", "Income:Revenue:Extras:X--朝食U1F950"),
    ] {
        assert_eq!(beancount::account_name(name), expected);
    }
}

#[test]
fn a_batch_has_each_posting_against_the_payer_and_no_automatic_vat() {
    let (mut files, mut batch) = (files("EUR", Language::English), Batch::default());
    files.hotel.accounting.fiscal_year_month = 7;
    files.add_to_batch(&mut batch, &entry());
    let (name, bytes) = files.datev_file(batch, files.days, Timestamp(0));
    assert_eq!(name, "EXTF_Auberge_20270601_20270629.csv");
    let text: String = bytes.into_iter().map(char::from).collect();
    let lines: Vec<Vec<_>> = text.split_terminator("\r\n").map(|line| line.split(';').collect()).collect();
    assert_eq!(lines.iter().map(Vec::len).collect::<Vec<_>>(), [31, 125, 125, 125, 125]);
    assert_eq!(lines[0][10..16], ["1001", "1", "20260701", "4", "20270601", "20270629"]);
    assert_eq!((lines[1][113], lines[2][113]), ("Festschreibung", "0"));
    assert_eq!(lines[2][10], "\"1\"", "the number in the cash book");
    let rows = lines[2..].iter().map(|row| [0, 1, 6, 7, 8, 9].map(|column| row[column]).join(" "));
    assert_eq!(
        rows.map(|row| row.replace('"', "")).collect::<Vec<_>>(),
        ["7,00 S 1412 1410  0206", "100,00 H 8300 1410 40 0206", "7,00 H 1771 1410  0206"]
    );
    assert_eq!(lines[2][13], "\"Leistungen: =1 \u{8c}  ?  / Forderungen an Gäste\"");
}

#[test]
fn datev_does_not_take_three_decimals_or_letters_in_a_number() {
    let dinars = files("KWD", Language::English);
    assert_eq!(dinars.check_datev(), Err(Unfit::Currency(dinars.books.currency)));
    for (number, is_valid) in [("10000", true), ("100000", false), ("1000-A", false)] {
        let mut files = files("JPY", Language::English);
        let own = AccountNumber {
            account: "guests".into(),
            rate: None,
            number: number.into(),
            is_automatic: false,
        };
        files.hotel.accounting.account_numbers.push(own);
        assert_eq!(files.check_datev().is_ok(), is_valid, "{number}");
    }
}

#[test]
fn a_posting_text_has_no_comma_but_a_decimal_one() {
    let (mut files, mut batch, mut entry) = (files("EUR", Language::English), Batch::default(), entry());
    entry.postings[0].account = LedgerAccount::Portal("A,=1".to_owned());
    entry.postings[3].rate = Some(Percent::from_basis_points(190));
    files.add_to_batch(&mut batch, &entry);
    let (_, bytes) = files.datev_file(batch, files.days, Timestamp(0));
    let text = String::from_utf8_lossy(&bytes);
    assert!(text.contains(" 1,9 %") && text.contains("A =1"), "{text}");
}

#[test]
fn a_batch_needs_a_closed_day() {
    let books = files("EUR", Language::English).books;
    for (from, to) in [("2025-01-01", "2025-01-31"), ("2027-06-30", "2027-07-31")] {
        let period = Nights { from: day(from), to: day(to) };
        let files = Files::new(Hotel::default(), books, period, BTreeMap::new(), Locale::DEFAULT);
        assert_eq!(files.check_datev(), Err(Unfit::NoClosedDay), "{from}");
    }
}
