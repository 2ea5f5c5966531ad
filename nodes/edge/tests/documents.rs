//! OpenAPI documents.

use crate::support::{Api, ask, server};
use edge::{OpenApiDocuments, lint_document};
use protocol::scope::{Definition, Table};
use serde_json::json;

#[test]
fn the_document_of_an_api_has_no_lint_errors() {
    let documents = OpenApiDocuments::new(None, Table::default()).with::<Api>("notes", "Notes");
    let document = documents.of("notes").unwrap();
    assert_eq!(lint_document(&document), Vec::<String>::new());
    let operation = &document["paths"]["/v1/notes"]["post"];
    assert_eq!(operation["security"], json!([{ "oauth2": ["profile"] }, { "bearer": [] }]));
    assert_eq!(
        operation["requestBody"]["content"]["application/json"]["schema"]["$ref"],
        "#/components/schemas/NoteCreate"
    );
    assert_eq!(operation["responses"]["201"]["headers"]["Location"]["$ref"], "#/components/headers/Location");
    assert_eq!(operation["responses"]["409"]["$ref"], "#/components/responses/Conflict");
    let conflict = &document["components"]["responses"]["Conflict"];
    assert_eq!(
        conflict["content"]["application/problem+json"]["schema"]["$ref"],
        "#/components/schemas/Problem"
    );
    let types = &document["components"]["schemas"]["Problem"]["properties"]["type"]["x-extensible-enum"];
    assert!(types.as_array().unwrap().contains(&json!("/problems/conflict")));
    let list = &document["paths"]["/v1/notes"]["get"];
    assert_eq!(list["security"][2], json!({}), "a token is optional");
    for status in ["412", "413", "415"] {
        assert!(list["responses"].get(status).is_none(), "{status} is not possible for a list");
    }
    let limit =
        list["parameters"].as_array().unwrap().iter().find(|parameter| parameter["name"] == "limit").unwrap();
    assert_eq!(
        (&limit["schema"]["maximum"], &limit["schema"]["default"], &limit["required"]),
        (&json!(100), &json!(20), &json!(false))
    );
    assert_eq!(document["components"]["schemas"]["NotePage"]["required"], json!(["items", "next_cursor"]));
    assert_eq!(document["components"]["schemas"]["Note"]["properties"]["day"]["format"], "date");
}

#[test]
fn every_lint_error_is_reported() {
    let document = json!({
        "paths": {
            "/a": {
                "get": { "operationId": "x", "summary": "S", "tags": ["T"],
                    "parameters": [{ "name": "q", "in": "query" }],
                    "responses": { "200": { "description": "ok" }, "201": { "description": "ok" } } },
                "post": { "operationId": "x", "summary": "S", "tags": ["T"], "responses": {
                    "400": { "description": "a", "content": { "application/problem+json": { "schema": { "$ref": "#/components/schemas/Problem" } } } },
                    "409": { "description": "", "content": { "application/json": { "schema": { "$ref": "B" } } } } } },
                "put": { "responses": {} },
            },
        },
        "components": { "schemas": { "Error": { "properties": { "inner": { "type": "object", "properties": {} } } } } },
    });
    let found = lint_document(&document);
    for expected in [
        "GET /a: parameter `q` is not described",
        "GET /a: 2 success responses instead of one",
        "POST /a: operationId `x` is not unique",
        "POST /a: 409 is not described",
        "POST /a: 2 error schemas instead of one",
        "PUT /a: no operationId",
        "PUT /a: no summary",
        "PUT /a: no tag",
        "a schema is named Error, like a class of many languages",
        "schema Error: `inner` is an object without a named schema",
    ] {
        assert!(found.iter().any(|line| line == expected), "{expected} is not among {found:#?}");
    }
    assert_eq!(found.len(), 10, "{found:#?}");
}

mod other {
    use poem_openapi::{Object, OpenApi, Tags};

    #[derive(Tags)]
    enum Tag {
        /// Others
        Others,
    }

    /// Another service's idea of a note.
    #[derive(Object, edge::WriteJson)]
    pub struct Note {
        /// Only this.
        pub only: String,
    }

    pub struct Api;

