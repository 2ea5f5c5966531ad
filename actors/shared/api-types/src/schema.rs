//! The [input types](input) of the domain in REST. Their schemas are derived from their shapes.

use std::borrow::Cow;

use edge::{ApiError, FieldError, Problem, Unchecked, problem_types};
use input::{Fault, Faults, Input, Member, Presence, Record, Shape, TextKind};
use poem_openapi::registry::{MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::{ParseError, ParseFromJSON, ParseResult, ToJSON, Type};
use serde_json::Value;

/// A value in a response, or in a request if it has no read-only members.
#[derive(Debug, Clone, PartialEq, Eq, derive_more::From)]
pub struct Schema<T, const USE: u8 = READ>(pub T);

/// The members of a record, for `#[oai(flatten)]`.
pub type Members<T> = Schema<T, FLAT>;
/// A record as it is created.
pub type Creation<T> = Schema<T, CREATE>;
/// The changes of a record.
pub type Update<T> = Schema<T, UPDATE>;

const READ: u8 = 0;
const FLAT: u8 = 1;
const CREATE: u8 = 2;
const UPDATE: u8 = 3;
/// A [`Changed`] within the changes of a record.
const INNER_UPDATE: u8 = 4;

/// The faults of an input as one problem.
pub fn invalid(faults: Faults) -> ApiError {
    let field = |Fault { path, code }: &Fault| FieldError {
        pointer: path.clone(),
        code: code.name,
        detail: wording::words(language::Locale::DEFAULT, code),
    };
    Problem::new(&problem_types::INVALID).fields(faults.iter().map(field)).into()
}

/// Reads the body of a `PATCH`. The members that it [lacks](Unchecked::sent) are blank.
///
/// # Errors
/// 400 with all its faults.
pub fn changes<T: Record>(body: &Unchecked<Update<T>, true>) -> Result<T, ApiError> {
    patched(T::blank(), body)
}

/// Applies the body of a `PATCH` to a record. A nested object needs its stored value here, because the body can have just a part of it.
///
/// # Errors
/// 400 with all its faults.
pub fn patched<T: Record>(record: T, body: &Unchecked<Update<T>, true>) -> Result<T, ApiError> {
    patched_part(record, body)
}

/// As [`patched`], for the part of a resource that has all its writable members.
///
/// # Errors
/// 400 with all its faults.
pub fn patched_part<T: Record, R>(mut part: T, body: &Unchecked<Update<R>, true>) -> Result<T, ApiError> {
    let mut faults = Faults::default();
    input::patch(&mut part, &body.0, &mut faults);
    faults.or(part).map_err(invalid)
}

/// The changes of an object within the body of a `PATCH`. The name of `T` ends in `Update`, and only its `Option`s can be null.
pub struct Changed<T> {
    /// The members that were not sent are blank.
    pub values: T,
    sent: Vec<&'static str>,
}

impl<T> Changed<T> {
    /// Whether the request has this member.
    pub fn has(&self, member: &str) -> bool {
        self.sent.contains(&member)
    }
}

impl<T: Record> Input for Changed<T> {
    fn shape() -> Shape {
        T::shape()
    }
    fn read(value: &Value, faults: &mut Faults) -> Self {
        let mut changed = Self::blank();
        input::patch(&mut changed.values, value, faults);
        for member in T::members() {
            let is_sent = value.get(member.name).is_some();
            let may_lack = member.presence != Presence::Required;
            faults.require(member.name, is_sent || may_lack, input::Code::new("missing"));
            changed.sent.extend(is_sent.then_some(member.name));
        }
        changed
    }
    fn write(changed: &Self) -> Value {
        T::write(&changed.values)
    }
    fn blank() -> Self {
        Self { values: T::blank(), sent: Vec::new() }
    }
}

fn is_changed(shape: &Shape) -> bool {
    match shape {
        Shape::Record { name, .. } => name.ends_with("Update"),
        Shape::List { item, .. } => is_changed(item),
        _ => false,
    }
}

impl<T: Input + Send + Sync, const USE: u8> Type for Schema<T, USE> {
    const IS_REQUIRED: bool = true;
    edge::own_raw_value!();

    fn name() -> Cow<'static, str> {
        name(&T::shape(), USE).unwrap_or_default().into()
    }

    fn schema_ref() -> MetaSchemaRef {
        schema(&T::shape(), USE, &mut Registry::new())
    }

    fn register(registry: &mut Registry) {
        schema(&T::shape(), USE, registry);
    }
}

impl<T: Input + Send + Sync, const USE: u8> ToJSON for Schema<T, USE> {
    fn to_json(&self) -> Option<Value> {
        let value = T::write(&self.0);
        Some(if USE == CREATE { T::shape().readable(&value) } else { value })
    }
}

impl<T: Input + Send + Sync, const USE: u8> edge::WriteJson for Schema<T, USE> {}

impl<T: Input + Send + Sync, const USE: u8> ParseFromJSON for Schema<T, USE> {
    fn parse_from_json(value: Option<Value>) -> ParseResult<Self> {
        input::read::<T>(&value.unwrap_or_default())
            .map(Self::from)
            .map_err(|_| ParseError::custom("not valid"))
    }
}

/// Whether responses have other members than requests, so that each needs a schema of its own.
fn differs(shape: &Shape) -> bool {
    match shape {
        Shape::Record { members, .. } => members.iter().any(|member| {
            let is_sparse = matches!(member.presence, Presence::Optional(_));
            member.is_read_only || (member.is_shown && is_sparse) || differs(&member.shape)
        }),
        Shape::List { item, .. } => differs(item),
        _ => false,
    }
}

