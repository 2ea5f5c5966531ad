//! Names of cities in languages other than English, for display: those written by hand for the cities that travellers visit most,
//! then those of CLDR. Both files have the language, the GeoNames id and the name.

use std::collections::BTreeMap;
use std::sync::LazyLock;

static NAMES: LazyLock<BTreeMap<(&'static str, u64), &'static str>> = LazyLock::new(|| {
    let mut names = BTreeMap::new();
    let by_hand = include_str!("../data/names-by-hand.tsv").lines();
    for line in by_hand.chain(include_str!("../data/languages.tsv").lines()) {
        let mut fields = line.split('\t');
        let language = fields.next();
        let id = fields.next();
        let name = fields.next();
        if let (Some(language), Some(Ok(id)), Some(name)) = (language, id.map(str::parse), name) {
            // The first name is the usual one.
            names.entry((language, id)).or_insert(name);
        }
    }
    names
});

/// The name of a city in a language (ISO 639-1), by its GeoNames id. `None` if it is that of GeoNames or not known.
pub fn local_name(language: &'static str, id: u64) -> Option<&'static str> {
    NAMES.get(&(language, id)).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cities_have_names_in_other_languages() {
        for (language, name) in [("de", "München"), ("es", "Múnich"), ("ja", "ミュンヘン")] {
            assert_eq!(local_name(language, 2_867_714), Some(name));
        }
        assert_eq!(local_name("en", 1), None);
    }
}
