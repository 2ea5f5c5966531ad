//! The operator's texts: the Markdown files that `[site]` names, and their translations.

use std::path::{Path, PathBuf};

use language::Language;

use crate::settings::Site;

/// The longest text, in bytes.
const BYTES_MAX: u64 = 512 << 10;

/// The settings that are set, by name.
pub fn all(site: &Site) -> impl Iterator<Item = (&'static str, &str)> {
    let named = [("terms", &site.terms), ("privacy", &site.privacy), ("contact", &site.contact)];
    named.into_iter().filter_map(|(name, value)| Some((name, value.as_deref()?)))
}

/// Whether a setting names a page or a readable file.
///
/// # Errors
/// The reason, to follow the name of the setting.
pub fn check(value: &str) -> Result<(), String> {
    if is_address(value) {
        return Ok(());
    }
    if value.contains("://") {
        return Err("must be a file, or an address that begins with https://".to_owned());
    }
    read(Path::new(value)).map(drop)
}

/// Whether a value names a page of another site.
pub fn is_address(value: &str) -> bool {
    let plain = value.bytes().all(|byte| byte.is_ascii_graphic() && !b"\"<>".contains(&byte));
    plain && value.strip_prefix("https://").is_some_and(|rest| !rest.is_empty())
}

fn read(path: &Path) -> Result<String, String> {
    let failed = |error: std::io::Error| format!("cannot be read: {}: {error}", path.display());
    if std::fs::metadata(path).map_err(failed)?.len() > BYTES_MAX {
        return Err(format!("has more than {} KiB: {}", BYTES_MAX >> 10, path.display()));
    }
    edge::text_file::read(path).map_err(failed)
}

/// `terms.de.md` for `terms.md`.
fn translation(path: &Path, language: Language) -> PathBuf {
    let extension = path.extension().map(|extension| extension.to_string_lossy()).unwrap_or_default();
    path.with_extension(format!("{}.{extension}", language.code()))
}

/// A text that was written in the browser.
#[cfg(feature = "ui")]
fn written(text: &str) -> ui::OperatorText {
    if is_address(text) {
        return ui::OperatorText::Address(text.to_owned());
    }
    ui::OperatorText::Page {
        default: ui::Article::new(text),
        translations: std::collections::BTreeMap::new(),
    }
}

/// Reads the texts for the pages.
///
/// # Errors
/// When a file cannot be read.
#[cfg(feature = "ui")]
pub fn load(site: &Site) -> anyhow::Result<ui::OperatorTexts> {
    let load = |name: &str, value: &Option<String>| -> anyhow::Result<Option<ui::OperatorText>> {
        let Some(value) = value else { return Ok(site.written.get(name).map(|text| written(text))) };
        check(value).map_err(|why| anyhow::anyhow!("[site] `{name}` {why}"))?;
        if is_address(value) {
            return Ok(Some(ui::OperatorText::Address(value.clone())));
        }
        let path = Path::new(value);
        let article =
            |path: &Path| read(path).map(|text| ui::Article::new(&text)).map_err(anyhow::Error::msg);
        let files = Language::ALL.into_iter().map(|language| (language, translation(path, language)));
        let translations = files
            .filter(|(_, file)| file.exists())
            .map(|(language, file)| Ok((language.code().to_owned(), article(&file)?)))
            .collect::<anyhow::Result<_>>()?;
        Ok(Some(ui::OperatorText::Page { default: article(path)?, translations }))
    };
    Ok(ui::OperatorTexts {
        terms: load("terms", &site.terms)?,
        privacy: load("privacy", &site.privacy)?,
        contact: load("contact", &site.contact)?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_a_file_or_an_address() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("terms.md");
        std::fs::write(&file, "# Terms\n").unwrap();
        let value = file.to_string_lossy().into_owned();
        assert_eq!(check(&value), Ok(()));
        assert_eq!(check("https://inn.example/terms"), Ok(()));
        for bad in ["https://", "http://inn.example/terms", "https://inn.example/\"><script>", "missing.md"] {
            assert!(check(bad).is_err(), "{bad}");
        }
        assert_eq!(
            translation(Path::new("texts/terms.md"), Language::of_tag("de").unwrap()),
            Path::new("texts/terms.de.md")
        );
    }

    #[cfg(feature = "ui")]
    #[test]
    fn translations_are_found_beside_the_file() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("terms.md");
        std::fs::write(&file, "# Terms\n").unwrap();
        std::fs::write(folder.path().join("terms.de.md"), "# AGB\n").unwrap();
        let site = Site { terms: Some(file.to_string_lossy().into_owned()), ..Site::default() };
        let texts = load(&site).unwrap();
        let Some(ui::OperatorText::Page { translations, .. }) = texts.terms else { panic!("{texts:?}") };
        assert_eq!(translations.keys().collect::<Vec<_>>(), ["de"]);
        assert!(texts.privacy.is_none());
        let missing = Site { privacy: Some("missing.md".into()), ..Site::default() };
        assert!(load(&missing).unwrap_err().to_string().starts_with("[site] `privacy` cannot be read"));
    }
}
