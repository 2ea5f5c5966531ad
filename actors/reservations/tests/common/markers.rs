//! The parts of the tests with markers that `payments` shares.

use std::collections::BTreeSet;

use group::Service;
use group::engine::{Engine, Entry, LogEntry, Stamp};
use group::testing::Bench;
use protocol::{Walk, codec};

/// Puts the marker into a text, or into the mailbox of an address.
fn mark(text: &mut String) {
    match text.len() {
        0 => panic!("the test leaves a personal text empty"),
        // The code of a country or a language.
        2 => {}
        _ => text.insert_str(text.find('@').unwrap_or(text.len()), "-Quaxley"),
    }
}

/// The value with the marker in each personal text.
pub fn marked<T: protocol::Personal>(mut value: T) -> T {
    value.walk(&mut Walk::Visit(&mut mark));
    value
}

/// Search words are in lower case.
pub fn has_marker(bytes: &[u8]) -> bool {
    bytes.windows(6).any(|window| window == b"uaxley")
}

/// The numbers of the trees in which a key or a value has the marker.
pub fn marked_trees<S: Service>(bench: &Bench<S>) -> BTreeSet<u8> {
    let rows = bench.rows();
    rows.iter().filter(|(key, value)| has_marker(key) || has_marker(value)).map(|(key, _)| key[0]).collect()
}

/// Redacts the stored replies.
pub fn vacuum<S: Service>(bench: &Bench<S>, service: S) {
    let engine = Engine::open(service, bench.memory(), Box::new(|_| {})).unwrap();
    let payload = codec::encode(&Entry::<()>::Vacuum { stamp: Stamp { now: bench.now(), entropy: 1 } });
    // One for each tree of stored replies.
    engine.apply(&[LogEntry { index: 1_000, payload: &payload, awaited: false }; 2], Vec::new()).unwrap();
}

/// The commands of a service in which a `String` can occur, from the golden schema.
pub fn commands_with_text(service: &str) -> Vec<String> {
    let golden = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/goldens/schema.json");
    let schema: serde_json::Value = serde_json::from_str(&std::fs::read_to_string(golden).unwrap()).unwrap();
    let has_text = |command: &str| {
        let (mut open, mut seen) = (vec![command.to_owned()], BTreeSet::new());
        while let Some(path) = open.pop() {
            if seen.insert(path.clone()) {
                let definition = schema["types"][&path].to_string();
                open.extend(definition.split(['"', ' ', ',', '<', '>', '(', ')']).map(str::to_owned));
            }
        }
        seen.contains("String")
    };
    let commands = schema["values"]["codec"][format!("commands of {service}")].as_str().unwrap();
    let variants = schema["types"][commands]["variants"].as_array().unwrap().iter();
    let commands = variants.map(|variant| variant.as_str().unwrap().split_once(": ").unwrap());
    commands.filter(|(_, path)| has_text(path)).map(|(name, _)| name.to_owned()).collect()
}