    #[OpenApi(prefix_path = "/v1", tag = "Tag::Others")]
    impl Api {
        /// Another
        #[oai(path = "/others", method = "get", operation_id = "getOther")]
        async fn get(&self) -> Result<edge::Json<Note>, edge::ApiError> {
            Ok(edge::Json(Note { only: String::new() }))
        }
    }
}

#[test]
fn conflicting_schemas_are_renamed_in_the_combined_document() {
    let documents = OpenApiDocuments::new(
        Some("https://inn.example/"),
        Table(&[Definition { name: "profile", description: "See your profile", includes: &[] }]),
    )
    .with::<Api>("notes", "Notes")
    .with::<other::Api>("others", "Others");
    let all = documents.combined();
    assert_eq!(lint_document(&all), Vec::<String>::new());
    let answer = &all["paths"]["/v1/others"]["get"]["responses"]["200"]["content"]["application/json"]["schema"]
        ["$ref"];
    assert_eq!(answer, "#/components/schemas/OthersNote");
    assert!(all["components"]["schemas"]["OthersNote"]["properties"]["only"].is_object());
    assert!(all["components"]["schemas"]["Note"]["properties"]["title"].is_object());
    assert!(all["paths"]["/v1/others"]["get"]["responses"].get("401").is_none(), "it requires no token");
    let flow = &all["components"]["securitySchemes"]["oauth2"]["flows"]["authorizationCode"];
    assert_eq!(flow["authorizationUrl"], "https://inn.example/oauth/authorize");
    assert_eq!(flow["scopes"], json!({ "profile": "See your profile" }));
    assert_eq!(all["servers"][0]["url"], "https://inn.example");
}

#[tokio::test]
async fn documents_are_served_as_json_and_yaml() {
    let server = server().endpoint();
    for path in ["/openapi.json", "/openapi/notes.json"] {
        let answer = ask(&server, &format!("GET {path}"), &[], "").await;
        assert!(answer.status == 200 && answer.json()["paths"]["/v1/notes"].is_object(), "{path}");
        let yaml = ask(&server, &format!("GET {}", path.replace("json", "yaml")), &[], "").await;
        assert_eq!(yaml.header("content-type"), "application/yaml");
        assert_eq!(serde_yaml::from_str::<serde_json::Value>(&yaml.text).unwrap(), answer.json(), "{path}");
    }
    assert_eq!(ask(&server, "GET /openapi/none.json", &[], "").await.slug(), "not-found");
}

mod described {
    use poem_openapi::types::MaybeUndefined;
    use poem_openapi::{Enum, Object, OpenApi, Tags};

    #[derive(Tags)]
    enum Tag {
        /// Rooms
        Rooms,
    }

    /// A kind of room.
    #[derive(Enum)]
    #[oai(rename_all = "snake_case")]
    pub enum Kind {
        Single,
        Double,
    }

    /// A size.
    #[derive(Object, edge::WriteJson)]
    pub struct Size {
        /// Its length, in centimetres.
        pub length: u32,
    }

    /// A room.
    #[derive(Object, edge::WriteJson)]
    pub struct Room {
        /// Its id.
        pub room_id: String,
        /// The kind.
        pub kind: Kind,
        /// As it was measured on the floor plan.
        pub size: Size,
        /// The last guest; null: none yet.
        #[oai(nullable)]
        pub last_guest: Option<String>,
        /// Beds.
        pub beds: u8,
        /// The change of its price, in minor units.
        pub surcharge: Option<i64>,
    }

    /// Changes to a room.
    #[derive(Object, edge::WriteJson)]
    pub struct RoomUpdate {
        /// Null removes it.
        #[oai(nullable)]
        pub size: MaybeUndefined<Size>,
        /// Beds.
        #[oai(validator(maximum(value = "4")))]
        pub beds: Option<u32>,
    }

    pub struct Api;

    #[OpenApi(prefix_path = "/v1", tag = "Tag::Rooms")]
    impl Api {
        /// Change a room
        #[oai(path = "/rooms/:room_id", method = "patch", operation_id = "updateRoom")]
        async fn update(
            &self,
            _caller: edge::SignedIn,
            /// The room
            room_id: poem_openapi::param::Path<String>,
            _change: edge::MergePatch<RoomUpdate>,
        ) -> Result<edge::Json<Room>, edge::ApiError> {
            Err(edge::ApiError::not_found(room_id.0))
        }
    }
}

