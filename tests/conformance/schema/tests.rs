//! Shows that the guard finds each kind of change: in a small service, and in doctored copies of the real schema.

use std::collections::BTreeSet;

use super::compare::{ENTRY, breaking_changes, stale_numbers};
use super::model::{Format, KERNEL, Member, Migration, Schema, Shape, Type};
use super::roots::{self, Formats};
use super::source::Source;
use crate::conformance::{goldens, shards};

/// A released service. The tests edit this text.
const INN: &str = r#"
    mod contract {
        #[derive(Deserialize)] pub struct HotelId(u128);
        #[derive(Deserialize)] pub struct RoomId(u128);
        #[derive(Deserialize)] #[serde(try_from = "[u8; 3]")] pub struct Currency([u8; 3]);
        #[derive(Deserialize)] pub struct Book { hotel: HotelId, arrival: i32, departure: i32, party: (u8, u8) }
        #[derive(Deserialize)] pub struct List { after: Option<Position> }
        #[derive(Deserialize)] pub struct Position { room: RoomId }
        #[derive(Deserialize)] pub enum Refusal { Full, Closed { until: i32 }, Several(Vec<Self>) }
        contract! {
            pub struct Inn = "inn";
            refusal Refusal;
            pub enum Command { Book }
            pub enum Reply { Booked(RoomId) }
            pub enum Query { List }
            pub enum Answer { Rooms(Vec<RoomId>) }
        }
    }
    mod state {
        use crate::contract::*;
        pub struct Key { hotel: HotelId }
        #[derive(Deserialize)] pub struct Guest { name: String, fax: String, home: Address }
        #[derive(Deserialize)] pub struct Address { street: String, city: String }
        #[derive(Deserialize)] pub struct Floor { level: u8 }
        trees!(
            const GUESTS: Tree<u64, Guest> = Tree::new(32, "guests");
            const SHOPS: Tree<Key, Address> = Tree::new(33, "shops").finished();
            const FLOORS: Index<u64, Floor> = Index::new(34, "floors", &GUESTS.entries(floors)).version(2);
        );
    }
    mod wire {
        #[derive(Deserialize)] struct Ping<T = u32> { round: T, load: Load }
        #[derive(Deserialize)] struct Load { percent: u8 }
    }
    mod file {
        #[derive(Deserialize)] struct Manifest { groups: u32, note: Option<String> }
    }
    const OFFER: Packed<(u64, bool)> = Packed::named("offer");
    #[derive(Deserialize)] enum Timer { Expire(u64) }
    impl Service for Inn {
        type Contract = contract::Inn;
        type Effect = ();
        type Timer = Timer;
        const TREES: &[&[Declaration]] = &[state::TREES];
        const MIGRATIONS: &[Migration] = &[Migration::new("first", &state::SHOPS.rewrite(repair)), /* next */];
    }
    /* more */
"#;

const FORMATS: &str = r#"
    formats = { "inn::wire" = ["codec"], "inn::file" = ["json"] }
    exempt = { "inn::contract::Currency" = "Not in use yet." }
"#;

/// Texts to replace, each with its replacement.
type Edits<'a> = &'a [(&'a str, &'a str)];