fn name(shape: &Shape, usage: u8) -> Option<String> {
    match (shape, usage) {
        (Shape::Record { .. }, FLAT) => None,
        (Shape::Record { name, .. }, UPDATE) => Some(format!("{}Update", name.trim_end_matches("Create"))),
        (Shape::Record { name, .. }, CREATE) if differs(shape) => Some(format!("{name}Create")),
        (Shape::Record { name, .. } | Shape::Choice { name, .. }, _) => Some((*name).to_owned()),
        _ => None,
    }
}

fn schema(shape: &Shape, usage: u8, registry: &mut Registry) -> MetaSchemaRef {
    let own = match *shape {
        Shape::Text { kind: TextKind::Date, .. } => MetaSchema::new_with_format("string", "date"),
        Shape::Text { kind: TextKind::Instant, .. } => MetaSchema::new_with_format("string", "date-time"),
        Shape::Text { min, max, pattern, .. } => MetaSchema {
            min_length: (min > 0).then_some(min),
            max_length: Some(max),
            pattern: pattern.map(str::to_owned),
            ..MetaSchema::new("string")
        },
        Shape::Integer { min, max, .. } => {
            let format = if max > i32::MAX.into()
                || matches!(shape, Shape::Integer { unit: input::Unit::Money, .. })
            {
                "int64"
            } else {
                "int32"
            };
            MetaSchema {
                minimum: Some(min as f64),
                maximum: Some(max as f64),
                ..MetaSchema::new_with_format("integer", format)
            }
        }
        Shape::Decimal { min, max } => MetaSchema {
            minimum: Some(min as f64),
            maximum: Some(max as f64),
            ..MetaSchema::new_with_format("number", "double")
        },
        Shape::Any => MetaSchema::ANY,
        Shape::Flag => MetaSchema::new("boolean"),
        Shape::Choice { doc, values, .. } => MetaSchema {
            description: Some(doc),
            enum_items: values.iter().map(|value| (*value).into()).collect(),
            ..MetaSchema::new("string")
        },
        Shape::List { min, max, ref item } => MetaSchema {
            items: Some(Box::new(schema(item, usage, registry))),
            min_items: (min > 0).then_some(min),
            max_items: Some(max),
            ..MetaSchema::new("array")
        },
        Shape::Map(ref value) => {
            let mut value = schema(value, usage, registry);
            if let (MetaSchemaRef::Inline(value), UPDATE) = (&mut value, usage) {
                value.nullable = true;
            }
            MetaSchema { additional_properties: Some(Box::new(value)), ..MetaSchema::new("object") }
        }
        Shape::Record { doc, members, .. } => match usage {
            UPDATE => record("Changes. Absent members are unchanged.", members, UPDATE, registry),
            READ if !differs(shape) => record(doc, members, CREATE, registry),
            _ => record(doc, members, usage, registry),
        },
    };
    let Some(name) = name(shape, usage) else { return MetaSchemaRef::Inline(Box::new(own)) };
    registry.schemas.entry(name.clone()).or_insert(own);
    MetaSchemaRef::Reference(name)
}

fn record(doc: &'static str, members: &[Member], usage: u8, registry: &mut Registry) -> MetaSchema {
    let mut record = MetaSchema { description: Some(doc), ..MetaSchema::new("object") };
    let is_response = matches!(usage, READ | FLAT);
    for member in members
        .iter()
        .filter(|member| is_response || !(member.is_read_only || member.is_fixed && usage == UPDATE))
    {
        let inner = match usage {
            READ | FLAT => READ,
            UPDATE if is_changed(&member.shape) => INNER_UPDATE,
            UPDATE if matches!(member.shape, Shape::Record { .. } | Shape::Map(_)) => UPDATE,
            _ => CREATE,
        };
        let mut own = schema(&member.shape, inner, registry);
        // A member whose default is null tells that from its absence.
        let is_clearable = member.presence == Presence::Default(Value::Null);
        let mut about = MetaSchema {
            description: Some(member.doc),
            nullable: is_clearable || matches!(usage, UPDATE | INNER_UPDATE) && member.is_nullable(),
            ..MetaSchema::ANY
        };
        match (&mut own, &member.presence, usage) {
            // The stored hotel also has the room types and rate plans that are off sale.
            (MetaSchemaRef::Inline(list), _, READ | FLAT) => (list.min_items, list.max_items) = (None, None),
            (MetaSchemaRef::Inline(_), Presence::Default(value), CREATE)
                if !member.is_kept && !is_clearable && !member.is_shown =>
            {
                about.default = Some(value.clone());
            }
            _ => {}
        }
        if member.is_kept && usage == CREATE {
            about.description = Some(kept(member.doc));
        }
        let is_required = match member.presence {
            Presence::Required => usage != UPDATE,
            // Requests can share the schema of responses, whose readers rely on a member that is shown.
            Presence::Default(_) => is_response || member.is_shown,
            Presence::Optional(_) => is_response && member.is_shown,
        };
        record.required.extend(is_required.then_some(member.name));
        record.properties.push((member.name, own.merge(about)));
    }
    record
}

/// Descriptions have to be static, so each of these is made once and kept.
fn kept(doc: &'static str) -> &'static str {
    static KNOWN: std::sync::Mutex<std::collections::BTreeMap<&str, &str>> =
        std::sync::Mutex::new(std::collections::BTreeMap::new());
    let mut known = KNOWN.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
    known
        .entry(doc)
        .or_insert_with(|| format!("{doc} An import that lacks it keeps the stored value.").leak())
}