#[test]
fn types_are_written_as_generators_understand_them() {
    let dictionary = edge::DataDictionary::new(json!({
        "info": { "license": { "name": "MIT" }, "contact": { "name": "The operator" } },
        "members": {
            "room_id": { "pattern": "^rom_[0-9]+$", "maxLength": 20, "example": "rom_7" },
            "Room.beds": { "maximum": 4, "example": 2 },
            "RoomUpdate.beds": { "minimum": 1 },
        },
        "examples": { "updateRoom": { "last_guest": "Ann" }, "RoomUpdate": { "beds": true } },
    }));
    let documents = OpenApiDocuments::new(Some("https://inn.example"), Table::default())
        .dictionary(dictionary)
        .with::<described::Api>("rooms", "Rooms");
    let document = documents.of("rooms").unwrap();
    assert_eq!(lint_document(&document), Vec::<String>::new());
    assert_eq!(document["info"]["contact"], json!({ "name": "The operator", "url": "https://inn.example" }));
    let schemas = &document["components"]["schemas"];

    let room = &schemas["Room"]["properties"];
    assert_eq!(room["kind"], json!({ "$ref": "#/components/schemas/Kind" }), "a plain reference");
    let description = schemas["Room"]["description"].as_str().unwrap();
    assert!(description.ends_with("- `size`: As it was measured on the floor plan."), "{description}");
    assert!(!description.contains("`kind`"), "its description says no more than its name");
    assert_eq!(room["beds"]["format"], "int32", "{room}");
    assert_eq!((&room["beds"]["minimum"], &room["beds"]["maximum"]), (&json!(0), &json!(4)));
    assert_eq!(room["surcharge"]["minimum"], -9_007_199_254_740_991_i64, "the least exact integer");
    let required = schemas["Room"]["required"].as_array().unwrap();
    assert!(required.contains(&json!("last_guest")), "what may be null is always there: {required:?}");

    let update = &schemas["RoomUpdate"];
    assert_eq!(update["additionalProperties"], false, "unknown members are refused");
    assert_eq!(update["properties"]["size"]["$ref"], "#/components/schemas/SizeOrNull");
    assert_eq!(schemas["SizeOrNull"]["nullable"], true);
    assert_eq!(schemas["Size"].get("nullable"), None);
    let beds = &update["properties"]["beds"];
    assert_eq!(
        (&beds["minimum"], &beds["maximum"]),
        (&json!(0), &json!(4)),
        "bounds of requests are the type's"
    );

    let operation = &document["paths"]["/v1/rooms/{room_id}"]["patch"];
    assert_eq!(operation["parameters"][0]["schema"]["pattern"], "^rom_[0-9]+$");
    let body = &operation["requestBody"]["content"]["application/json"];
    assert_eq!(body["example"], json!({ "beds": 0 }));
    let success = &operation["responses"]["200"];
    assert_eq!(
        success["content"]["application/json"]["example"],
        json!({ "room_id": "rom_7", "kind": "single", "size": { "length": 0 }, "last_guest": "Ann", "beds": 2 })
    );
    assert_eq!(success["headers"]["RateLimit"]["$ref"], "#/components/headers/RateLimit");
    for status in ["400", "401", "403", "414", "429", "500", "503"] {
        assert!(operation["responses"][status]["$ref"].is_string(), "{status}");
    }
}

#[test]
fn enums_of_responses_are_open_unless_the_dictionary_closes_them() {
    let kind = |dictionary| {
        let documents = OpenApiDocuments::new(None, Table::default())
            .dictionary(edge::DataDictionary::new(dictionary))
            .with::<described::Api>("rooms", "Rooms");
        documents.of("rooms").unwrap()["components"]["schemas"]["Kind"].take()
    };
    let open = json!({
        "type": "string",
        "description": "A kind of room.\n\nKnown values: `single`, `double`. More may be added.",
        "maxLength": 64,
        "x-extensible-enum": ["single", "double"],
    });
    assert_eq!(kind(json!({})), open);
    assert_eq!(kind(json!({ "enums": { "closed": ["Kind"] } }))["enum"], json!(["single", "double"]));
}