const LOSES_FAX: (&str, &str) = ("name: String, fax: String, home: Address", "name: String, home: Address");
const MIGRATES_GUESTS: (&str, &str) = ("/* next */", r#"Migration::new("no fax", &OLD.rewrite(step)),"#);
const OLD_GUESTS: (&str, &str) = (
    "/* more */",
    r#"#[derive(Deserialize)] struct OldGuest { name: String, fax: String, home: OldAddress }
       #[derive(Deserialize)] struct OldAddress { street: String, city: String }
       const OLD: Tree<u64, OldGuest> = Tree::new(32, "guests");"#,
);
const SHOPS: &str = r#"const SHOPS: Tree<Key, Address> = Tree::new(33, "shops").finished();"#;

fn inn(edits: Edits<'_>) -> Result<Schema, Vec<String>> {
    let text = edits.iter().fold(INN.to_owned(), |text, (from, to)| {
        assert!(text.contains(from), "{from}");
        text.replace(from, to)
    });
    let formats: Formats = toml::from_str(FORMATS).unwrap();
    // Through its text, as the schema of a release is.
    roots::schema(&Source::of_text("inn", &text), &formats).map(|schema| Schema::parse(&schema.text()))
}

/// The golden, which is much quicker to read than the source.
fn current() -> Schema {
    Schema::parse(&super::read(&goldens().join("schema.json")))
}

fn changes(old: &Schema, new: &Schema) -> Vec<String> {
    breaking_changes(old, new, &Formats::default())
}

#[test]
fn a_glob_exports_no_private_import() {
    let text = "mod search { pub struct Night; }
        mod contract {
            mod calendar { use crate::search::Night; }
            mod stay { pub struct Night; }
            pub use calendar::*;
            pub use stay::*;
        }";
    let path: syn::Path = syn::parse_str("contract::Night").unwrap();
    let resolved = Source::of_text("inn", text).resolve("inn", &path);
    assert_eq!(resolved.as_deref(), Some("inn::contract::stay::Night"));
}

#[test]
fn appending_renaming_and_migrating_are_allowed() {
    let table: &[Edits<'_>] = &[
        &[],
        &[("party: (u8, u8)", "party: (u8, u8), note: String, price: Option<Currency>, why: Refusal")],
        &[("Several(Vec<Self>)", "Several(Vec<Self>), Late"), ("until: i32", "until: i32, why: u8")],
        &[
            ("fax: String", "telefax: Box<str>"),
            ("Address", "Place"),
            ("HotelId", "PropertyId"),
            ("Full", "SoldOut"),
        ],
        &[("Load", "Usage"), ("round: T", "round: T, #[serde(skip)] sent: Instant")],
        &[(
            "groups: u32, note: Option<String>",
            "note: Option<String>, #[serde(default)] size: u64, groups: u32",
        )],
        &[("groups: u32", r#"#[serde(rename = "groups")] shards: u32"#)],
        &[("level: u8", "level: i16"), (".version(2)", ".version(3)")],
        &[
            ("const FLOORS", "// const FLOORS"),
            ("#[derive(Deserialize)] pub struct Floor", "pub struct Floor"),
        ],
        &[LOSES_FAX, MIGRATES_GUESTS, OLD_GUESTS],
    ];
    let released = inn(&[]).unwrap();
    for edits in table {
        assert_eq!(changes(&released, &inn(edits).unwrap()), [""; 0], "{edits:?}");
    }
}

#[test]
fn other_changes_are_reported_with_their_place_and_remedy() {
    let table: &[(Edits<'_>, &str)] = &[
        (
            &[LOSES_FAX],
            "tree `guests` of inn: the field `fax` of `inn::state::Guest` was removed. Append instead, or add a migration",
        ),
        (
            &[("arrival: i32, departure: i32", "departure: i32, arrival: i32")],
            "commands of inn: the field `arrival` of `inn::contract::Book` moved from position 2 to 3. No migration can",
        ),
        (&[("{ Full, ", "{ Late, Full, ")], "the variant `Full` of `inn::contract::Refusal` moved"),
        (
            &[("until: i32", "until: i64")],
            "`until` of `inn::contract::Refusal::Closed` was `i32`, and is `i64`",
        ),
        (&[("(u8, u8)", "(u8, u8, u8)")], "was `(u8, u8)`, and is `(u8, u8, u8)`"),
        (
            &[("Booked(RoomId)", "Booked(HotelId)")],
            "was `inn::contract::RoomId`, and is `inn::contract::HotelId`",
        ),
        (&[("(u8, u8)", "(u8, u8), price: (i64, Currency)")], "is new, and its type has no empty value"),
        (&[("Expire(u64)", "Expire")], "timers of inn: the variant `Expire`"),
        (&[("(u64, bool)", "(u64, u64)")], "sealed offer: its type was"),
        (&[("percent: u8", "percent: u16")], "inn::wire::Ping: the field `percent`"),
        (&[("Ping", "Probe")], "inn::wire::Ping: it is gone"),
        (
            &[("groups: u32", "shards: Option<u32>")],
            "`groups` of `inn::file::Manifest` was removed or renamed",
        ),
        (&[("groups: u32", "groups: u32, size: u64")], "is neither an `Option` nor"),
        (&[("room: RoomId", "room: RoomId, floor: u8")], "inn::contract::Position: the field `floor`"),
        (&[("Key { hotel: HotelId", "Key { hotel: HotelId, nth: u8")], "structs in this format cannot grow"),
        (&[("level: u8", "level: i16")], "Raise the version of the index"),
        (&[(".version(2)", "")], "its version is below 2"),
        (&[(r#"33, "shops""#, r#"33, "bars""#)], "its prefix 33 is reused by `bars`"),
        (&[(SHOPS, ""), ("pub struct Key", &format!("{SHOPS} pub struct Key"))], "its rows remain"),
        (&[(r#""first""#, r#""repair""#)], "migration 1 is no longer `first`"),
        (
            &[
                OLD_GUESTS,
                ("&[Migration::new", r#"&[Migration::new("new", &OLD.rewrite(step)), Migration::new"#),
            ],
            "migration 1 is no longer `first`",
        ),
        // The migration of `shops` is one that the release had.
        (
            &[("street: String, city: String", "city: String"), MIGRATES_GUESTS, OLD_GUESTS],
            "tree `shops` of inn",
        ),
        (
            &[LOSES_FAX, ("/* next */", r#"Migration::new("no fax", &state::GUESTS.rewrite(step)),"#)],
            "The migration `no fax` must read the released form",
        ),
    ];
    let released = inn(&[]).unwrap();
    for (edits, expected) in table {
        let found = changes(&released, &inn(edits).unwrap());
        assert!(matches!(&found[..], [only] if only.contains(expected)), "{edits:?}: {found:#?}");
    }
}

#[test]
fn any_change_of_a_service_needs_a_higher_number() {
    const RAISED: (&str, &str) = ("type Effect", "const RULES: u32 = 2; type Effect");
    let table: &[Edits<'_>] = &[
        &[("city: String", "city: String, zip: String")],
        &[(".version(2)", ".version(3)")],
        &[("/* next */", r#"Migration::new("repair", &state::GUESTS.rewrite(step)),"#)],
        &[("party: (u8, u8)", "party: (u8, u8), note: String")],
        &[("type Effect = ()", "type Effect = u8")],
        &[("Expire(u64)", "Expire(u64), Remind")],
    ];
    let released = inn(&[]).unwrap();
    let found = |edits: Edits<'_>| stale_numbers(&released, &inn(edits).unwrap());
    for &edits in table {
        assert_eq!(
            found(edits),
            ["inn: its rows or messages have changed. Raise `Service::RULES`."],
            "{edits:?}"
        );
        assert_eq!(found(&[edits, &[RAISED]].concat()), [""; 0], "{edits:?}");
    }
    assert_eq!(found(&[("percent: u8", "percent: u8, peak: u8")]), [""; 0], "not a type of the service");
    let fallen = stale_numbers(&inn(&[RAISED]).unwrap(), &released);
    assert_eq!(fallen, ["inn: `Service::RULES` is below 2. A number only rises."]);

    for path in [ENTRY, "group::turn::Outgoing"] {
        let mut doctored = current();
        members(&mut doctored, path).push("more".to_owned().into());
        let found = stale_numbers(&current(), &doctored);
        assert!(found.iter().any(|line| line.contains("Raise `ENGINE_RULES`")), "{path}: {found:?}");
    }
}

#[test]
fn a_value_that_is_gone_was_renamed_or_retired() {
    let found = |formats, edits| {
        breaking_changes(&inn(&[]).unwrap(), &inn(edits).unwrap(), &toml::from_str(formats).unwrap()).len()
    };
    let renamed = r#"renamed = { "inn::wire::Ping" = "inn::wire::Probe" }"#;
    assert_eq!(found(renamed, &[("Ping", "Probe")]), 0);
    assert_eq!(found(renamed, &[("Ping", "Probe"), ("percent: u8", "percent: u16")]), 1);
    let retired = r#"retired = { "sealed offer" = "Offers last an hour." }"#;
    assert_eq!(found(retired, &[("const OFFER", "// const OFFER")]), 0);
    assert_eq!(found(retired, &[("(u64, bool)", "u64")]), 1);
}

#[test]
fn a_type_without_a_format_is_reported() {
    let found = inn(&[("/* more */", "fn open() { #[derive(serde::Deserialize)] struct Cookie; }")]);
    assert_eq!(found.unwrap_err(), ["`inn::fn_open::Cookie` is read from bytes: state its format"]);
}

#[test]
fn the_schema_has_the_trees_that_the_compiled_services_declare() {
    let mut listed = current().services;
    assert!(listed.remove(KERNEL).is_some());
    for (folder, prefixes) in shards::declared() {
        let service = listed.remove(folder.rsplit('/').next().unwrap()).expect(folder);
        assert_eq!(service.trees.into_keys().collect::<BTreeSet<_>>(), prefixes, "{folder}");
    }
    assert!(listed.is_empty(), "{:?}", listed.keys());
}

/// The fields or variants of a type.
fn members<'a>(schema: &'a mut Schema, path: &str) -> &'a mut Vec<Member> {
    match &mut schema.types.get_mut(path).expect(path).shape {
        Shape::Fields(members) | Shape::Variants(members) => members,
        Shape::Wraps(_) => panic!("`{path}` has no members"),
    }
}

#[test]
fn rows_timers_effects_messages_and_files_are_guarded() {
    let released = current();
    assert_eq!(changes(&released, &released), [""; 0]);
    for (path, place) in [
        ("users::state::AccountRecord", "of users"),
        ("users::state::PasskeyRecord", "of users"),
        ("users::service::Effect", "effects of users"),
        ("reservations::records::timer::Timer", "timers of reservations"),
        ("payments::Effect", "effects of payments"),
        ("contracts::events::event_type::EventType", "commands of events"),
        ("directory::contract::Command", "commands of directory"),
        ("group::turn::Outgoing", "tree `outbox` of kernel"),
        ("mesh::handshake::Hello", "mesh::"),
        ("server::archive::Head", "server::archive::Head"),
        ("ui::kit::session::Session", "ui::kit::session::Session"),
        ("contracts::reservations::offer::Quote", "sealed offer"),
    ] {
        let mut doctored = released.clone();
        let removed = members(&mut doctored, path).remove(0).name;
        let change = format!("`{removed}` of `{path}` was removed");
        let found = changes(&released, &doctored);
        assert!(
            found.iter().any(|line| line.contains(place) && line.contains(&change)),
            "{path}: {found:#?}"
        );
    }
}

#[test]
fn a_migration_frees_only_the_types_that_stay_in_their_trees() {
    let released = current();
    let edits: [fn(&mut Vec<Member>); 3] = [
        |members| drop(members.remove(0)),
        |members| members.swap(0, 1),
        |members| members[0].of = Type::named("char"),
    ];
    for (service, path, is_sent) in [
        ("users", "users::state::AccountRecord", false),
        ("reservations", "contracts::reservations::state::Status", true),
    ] {
        assert_eq!(released.reached(released.values[&Format::Codec].values()).contains(path), is_sent);
        for edit in edits {
            let mut doctored = released.clone();
            edit(members(&mut doctored, path));
            assert!(changes(&released, &doctored).iter().any(|line| line.contains("add a migration")));
            migrate_all(&released, &mut doctored, service);
            let found = changes(&released, &doctored);
            assert_eq!(found.iter().any(|line| line.contains("No migration can change it")), is_sent);
            assert_eq!(found.is_empty(), !is_sent, "{found:#?}");
        }
    }
}

/// Gives each tree of the service a migration that reads the released types, and each index a higher version.
fn migrate_all(released: &Schema, doctored: &mut Schema, service: &str) {
    let mut old = Schema::parse(&released.text().replace("::", "::old::"));
    doctored.types.append(&mut old.types);
    let now = doctored.services.get_mut(service).unwrap();
    for (prefix, source) in old.services.remove(service).unwrap().trees {
        match &mut now.trees.get_mut(&prefix).unwrap().index_version {
            Some(version) => *version += 1,
            None => now.migrations.push(Migration { name: format!("new {prefix}"), prefix, source }),
        }
    }
}
