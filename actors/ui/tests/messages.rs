//! The catalogues are complete, and all texts of the pages come from them.

use std::collections::{BTreeMap, BTreeSet};

use language::{Catalogue, Language};

use crate::files;

/// Messages whose names are put together: the rest is a name, such as that of an amenity.
const FAMILIES: [&str; 12] = [
    "desk-security-kind-",
    "desk-block-form-",
    "cell-",
    "settings-",
    "amenity-",
    "setup-step-",
    "sort-",
    "desk-condition-",
    "desk-method-",
    "desk-month-",
    "desk-problem-",
    "desk-undo-",
];

/// Names that are the same in all languages.
const NAMES: [&str; 3] = ["Auberge", "GeoNames", ", CC BY 4.0"];

/// The console for operators, which is in English.
const ENGLISH: &str = "operate/console";

fn catalogue() -> Catalogue {
    let read = |(path, source): (String, String)| {
        let language = Language::of_tag(path.split('/').next().unwrap());
        (language.unwrap_or_else(|| panic!("{path} is in no known language")), source)
    };
    Catalogue::new(files("locales", "ftl").into_iter().map(read))
}

fn templates() -> Vec<(String, String)> {
    let mut found = files("templates", "html");
    found.retain(|(name, _)| !name.starts_with(ENGLISH));
    found
}

/// A call of `t`, `text!` or `Desk::act` with a literal key.
struct Use {
    place: String,
    key: String,
    variables: BTreeSet<String>,
}

/// The arguments of a call that begins after its opening bracket.
fn arguments(code: &str) -> Vec<String> {
    let (mut depth, mut quoted, mut found) = (0, false, vec![String::new()]);
    for letter in code.chars() {
        match letter {
            '"' => quoted = !quoted,
            '(' | '[' | '{' if !quoted => depth += 1,
            ')' if !quoted && depth == 0 => break,
            ')' | ']' | '}' if !quoted => depth -= 1,
            ',' if !quoted && depth == 0 => {
                found.push(String::new());
                continue;
            }
            _ => {}
        }
        found.last_mut().unwrap().push(letter);
    }
    found.iter().map(|argument| argument.trim().to_owned()).filter(|argument| !argument.is_empty()).collect()
}

fn uses() -> Vec<Use> {
    let mut found = Vec::new();
    let mut read = |place: &str, code: &str, call: &str, key_at: usize| {
        for (start, _) in code.match_indices(call) {
            let is_longer_name = code[..start].ends_with(|c: char| c.is_alphanumeric() || c == '_');
            let arguments = arguments(&code[start + call.len()..]);
            let key = arguments.get(key_at).and_then(|key| key.strip_prefix('"')?.strip_suffix('"'));
            let Some(key) = key.filter(|key| !is_longer_name && !key.contains('~')) else { continue };
            let name = |argument: &String| argument.split('=').next().unwrap().trim().to_owned();
            let variables =
                arguments[key_at + 1..].iter().filter(|one| one.contains('=')).map(name).collect();
            found.push(Use { place: place.to_owned(), key: key.to_owned(), variables });
        }
    };
    for (name, code) in files("src", "rs") {
        read(&name, &code, "text!(", 1);
        read(&name, &code, "desk.act(", 2);
    }
    for (name, code) in templates() {
        read(&name, &code, "t(", 0);
    }
    assert!(found.len() > 300, "only {} uses were found", found.len());
    found
}

#[test]
fn all_languages_have_the_same_messages_with_the_same_variables() {
    let of_housekeepers = Catalogue::new(
        files("locales/en", "ftl")
            .into_iter()
            .filter(|(path, _)| path == "housekeeping.ftl")
            .map(|(_, source)| (Language::English, source)),
    );
    assert!(of_housekeepers.messages().contains_key("desk-menu"));
    let is_for_staff = |key: &str| {
        ["desk-", "setup-", "settings-", "cell-"].iter().any(|family| key.starts_with(family))
            && !of_housekeepers.messages().contains_key(key)
    };
    let differences =
        catalogue().differences_in(|key| if is_for_staff(key) { &Language::STAFF } else { &Language::ALL });
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn the_pages_use_existing_messages_with_their_variables() {
    let catalogue = catalogue();
    let mut wrong = Vec::new();
    for Use { place, key, variables } in uses() {
        let of_wording = wording::messages().messages().get(&key).filter(|_| place.ends_with(".rs"));
        match catalogue.messages().get(&key).or(of_wording) {
            None => wrong.push(format!("{place}: there is no message {key}")),
            Some(expected) if *expected != variables => {
                wrong.push(format!("{place}: {key} needs {expected:?}, and gets {variables:?}"));
            }
            Some(_) => {}
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn all_messages_are_used() {
    let mut sources: Vec<(String, String)> = files("src", "rs");
    sources.extend(templates());
    let code: String = sources.into_iter().map(|(_, source)| source).collect();
    let english: String = files("locales/en", "ftl").into_iter().map(|(_, source)| source).collect();
    let quoted: BTreeSet<&str> = code.split('"').collect();
    let referenced: BTreeSet<&str> =
        english.split("{ ").skip(1).filter_map(|rest| Some(rest.split_once(" }")?.0)).collect();
    let is_used = |key: &str| {
        quoted.contains(key)
            || referenced.contains(key)
            || FAMILIES.iter().any(|family| key.starts_with(family))
    };
    let catalogue = catalogue();
    let unused: Vec<_> = catalogue.messages().keys().filter(|key| !is_used(key)).cloned().collect();
    assert!(unused.is_empty(), "{}", unused.join("\n"));
}

#[test]
fn templates_contain_no_text_of_their_own() {
    let mut texts: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (name, source) in templates() {
        let mut add = |text: &str| {
            let rest = NAMES.iter().fold(text.to_owned(), |text, name| text.replace(name, ""));
            if rest.chars().any(char::is_alphabetic) {
                texts.entry(name.clone()).or_default().push(rest.trim().to_owned());
            }
        };
        // Attributes that are put together outside their tags.
        let source = without(&source, "{% set common %}", "{% endset %}");
        let source = without(&source, "{% block action %}", "{% endblock %}");
        let html = without(&without(&without(&source, "{#", "#}"), "{%", "%}"), "{{", "}}");
        for attribute in ["aria-label=\"", "alt=\"", "placeholder=\"", "title=\""] {
            html.split(attribute).skip(1).for_each(|rest| add(rest.split('"').next().unwrap()));
        }
        without(&html, "<", ">").lines().for_each(&mut add);
    }
    assert!(texts.is_empty(), "{texts:#?}");
}

/// The text without everything between the marks.
fn without(text: &str, start: &str, end: &str) -> String {
    let mut parts = text.split(start);
    let mut rest = parts.next().unwrap().to_owned();
    for part in parts {
        rest.push_str(part.split_once(end).map_or("", |(_, after)| after));
    }
    rest
}
