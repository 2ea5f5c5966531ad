//! The supported languages, and which of them a browser requests.

/// A supported language.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Language {
    English,
    German,
    French,
    Spanish,
    Italian,
    Dutch,
    EuropeanPortuguese,
    BrazilianPortuguese,
    Japanese,
    Arabic,
}

impl Language {
    /// All languages. The first one is the default.
    pub const ALL: [Self; 10] = [
        Self::English,
        Self::German,
        Self::French,
        Self::Spanish,
        Self::Italian,
        Self::Dutch,
        Self::EuropeanPortuguese,
        Self::BrazilianPortuguese,
        Self::Japanese,
        Self::Arabic,
    ];

    /// The languages of the pages and files for staff.
    pub const STAFF: [Self; 6] =
        [Self::English, Self::German, Self::French, Self::Spanish, Self::Italian, Self::EuropeanPortuguese];

    /// The shortest tag (BCP 47): `de`, `pt-PT`. As in Unicode CLDR, `pt` alone is Brazilian.
    pub const fn code(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::German => "de",
            Self::French => "fr",
            Self::Spanish => "es",
            Self::Italian => "it",
            Self::Dutch => "nl",
            Self::EuropeanPortuguese => "pt-PT",
            Self::BrazilianPortuguese => "pt",
            Self::Japanese => "ja",
            Self::Arabic => "ar",
        }
    }

    /// The code of ISO 639-1, which the variants of a language share: `pt`.
    pub fn base_code(self) -> &'static str {
        &self.code()[..2]
    }

    /// One of each [base code](Self::base_code): the languages into which users translate their own texts.
    pub fn bases() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|language| language.code() == language.base_code())
    }

    /// [`Self::name`] without the variant.
    pub fn base_name(self) -> &'static str {
        self.name().split(" (").next().unwrap_or_default()
    }

    /// The language of a tag (BCP 47): German for `de` and `de-AT`. Portuguese is European in every region but Brazil.
    pub fn of_tag(tag: &str) -> Option<Self> {
        let mut parts = tag.split(['-', '_']);
        let code = parts.next()?;
        let language = Self::ALL.into_iter().find(|language| language.code().eq_ignore_ascii_case(code))?;
        let region = parts.find(|part| part.len() == 2);
        let is_european = language == Self::BrazilianPortuguese
            && region.is_some_and(|region| !region.eq_ignore_ascii_case("br"));
        Some(if is_european { Self::EuropeanPortuguese } else { language })
    }

    /// The name of the language in itself, for menus.
    pub const fn name(self) -> &'static str {
        match self {
            Self::English => "English",
            Self::German => "Deutsch",
            Self::French => "Français",
            Self::Spanish => "Español",
            Self::Italian => "Italiano",
            Self::Dutch => "Nederlands",
            Self::EuropeanPortuguese => "Português (PT)",
            Self::BrazilianPortuguese => "Português (BR)",
            Self::Japanese => "日本語",
            Self::Arabic => "العربية",
        }
    }

    /// The name of the language in English, for staff.
    pub const fn english_name(self) -> &'static str {
        match self {
            Self::English => "English",
            Self::German => "German",
            Self::French => "French",
            Self::Spanish => "Spanish",
            Self::Italian => "Italian",
            Self::Dutch => "Dutch",
            Self::EuropeanPortuguese => "Portuguese (PT)",
            Self::BrazilianPortuguese => "Portuguese (BR)",
            Self::Japanese => "Japanese",
            Self::Arabic => "Arabic",
        }
    }

    /// The writing direction, as in HTML: `ltr` or `rtl`.
    pub const fn direction(self) -> &'static str {
        match self {
            Self::Arabic => "rtl",
            _ => "ltr",
        }
    }
}

impl Language {
    /// The separator between the parts of an address or of a short list.
    pub const fn separator(self) -> &'static str {
        match self {
            Self::Arabic => "، ",
            Self::Japanese => "、",
            _ => ", ",
        }
    }

    /// Joins whole sentences. Japanese has no spaces between them.
    pub fn join_sentences(self, sentences: &[String]) -> String {
        sentences.join(if self == Self::Japanese { "" } else { " " })
    }

    /// Joins the parts of an address or of a short list. In a language written from right to left, each part is isolated from the
    /// others, so that it keeps its own direction.
    pub fn join<'a>(self, parts: impl IntoIterator<Item = &'a str>) -> String {
        let isolated = |part: &str| match self.direction() {
            "rtl" => format!("\u{2068}{part}\u{2069}"),
            _ => part.to_owned(),
        };
        parts.into_iter().map(isolated).collect::<Vec<_>>().join(self.separator())
    }
}

/// A language, and whether the conventions of the United States apply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Locale {
    pub language: Language,
    pub american: bool,
}

impl From<Language> for Locale {
    fn from(language: Language) -> Self {
        Self { language, american: false }
    }
}

