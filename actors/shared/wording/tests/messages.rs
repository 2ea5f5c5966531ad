//! Each code has words in the languages of the pages that can show it, and each message is used.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use contracts::scope;
use language::{Language, Locale};
use wording::{messages, permission};

/// The prefixes of messages that replace or extend the message of a code.
const VARIANTS: [&str; 3] = ["guest-", "staff-", "hint-"];

/// The files with this extension in a folder and its subfolders, except tests.
fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let paths = paths.filter(|path| !path.ends_with("tests") && !path.ends_with("tests.rs"));
    let mut found = Vec::new();
    for path in paths {
        if path.is_dir() {
            found.extend(files(&path, extension));
        } else if path.extension().is_some_and(|end| end == extension) {
            found.push(path);
        }
    }
    found
}

/// The Rust code of the product, without comments and tests.
fn product() -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let mut code = String::new();
    for path in ["actors", "nodes", "src"].into_iter().flat_map(|folder| files(&root.join(folder), "rs")) {
        let source = std::fs::read_to_string(path).unwrap();
        let lines = source.split("#[cfg(test)]\nmod tests {").next().unwrap().lines().map(str::trim);
        code.extend(lines.filter(|line| !line.starts_with("//")));
    }
    code
}

/// The code and the further arguments of each `#[refusal(…)]` that has a code of its own.
fn declared(code: &str) -> impl Iterator<Item = (&str, &str)> {
    let attributes = code.split("#[refusal(").skip(1).map(|rest| rest.split(")]").next().unwrap());
    attributes.filter_map(|attribute| {
        let (before, rest) = attribute.split_once('"')?;
        rest.split_once('"').filter(|_| !before.contains("field =") && !before.ends_with('\\'))
    })
}

fn english(file: &str) -> String {
    std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("locales/en").join(file)).unwrap()
}

fn keys(source: &str) -> Vec<&str> {
    let entries = source.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_lowercase()));
    entries.filter_map(|line| Some(line.split_once(" =")?.0)).collect()
}

/// The name of the code that a message belongs to.
fn code_of(key: &str) -> &str {
    let bases = VARIANTS.iter().filter_map(|prefix| key.strip_prefix(prefix));
    bases.into_iter().find(|base| messages().messages().contains_key(*base)).unwrap_or(key)
}

#[test]
fn all_codes_have_a_message() {
    let code = product();
    let plain = code.split("Code::new(\"").skip(1).map(|rest| rest.split('"').next().unwrap());
    let mut names: BTreeSet<&str> = plain.chain(declared(&code).map(|(name, _)| name)).collect();
    assert!(names.len() > 200, "only {} codes were found", names.len());
    names.retain(|name| !messages().messages().contains_key(*name));
    assert!(names.is_empty(), "no message for {names:?}");
}

#[test]
fn refusals_give_the_variables_of_their_messages() {
    let code = product();
    // A variant that takes over an inner refusal adds its own variables to it.
    let attributes = code.split("#[refusal(").skip(1).map(|rest| rest.split(")]").next().unwrap());
    let outer = attributes
        .filter_map(|one| one.split_once(','))
        .filter(|(first, _)| !first.contains('"') && !first.starts_with("if "));
    let outer: String = outer.map(|(_, arguments)| arguments).collect();
    for (name, arguments) in declared(&code) {
        let arguments = format!("{arguments}{outer}");
        let given: Vec<&str> = arguments.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
        for (key, variables) in messages().messages().iter().filter(|(key, _)| code_of(key) == name) {
            assert!(
                variables.iter().all(|variable| given.contains(&variable.as_str())),
                "{key} needs {variables:?}"
            );
        }
    }
}

#[test]
fn the_languages_of_staff_have_all_messages_and_translations_have_the_same_variables() {
    let differences =
        messages().differences_in(|key| if key.starts_with("hint-") { &[] } else { &Language::STAFF });
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn all_languages_have_the_messages_for_guests() {
    let source = english("common.ftl") + &english("refusals.ftl");
    for language in Language::ALL {
        let mut lacking = keys(&source);
        lacking.retain(|key| !messages().has(language, key));
        assert!(lacking.is_empty(), "{} lacks {lacking:?}", language.code());
    }
}

#[test]
fn all_messages_are_used() {
    let code = product();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("locales/en");
    let source: String =
        files(&folder, "ftl").iter().map(|path| std::fs::read_to_string(path).unwrap()).collect();
    let mut unused = keys(&source);
    // The test of the scopes covers these.
    unused.retain(|key| !key.starts_with("permission-"));
    unused.retain(|key| {
        !code.contains(&format!("\"{}\"", code_of(key))) && !source.contains(&format!("{{ {key} }}"))
    });
    assert!(unused.is_empty(), "{}", unused.join("\n"));
}

#[test]
fn each_scope_has_words_of_its_own_and_those_of_guests_are_translated() {
    let all = |language: Language| scope::ALL.map(|scope| permission(language.into(), scope));
    assert_eq!(keys(&english("permissions.ftl")).len(), scope::ALL.len() + 1, "and one for unknown scopes");
    assert_eq!(permission(Locale::DEFAULT, "rooms:paint"), "An unknown permission");
    for language in Language::ALL {
        let (texts, unknown) = (all(language), permission(language.into(), "rooms:paint"));
        assert_eq!(BTreeSet::from_iter(&texts).len(), texts.len(), "{}", language.code());
        for ((scope, text), english) in scope::ALL.into_iter().zip(texts).zip(all(Language::English)) {
            assert!(text != unknown && !text.contains("permission-"), "{scope} in {}", language.code());
            let may_be_english = language == Language::English
                || (!Language::STAFF.contains(&language) && scope::is_of_staff(scope));
            assert!(text != english || may_be_english, "{scope} in {}", language.code());
        }
    }
}
