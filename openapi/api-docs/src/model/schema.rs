//! Schemas as lists of members.

use serde::Serialize;
use serde_json::{Map, Value};

use super::text;
use crate::markdown::Text;

const REFERENCE: &str = "#/components/schemas/";
/// The depth to which members are listed within one another. Deeper ones have a link to their schema.
const DEPTH_MAX: usize = 5;

/// A member of an object, or a parameter.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Member {
    pub name: String,
    pub ty: Type,
    pub required: bool,
    pub deprecated: bool,
    pub description: Text,
    /// The members of an object, or of the items of a list.
    pub members: Vec<Member>,
}

/// The allowed values.
#[derive(Debug, Clone, Default, Serialize)]
pub(crate) struct Type {
    /// `string`, `array of Night`.
    pub name: String,
    /// The schema with a name.
    pub schema: Option<String>,
    pub nullable: bool,
    /// The known values.
    pub values: Vec<String>,
    /// Whether later versions may add values.
    pub open: bool,
    /// Bounds, in words.
    pub bounds: Vec<String>,
    pub pattern: Option<String>,
    pub default: Option<String>,
}

/// A schema with a name.
#[derive(Debug, Serialize)]
pub(crate) struct SchemaPage {
    pub name: String,
    /// The name of the same schema that also allows null.
    pub or_null: Option<String>,
    pub description: Text,
    pub ty: Type,
    pub members: Vec<Member>,
}

/// The schemas of a document.
pub(super) struct Schemas<'a>(Option<&'a Map<String, Value>>);

impl<'a> Schemas<'a> {
    pub fn of(document: &'a Value) -> Self {
        Self(document["components"]["schemas"].as_object())
    }

    fn named(&self, name: &str) -> &'a Value {
        self.0.and_then(|all| all.get(name)).unwrap_or(&Value::Null)
    }

    /// All schemas, with one level of members each.
    pub fn pages(&self) -> Vec<SchemaPage> {
        let all = || self.0.into_iter().flatten();
        let exists = |name: &str| self.0.is_some_and(|all| all.contains_key(name));
        all()
            .filter(|(name, _)| !name.strip_suffix("OrNull").is_some_and(exists))
            .map(|(name, schema)| SchemaPage {
                name: name.clone(),
                or_null: Some(format!("{name}OrNull")).filter(|other| exists(other)),
                description: Text::new(description(schema).0),
                ty: self.ty(schema),
                members: self.members(schema, DEPTH_MAX),
            })
            .collect()
    }

    /// The members of an object or of the items of a list, and theirs.
    pub fn members(&self, schema: &Value, depth: usize) -> Vec<Member> {
        let schema = self.resolve(schema);
        if depth > DEPTH_MAX {
            return Vec::new();
        }
        if schema["items"].is_object() {
            return self.members(&schema["items"], depth);
        }
        let notes = description(schema).1;
        let required: Vec<&str> = schema["required"].as_array().into_iter().flatten().map(text).collect();
        let properties = schema["properties"].as_object().into_iter().flatten();
        let mut members: Vec<_> = properties
            .map(|(name, property)| {
                let own = text(&property["description"]);
                let note = notes.iter().find(|(of, _)| of == name).map_or("", |(_, note)| *note);
                let general = || description(self.resolve(property)).0;
                let description =
                    [own, note].into_iter().find(|text| !text.is_empty()).unwrap_or_else(general);
                Member {
                    name: name.clone(),
                    ty: self.ty(property),
                    required: required.contains(&name.as_str()),
                    deprecated: property["deprecated"] == true,
                    description: Text::new(description),
                    members: self.members(property, depth + 1),
                }
            })
            .collect();
        // The id and required members come first.
        members.sort_by_key(|member| (!member.required, member.name != "id"));
        members
    }

    pub fn ty(&self, schema: &Value) -> Type {
        let name = reference(schema).map(|name| name.strip_suffix("OrNull").unwrap_or(name).to_owned());
        let schema = self.resolve(schema);
        let items = schema.get("items").map(|items| self.ty(items));
        let (values, open) = values(schema);
        let written = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        Type {
            name: match (&items, &name, text(&schema["type"]), text(&schema["format"])) {
                (Some(items), ..) if items.name.starts_with(char::is_uppercase) => {
                    format!("array of {}", items.name)
                }
                (Some(items), ..) => format!("array of {}s", items.name),
                (None, Some(name), "object", _) => name.clone(),
                (None, _, "string", "date") => "date".to_owned(),
                (None, _, "string", "date-time") => "instant".to_owned(),
                (None, _, "string", "binary") => "file".to_owned(),
                (None, _, "", _) => "any".to_owned(),
                (None, _, plain, _) => plain.to_owned(),
            },
            nullable: schema["nullable"] == true,
            values: if values.is_empty() {
                items.as_ref().map(|of| of.values.clone()).unwrap_or_default()
            } else {
                values
            },
            open: open || items.as_ref().is_some_and(|items| items.open),
            bounds: bounds(schema),
            pattern: schema["pattern"].as_str().map(str::to_owned),
            default: schema.get("default").map(written),
            schema: name.or(items.and_then(|items| items.schema)),
        }
    }

    fn resolve<'b>(&self, schema: &'b Value) -> &'b Value
    where
        'a: 'b,
    {
        reference(schema).map_or(schema, |name| self.named(name))
    }
}