impl Locale {
    /// British English.
    pub const DEFAULT: Self = Self { language: Language::English, american: false };

    /// The best match for an `Accept-Language` header (RFC 9110 §12.5.4): the supported language with the greatest weight,
    /// and the first one of equal weight.
    pub fn accepted(header: &str) -> Self {
        let mut best = (0, Self::DEFAULT);
        for item in header.split(',').take(32) {
            let mut parts = item.split(';').map(str::trim);
            let Some(locale) = parts.next().and_then(Self::of_tag) else { continue };
            let weight = parts.find_map(|part| part.strip_prefix("q=")).map_or(1000, thousandths);
            if weight > best.0 {
                best = (weight, locale);
            }
        }
        best.1
    }

    /// For pages that are not in all languages: this locale if it has one of them, else another variant of its language, else British
    /// English.
    pub fn among(self, languages: &[Language]) -> Self {
        if languages.contains(&self.language) {
            return self;
        }
        let variant = languages.iter().find(|other| other.base_code() == self.language.base_code());
        variant.map_or(Self::DEFAULT, |language| Self::from(*language))
    }

    /// The locale of a tag (BCP 47): American English for `en-US`. `None` if the language is not supported.
    pub fn of_tag(tag: &str) -> Option<Self> {
        let language = Language::of_tag(tag)?;
        let american = language == Language::English
            && tag.split('-').skip(1).any(|part| part.eq_ignore_ascii_case("us"));
        Some(Self { language, american })
    }

    /// The tag of the locale (BCP 47): `en`, `en-US`, `ja`.
    pub const fn tag(self) -> &'static str {
        if self.american { "en-US" } else { self.language.code() }
    }

    /// Every locale.
    pub fn all() -> impl Iterator<Item = Self> {
        Language::ALL.into_iter().map(Self::from).chain([Self { american: true, ..Self::DEFAULT }])
    }

    /// The position in [`Self::all`].
    pub fn index(self) -> usize {
        if self.american { Language::ALL.len() } else { self.language as usize }
    }

    /// The tags of these locales (BCP 47). Numbers in Arabic have the digits of forms, telephone numbers and card numbers.
    pub(crate) const TAGS: [&str; Language::ALL.len() + 1] =
        ["en-GB", "de", "fr", "es", "it", "nl", "pt-PT", "pt", "ja", "ar-u-nu-latn", "en-US"];
}

/// Parses `0.85` as 850. Invalid weights are 0.
fn thousandths(weight: &str) -> u16 {
    weight
        .parse::<f32>()
        .ok()
        .filter(|weight| (0.0..=1.0).contains(weight))
        .map_or(0, |weight| (weight * 1000.0) as u16)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_supported_language_with_the_greatest_weight_is_selected() {
        let table = [
            ("", Language::English, false),
            ("de-CH, de;q=0.9, en;q=0.8", Language::German, false),
            ("sv, fr;q=0.5, de;q=0.6", Language::German, false),
            ("en-US,en;q=0.9", Language::English, true),
            ("pt-PT,pt;q=0.9", Language::EuropeanPortuguese, false),
            ("pt-AO", Language::EuropeanPortuguese, false),
            ("pt-br", Language::BrazilianPortuguese, false),
            ("pt", Language::BrazilianPortuguese, false),
            ("nl-BE", Language::Dutch, false),
            ("en-GB", Language::English, false),
            ("xx;q=1, ja;q=0.1", Language::Japanese, false),
            ("pt-PT;q=nonsense, ar-EG;q=0.3", Language::Arabic, false),
            ("*;q=0.5", Language::English, false),
            (";;;,,,q=1", Language::English, false),
        ];
        for (header, language, american) in table {
            assert_eq!(Locale::accepted(header), Locale { language, american }, "{header}");
        }
    }

    #[test]
    fn staff_get_the_nearest_of_their_languages() {
        let shown = |tag| Locale::accepted(tag).among(&Language::STAFF).tag();
        assert_eq!(["it-CH", "pt-BR", "en-US", "ja"].map(shown), ["it", "pt-PT", "en-US", "en"]);
    }

    #[test]
    fn parts_are_joined_as_in_each_language() {
        assert_eq!(Language::German.join(["Paris", "Frankreich"]), "Paris, Frankreich");
        assert_eq!(Language::Japanese.join(["パリ", "フランス"]), "パリ、フランス");
        let arabic = Language::Arabic.join(["14 rue du Passage", "باريس"]);
        assert_eq!(arabic, "\u{2068}14 rue du Passage\u{2069}، \u{2068}باريس\u{2069}");
    }

    #[test]
    fn each_locale_has_its_tag() {
        for language in Language::ALL {
            let tag = Locale::TAGS[Locale::from(language).index()];
            assert_eq!(Language::of_tag(tag), Some(language), "{tag}");
        }
        assert_eq!(Locale::TAGS[Locale::accepted("en-US").index()], "en-US");
    }
}
