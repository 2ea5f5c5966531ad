//! The table of countries, its rules for cash and invoices, and its page in the documentation.

use domain::Hotel;
use domain::country::{COUNTRIES, Certification, Country, Fact};
use domain::input::ImportLine;
use input::{Faults, Record};
use serde_json::{Value, json};

const PAGE: &str = "../../../docs/reference/countries.md";
const MARK: &str = "<!-- The rest is generated from actors/shared/domain/src/country/table.rs. -->\n";

#[test]
fn each_suggestion_is_valid() {
    for country in COUNTRIES {
        let usual = gazetteer::country(country.code).unwrap().currency;
        assert!(["", usual].contains(&country.currency), "{}", country.code);
        let mut hotel = Hotel { city: "Town".into(), taxes: country.usual_taxes("en"), ..Hotel::default() };
        let mut faults = Faults::default();
        hotel.check(&mut faults);
        assert!(faults == input::Faults::default(), "{}: {faults:?}", country.code);
    }
}

#[test]
fn a_hotel_and_its_taxes_have_a_language_of_the_country() {
    let of = |code| Country::of_code(code).unwrap();
    assert_eq!(["PT", "CH", "PL"].map(|code| of(code).language("fr")), ["pt-PT", "fr", "fr"]);
    let name = |language| of("CH").usual_taxes(language).remove(0).name;
    assert_eq!(["de", "fr", "it"].map(name), ["MWST", "TVA", "IVA"]);
}

fn import(country: &str, more: Value, stored: Option<&Hotel>) -> Result<Hotel, &'static str> {
    let mut line = json!({"reference": "inn", "name": "Inn", "city": "Town", "country": country, "latitude": 40, "longitude": 0,
        "time_zone": "UTC", "currency": "EUR", "room_types": [{"name": "Double", "sleeps": 2, "rooms": 1, "rate_plans": []}]});
    line.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    ImportLine::read(line).unwrap().applied_to(stored).map_err(|faults| faults[0].code.name)
}

#[test]
fn cash_and_invoices_need_an_acknowledgement_where_the_law_asks_for_a_certified_system() {
    let off = import("PT", json!({}), None).unwrap();
    let on = import("PT", json!({"acknowledged_uncertified": ["cash", "invoices"]}), None).unwrap();
    let older_than_the_rule = Hotel { acknowledged_uncertified: Vec::new(), ..on.clone() };
    for (country, more, stored, expected) in [
        ("PT", json!({}), None, Ok((false, false))),
        ("DE", json!({}), None, Ok((false, true))),
        ("ES", json!({}), None, Ok((true, false))),
        ("GB", json!({}), None, Ok((true, true))),
        ("PT", json!({"cash_payments": "on"}), None, Err("uncertified-cash")),
        ("PT", json!({"invoicing": {"disabled": false}}), Some(&off), Err("uncertified-invoices")),
        ("PT", json!({"invoicing": {"prefix": "F-"}}), Some(&off), Ok((false, false))),
        (
            "PT",
            json!({"cash_payments": "on", "acknowledged_uncertified": ["cash"]}),
            Some(&off),
            Ok((true, false)),
        ),
        ("PT", json!({}), Some(&on), Ok((true, true))),
        ("PT", json!({"acknowledged_uncertified": []}), Some(&on), Ok((false, false))),
        ("IT", json!({}), Some(&on), Ok((false, false))),
        ("PT", json!({}), Some(&older_than_the_rule), Ok((true, true))),
    ] {
        let found =
            import(country, more.clone(), stored).map(|new| (new.takes_cash(), !new.invoicing.disabled));
        assert_eq!(found, expected, "{country} {more}");
    }
}

fn row<T: Copy>(subject: &str, fact: Fact<T>, words: impl Fn(T) -> String) -> String {
    let source = fact.source.map(|source| format!("[read on {}]({})", source.read_on, source.url));
    format!("| {subject} | {} | {} |\n", words(fact.value), source.as_deref().unwrap_or("unverified"))
}

fn taxes(country: &Country) -> String {
    let words = |tax: domain::TaxRule| match tax.rate.to_f64() {
        0.0 => format!("{} added, at the rate that you enter", tax.name),
        rate if !tax.is_for_nights() => format!("{rate} % on other charges"),
        rate => format!("{} {rate} % {}", tax.name, if tax.included { "included" } else { "added" }),
    };
    country.usual_taxes("en").into_iter().map(words).collect::<Vec<_>>().join("; ")
}

fn section(name: &str, country: &Country) -> String {
    let amount = |minor: Option<i64>| {
        minor.map_or("none known".to_owned(), |minor| {
            format!("{} {}.{:02}", country.currency, minor / 100, minor % 100)
        })
    };
    let switch = |rule| match rule {
        Certification::Required(rule) => format!("**off: needs another system** ({rule})"),
        _ => "on: no certification is known to be required".to_owned(),
    };
    let mut rows = vec![
        row("Language", country.languages, |tags| tags.join(", ")),
        row("Taxes", country.taxes, |_| taxes(country)),
        row("Cash", country.cash, switch),
        row("Cash rounding", country.cash_step, amount),
        row("Invoices", country.invoices, switch),
        row("Limit of invoices without an address", country.simplified_invoice_max, amount),
        row("For the accountant", country.has_datev, |has| {
            format!("{}CSV, beancount", if has { "DATEV, " } else { "" })
        }),
    ];
    rows.extend(country.guest_report.map(|fact| {
        row("Reporting guests", fact, |report| format!("**needs another system** ({})", report.portal))
    }));
    rows.extend(country.remarks.iter().map(|remark| row("Note", *remark, str::to_owned)));
    format!("\n## {name}\n\n| Subject | In Auberge | Source |\n|---|---|---|\n{}", rows.concat())
}

#[test]
fn the_documentation_has_the_table() {
    let kept = std::fs::read_to_string(PAGE).unwrap();
    let mut page = format!("{}{MARK}", kept.split_once(MARK).unwrap().0);
    let mut others = "\n## Other countries\n\nTheir rules were not examined, so cash and invoices start on, even where the law requires a \
        certified system.\n\n| Country | Suggested taxes | Source |\n|---|---|---|\n"
        .to_owned();
    let mut named: Vec<_> =
        COUNTRIES.iter().map(|one| (gazetteer::country(one.code).unwrap().name, one)).collect();
    named.sort_by_key(|(name, _)| *name);
    for (name, country) in named {
        match country.cash.value {
            Certification::NotExamined => others += &row(name, country.taxes, |_| taxes(country)),
            _ => page += &section(name, country),
        }
    }
    page += &others;
    if std::env::var_os("REWRITE_GOLDENS").is_some() {
        std::fs::write(PAGE, page).unwrap();
    } else {
        assert_eq!(kept, page, "REWRITE_GOLDENS=1 writes it anew");
    }
}

#[test]
fn a_placeholder_is_no_tax_number() {
    let is_accepted = |number: &str| {
        let mut faults = input::Faults::default();
        <domain::input::VatId as input::Input<String>>::read(&number.into(), &mut faults);
        faults == input::Faults::default()
    };
    assert_eq!(["à venir", "FR12", "123", "in 2027"].map(is_accepted), [false; 4]);
    for number in
        ["CHE-123.456.789 MWST", "RSSMRA80A01H501U", "IE8Z49289F", "27/123/45678", "SM24165", "RO19"]
    {
        assert!(is_accepted(number), "{number}");
    }
}
