//! `WriteJson` gives the bytes of `ToJSON`.

use std::collections::BTreeMap;

use edge::{Page, WriteJson};
use poem_openapi::types::MaybeUndefined;
use poem_openapi::{Enum, Object};
use protocol::Timestamp;

#[derive(Clone, Copy, Enum)]
#[oai(rename_all = "snake_case")]
enum Bed {
    KingSize,
}

#[derive(Clone, Default, Object, WriteJson)]
#[oai(rename = "Sparse", skip_serializing_if_is_none)]
struct Notes {
    text: Option<String>,
    at: Option<edge::Instant>,
}

#[derive(Clone, Default, Object, WriteJson)]
struct Room {
    #[oai(validator(max_length = 80))]
    name: String,
    r#type: Option<Bed>,
    #[oai(rename = "area")]
    square_metres: f32,
    #[oai(skip_serializing_if_is_none)]
    floor: Option<i32>,
    notes: Vec<Notes>,
    phone: MaybeUndefined<String>,
    prices: BTreeMap<String, u64>,
}

#[derive(Object, WriteJson)]
struct Suite {
    #[oai(flatten)]
    room: Room,
    balcony: bool,
}

#[derive(Object, WriteJson)]
#[oai(rename_all = "camelCase")]
struct Login {
    user_name: String,
    #[oai(write_only)]
    password: String,
}

fn written(value: &impl WriteJson) -> String {
    let mut json = Vec::new();
    value.write_json(&mut json);
    let json = String::from_utf8(json).unwrap();
    assert_eq!(json, value.to_json_string());
    json
}

fn room() -> Room {
    Room {
        name: "\"Süd\"\\\n\u{1}{".to_owned(),
        r#type: Some(Bed::KingSize),
        square_metres: 20.1,
        floor: Some(-1),
        notes: vec![Notes::default(), Notes { text: Some("{".to_owned()), at: Some(Timestamp(120).into()) }],
        phone: MaybeUndefined::Null,
        prices: BTreeMap::from([("b".to_owned(), u64::MAX), ("a".to_owned(), 0)]),
    }
}

#[test]
fn members_are_sorted_renamed_and_omitted_as_in_the_tree() {
    assert_eq!(written(&Room::default()), r#"{"area":0.0,"name":"","notes":[],"prices":{},"type":null}"#);
    assert!(written(&room()).contains(r#""notes":[{},{"at":"1970-01-01T00:00:00.12Z","text":"{"}]"#));
    assert!(written(&Room { square_metres: f32::NAN, ..room() }).starts_with(r#"{"floor":-1,"#));
}

#[test]
fn other_options_of_an_object_are_followed_too() {
    assert!(written(&Suite { room: room(), balcony: true }).contains(r#","balcony":true,"floor":"#));
    let login = Login { user_name: "ann".to_owned(), password: "secret".to_owned() };
    assert_eq!(written(&login), r#"{"userName":"ann"}"#, "without {}", login.password);
}

#[test]
fn a_page_has_the_bytes_of_its_tree() {
    assert_eq!(written(&Page::<Room>::single(Vec::new())), r#"{"items":[],"next_cursor":null}"#);
    let page = Page::new(vec![room(), Room::default()], "next".parse().ok());
    let page = Page { unreachable: vec!["reservations/3".to_owned()], ..page };
    assert!(written(&page).ends_with(r#"],"next_cursor":"next","unreachable":["reservations/3"]}"#));
}

/// The other tests rely on this comparison for the types of the services.
#[test]
#[should_panic = "left == right"]
fn a_response_with_other_bytes_than_its_tree_fails_in_tests() {
    #[derive(Object)]
    struct Wrong {
        name: String,
    }

    impl WriteJson for Wrong {
        fn write_json(&self, json: &mut Vec<u8>) {
            json.extend_from_slice(b"{}");
        }
    }

    edge::json_bytes(&Wrong { name: String::new() });
}
