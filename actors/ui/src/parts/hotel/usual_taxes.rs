//! The taxes that hotels of a country usually charge, as of December 2026. They are only suggestions. Tourist taxes are set by towns, and
//! the rate of meals often depends on how they are sold, so neither is here.

use domain::{Percent, PricePart, TaxBase, TaxKind, TaxRule};

/// The countries whose prices include VAT: its name, its rate for lodging, and its standard rate, in hundredths of a percent.
const VATS: [(&str, &str, u16, u16); 35] = [
    ("AT", "USt.", 1_000, 2_000),
    ("AU", "GST", 1_000, 1_000),
    ("BE", "TVA", 1_200, 2_100),
    ("BG", "ДДС", 900, 2_000),
    ("CH", "MWST", 380, 810),
    ("CY", "ΦΠΑ", 900, 1_900),
    ("CZ", "DPH", 1_200, 2_100),
    ("DE", "USt.", 700, 1_900),
    ("DK", "Moms", 2_500, 2_500),
    ("EE", "Käibemaks", 1_300, 2_400),
    ("ES", "IVA", 1_000, 2_100),
    ("FI", "ALV", 1_350, 2_550),
    ("FR", "TVA", 1_000, 2_000),
    ("GB", "VAT", 2_000, 2_000),
    ("GR", "ΦΠΑ", 1_300, 2_400),
    ("HR", "PDV", 1_300, 2_500),
    ("HU", "ÁFA", 500, 2_700),
    ("IE", "VAT", 1_350, 2_300),
    ("IS", "VSK", 1_100, 2_400),
    ("IT", "IVA", 1_000, 2_200),
    ("JP", "消費税", 1_000, 1_000),
    ("LI", "MWST", 380, 810),
    ("LT", "PVM", 1_200, 2_100),
    ("LU", "TVA", 300, 1_700),
    ("LV", "PVN", 1_200, 2_100),
    ("MT", "VAT", 700, 1_800),
    ("NL", "Btw", 2_100, 2_100),
    ("NO", "MVA", 1_200, 2_500),
    ("NZ", "GST", 1_500, 1_500),
    ("PL", "VAT", 800, 2_300),
    ("PT", "IVA", 600, 2_300),
    ("RO", "TVA", 1_100, 2_100),
    ("SE", "Moms", 1_200, 2_500),
    ("SI", "DDV", 950, 2_200),
    ("SK", "DPH", 500, 2_300),
];

/// Names by country and language, in countries with several languages.
const OTHER_NAMES: [(&str, &str, &str); 4] =
    [("BE", "de", "MwSt."), ("BE", "nl", "Btw"), ("CH", "fr", "TVA"), ("CH", "it", "IVA")];

/// `None` for an unknown country. A rate of 0 is one that the hotel has to enter. `language` is an ISO 639-1 code.
pub(super) fn of_country(country: &str, language: &str) -> Option<Vec<TaxRule>> {
    let added = |name: &str, points| TaxRule::new(name, Percent::from_basis_points(points), false);
    match country {
        // Provinces add a tax of their own, or have a harmonised rate.
        "CA" => Some(vec![added(if language == "fr" { "TPS" } else { "GST" }, 500)]),
        "SG" => Some(vec![
            added("Service charge", 1_000).of_kind(TaxKind::ServiceCharge),
            TaxRule { base: TaxBase::Compound, ..added("GST", 900) },
        ]),
        // States, counties and cities set the rate.
        "US" => Some(vec![added("Occupancy tax", 0).of_kind(TaxKind::Sales)]),
        _ => {
            let (_, name, lodging, standard) = VATS.into_iter().find(|vat| vat.0 == country)?;
            let other_name = OTHER_NAMES.into_iter().find(|other| other.0 == country && other.1 == language);
            let name = other_name.map_or(name, |other| other.2);
            let vat = |points| TaxRule::new(name, Percent::from_basis_points(points), true);
            let other = TaxRule { applies_to: PricePart::Other, ..vat(standard) };
            Some(std::iter::once(vat(lodging)).chain((standard != lodging).then_some(other)).collect())
        }
    }
}

#[cfg(test)]
mod tests {
    use domain::Hotel;
    use input::{Faults, Record};

    use super::*;

    #[test]
    fn each_suggestion_is_valid() {
        for country in VATS.into_iter().map(|vat| vat.0).chain(["CA", "SG", "US"]) {
            assert!(gazetteer::country(country).is_some(), "{country}");
            let taxes = of_country(country, "en").unwrap();
            let mut hotel = Hotel { city: "Town".into(), taxes, ..Hotel::default() };
            let mut faults = Faults::default();
            hotel.check(&mut faults);
            assert!(faults.is_empty(), "{country}: {faults:?}");
        }
    }

    #[test]
    fn the_name_is_in_the_language_of_the_hotel() {
        let name = |language| of_country("CH", language).unwrap().remove(0).name;
        assert_eq!(["de", "fr", "it"].map(name), ["MWST", "TVA", "IVA"]);
    }
}