/// The name of the schema that this one refers to.
fn reference(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.strip_prefix(REFERENCE)
}

/// The known values, and whether there may be more.
fn values(schema: &Value) -> (Vec<String>, bool) {
    let list = |keyword: &str| schema[keyword].as_array().into_iter().flatten().map(text).map(str::to_owned);
    let (closed, open): (Vec<_>, Vec<_>) = (list("enum").collect(), list("x-extensible-enum").collect());
    if open.is_empty() { (closed, false) } else { (open, true) }
}

/// Separates the description of a schema from those of its members: a reference cannot have one, so that the document appends
/// them as a list.
fn description(schema: &Value) -> (&str, Vec<(&str, &str)>) {
    let whole = text(&schema["description"]);
    // Pages list the values of an open enum separately.
    let whole = whole.split_once("\n\nKnown values: ").map_or(whole, |(own, _)| own);
    let Some((own, list)) = whole.split_once("\n\n- `") else { return (whole, Vec::new()) };
    let notes: Option<Vec<_>> = list
        .split("\n- `")
        .map(|note| note.split_once("`: ").filter(|(member, _)| schema["properties"].get(member).is_some()))
        .collect();
    notes.map_or((whole, Vec::new()), |notes| (own, notes))
}

/// Bounds in words: `1 to 80 characters`.
fn bounds(schema: &Value) -> Vec<String> {
    let number = |keyword: &str| schema[keyword].as_i64();
    let range = |least: Option<i64>, most: Option<i64>, unit: &str| match (least, most) {
        (Some(least), Some(most)) if least == most => Some(format!("{least}{unit}")),
        (Some(least), Some(most)) => Some(format!("{least} to {most}{unit}")),
        (Some(least), None) => Some(format!("at least {least}{unit}")),
        (None, Some(most)) => Some(format!("at most {most}{unit}")),
        (None, None) => None,
    };
    // The greatest exact integer is no bound that anybody reaches.
    let most = number("maximum").filter(|most| *most < (1 << 53) - 1 && *most != i64::from(i32::MAX));
    let least_length = number("minLength").filter(|least| *least > 0);
    // Requests must have one of the known values.
    let most_length = number("maxLength").filter(|_| schema.get("x-extensible-enum").is_none());
    [
        range(number("minimum"), most, ""),
        range(least_length, most_length, " characters"),
        range(number("minItems").filter(|least| *least > 0), number("maxItems"), " items"),
    ]
    .into_iter()
    .flatten()
    .collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn document() -> Value {
        json!({ "components": { "schemas": {
            "Money": { "type": "object", "description": "An amount.", "required": ["amount"],
                "properties": { "amount": { "type": "integer", "minimum": 0, "maximum": 9007199254740991i64 } } },
            "MoneyOrNull": { "type": "object", "nullable": true, "description": "An amount." },
            "Stay": { "type": "object", "description": "A stay.\n\n- `total`: The price.\n- `next`: Another\nstay.",
                "properties": {
                    "next": { "$ref": "#/components/schemas/Stay" },
                    "total": { "$ref": "#/components/schemas/Money" },
                    "nights": { "type": "array", "items": { "$ref": "#/components/schemas/Money" } },
                } },
        } } })
    }

    #[test]
    fn descriptions_of_references_belong_to_the_members() {
        let document = document();
        let pages = Schemas::of(&document).pages();
        let stay = pages.iter().find(|page| page.name == "Stay").unwrap();
        assert_eq!(stay.description.markdown, "A stay.");
        let described = |name: &str| {
            let member = stay.members.iter().find(|member| member.name == name).unwrap();
            (member.ty.name.clone(), member.description.markdown.clone())
        };
        assert_eq!(described("total"), ("Money".to_owned(), "The price.".to_owned()));
        assert_eq!(described("next").1, "Another\nstay.");
        assert_eq!(described("nights"), ("array of Money".to_owned(), String::new()));
    }

    #[test]
    fn recursive_schemas_end() {
        let document = document();
        let schemas = Schemas::of(&document);
        let mut members = schemas.members(&json!({ "$ref": "#/components/schemas/Stay" }), 0);
        let mut depth = 0;
        while let Some(next) = members.into_iter().find(|member| member.name == "next") {
            depth += 1;
            members = next.members;
        }
        assert!((2..10).contains(&depth), "{depth}");
    }

    #[test]
    fn a_schema_and_its_nullable_form_are_one() {
        let document = document();
        let pages = Schemas::of(&document).pages();
        assert_eq!(pages.len(), 2);
        assert_eq!(pages[0].or_null.as_deref(), Some("MoneyOrNull"));
    }

    #[test]
    fn bounds_are_words() {
        assert_eq!(bounds(&json!({ "minLength": 1, "maxLength": 80 })), ["1 to 80 characters"]);
        assert_eq!(bounds(&json!({ "minimum": 0, "maximum": 9007199254740991i64 })), ["at least 0"]);
        assert_eq!(bounds(&json!({ "minItems": 12, "maxItems": 12 })), ["12 items"]);
        assert_eq!(bounds(&json!({})), Vec::<String>::new());
    }
}
