//! Whatever the desk can do, the API can. The sources of both are compared by the requests of contracts that they name, and by the use
//! cases that they call. A use case counts with all requests of its module.

use std::collections::BTreeSet;
use std::path::PathBuf;

use regex::Regex;

use crate::conformance::turns::sources;

/// The features that only the desk has, each with the reason.
const ONLY_AT_DESK: &[(&str, &str)] = &[
    ("StartSession", "signs a browser in; a client gets its token from `/oauth/token`"),
    ("StartBrowserSession", "signs a browser in"),
    ("EndSession", "signs a browser out; a client has `revokeToken` and `endSession`"),
    ("JoinStaff", "the page of an invitation; the API has `registerUser` and `acceptInvitations`"),
    ("GetInvitation", "the page of an invitation"),
    ("RecordSecurityEntry", "is not sent: it is the content of an entry of the security log"),
    ("KeepReply", "keeps the answer to a form; the API sends it through `api_types::first_value`"),
    ("GetDeskHotel", "`getHotel`, with the features that the menus show"),
    ("GetDay", "the lists of a day in one query; the API has an operation for each"),
    ("GetChartChanges", "keeps an open chart current; a client reads `getTapeChart` and the events"),
    ("ListPricedPeriods", "sums up the `own_prices` of `getHotelCalendar`"),
    ("GetChartRows", "some rows of `getTapeChart`"),
    ("GetReservations", "`getReservation` for all rows of a page"),
    ("ListHotelFindings", "`listFindings`, for one hotel"),
    ("GetLastReceipt", "the latest `receipt_number` of `listPayments`"),
    ("GetHotelTime", "the time of `getTestClock`"),
    ("GetRehearsal", "previews a change of the server's bank, which is a setting of its operator"),
    ("stripe_account::of_page", "the key for the card form in a page; the API has `getPaymentSettings`"),
    ("accounts::hash", "the password of a colleague who joins; `registerUser` takes one too"),
    (
        "books::monthly_batches",
        "several DATEV batches in one download; the API has each, and the archive has all",
    ),
];

/// The code of each file below some paths, without comments and tests.
fn code(paths: impl IntoIterator<Item = PathBuf>) -> Vec<String> {
    let comment = Regex::new(r"(?m)^\s*//.*").unwrap();
    let files = paths.into_iter().flat_map(|path| if path.is_file() { vec![path] } else { sources(&path) });
    let read = |file| std::fs::read_to_string(file).unwrap();
    files
        .map(read)
        .map(|text| comment.replace_all(text.split("#[cfg(test)]").next().unwrap(), "").into())
        .collect()
}

/// The words in the first group of all matches.
fn words(pattern: &str, texts: &[String]) -> BTreeSet<String> {
    let pattern = Regex::new(pattern).unwrap();
    let groups =
        texts.iter().flat_map(|text| pattern.captures_iter(text)).map(|found| found.get(1).unwrap().as_str());
    groups
        .flat_map(|group| group.split(|letter: char| !letter.is_alphanumeric() && letter != '_'))
        .map(str::to_owned)
        .collect()
}

/// The requests and the use cases of some code.
fn uses(files: &[String]) -> BTreeSet<String> {
    let shared = test_support::workspace().join("actors/shared");
    // Imports, and paths through a module. Variants of enums with the same names are neither.
    let named = |files: &[String]| {
        &words(r"use contracts::([^;]*);", files) | &words(r"\b[a-z_]+::([A-Z]\w+)", files)
    };
    let requests = words(r"(?s)pub enum (?:Command|Query) \{(.*?)\}", &code([shared.join("contracts/src")]));
    assert!(requests.len() > 300, "only {} requests were found", requests.len());
    let mut found = &named(files) & &requests;
    for entry in std::fs::read_dir(shared.join("use-cases/src")).unwrap() {
        let path = entry.unwrap().path();
        let module = path.file_stem().unwrap().to_str().unwrap().to_owned();
        let mention = Regex::new(&format!(r"use_cases::(\{{[^;]*)?\b{module}\b")).unwrap();
        let users: Vec<_> = files.iter().filter(|text| mention.is_match(text)).cloned().collect();
        if users.is_empty() {
            continue;
        }
        let own = code([path]);
        let called =
            &words(r"use use_cases::([^;]*);", &users) | &words(&format!(r"\b{module}::(\w+)"), &users);
        let functions = &words(r"(?m)^pub async fn (\w+)", &own) & &called;
        found.extend(functions.iter().map(|function| format!("{module}::{function}")));
        found.extend(&named(&own) & &requests);
    }
    found.remove("");
    found
}

#[test]
fn whatever_the_desk_can_do_the_api_can() {
    let actors = test_support::workspace().join("actors");
    let desk = uses(&code(["ui/src/desk", "ui/src/parts"].map(|folder| actors.join(folder))));
    let services = std::fs::read_dir(&actors).unwrap().map(|entry| entry.unwrap().path());
    let rest =
        services.flat_map(|service| ["src/rest.rs", "src/rest", "api/src"].map(|part| service.join(part)));
    let only_at_desk = &desk - &uses(&code(rest));
    let excepted: BTreeSet<_> = ONLY_AT_DESK.iter().map(|(name, _)| (*name).to_owned()).collect();
    assert!(desk.len() > 100, "only {} requests and use cases of the desk were found", desk.len());
    let (missing, stale) = (&only_at_desk - &excepted, &excepted - &only_at_desk);
    assert!(missing.is_empty(), "add an operation, or an exception with its reason: {missing:?}");
    assert!(stale.is_empty(), "remove these exceptions: {stale:?}");
}
