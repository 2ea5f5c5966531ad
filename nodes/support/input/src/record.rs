//! Records: objects with known members. `#[derive(Input)]` implements [`Record`] for a struct.
//!
//! There are hundreds of records, so the generic functions leave their work to others that are compiled once.

use serde_json::{Map, Value};

use crate::{Code, Faults, Member, Presence, Shape};

/// The longest name of an unknown member that is reported. Longer ones may be values in the wrong place.
const NAME_BYTES_MAX: usize = 64;

/// A struct that is read member by member.
pub trait Record: crate::Input + Sized {
    fn members() -> &'static [Member];

    /// Reads one member, and ignores unknown names. Null gives the member its default.
    fn set(&mut self, name: &str, value: &Value, faults: &mut Faults);

    /// Writes all members, the absent ones too.
    fn write_members(&self, into: &mut Map<String, Value>);

    /// Checks the rules between members, and derives values from them.
    fn check(&mut self, faults: &mut Faults);
}

/// [`Input::read`](crate::Input::read) of a record.
pub fn read_record<T: Record>(value: &Value, faults: &mut Faults) -> T {
    let mut record = T::blank();
    let Some(object) = object(value, faults) else { return record };
    assign(&mut record, &readable(T::members(), object, faults), object, faults);
    record
}

/// Replaces some members of a record by those of an object. Those that it lacks get their defaults.
pub fn assign<T: Record>(
    record: &mut T,
    members: &[&Member],
    object: &Map<String, Value>,
    faults: &mut Faults,
) {
    set_each(members, object, faults, &mut |name, value, faults| record.set(name, value, faults));
    record.check(faults);
}

fn set_each(
    members: &[&Member],
    object: &Map<String, Value>,
    faults: &mut Faults,
    set: &mut dyn FnMut(&str, &Value, &mut Faults),
) {
    for member in members {
        faults.at(member.name, |faults| match object.get(member.name).unwrap_or(&Value::Null) {
            Value::Null if member.presence == Presence::Required => faults.add(Code::new("missing")),
            value => set(member.name, value, faults),
        });
    }
}

/// Applies changes (RFC 7396). At any depth, absent members are unchanged, and null clears those that [can be](Member::is_nullable).
/// A list is replaced as a whole.
pub fn patch<T: Record>(record: &mut T, changes: &Value, faults: &mut Faults) {
    let Some(changes) = object(changes, faults) else { return };
    let mut values = Map::new();
    record.write_members(&mut values);
    let members = changed(T::members(), changes, faults);
    merge_members(&members, &mut values, changes, faults);
    assign(record, &members, &values, faults);
}

/// Puts the changes of these members into `values`. A null stays, and is read as the member's default.
fn merge_members(
    members: &[&Member],
    values: &mut Map<String, Value>,
    changes: &Map<String, Value>,
    faults: &mut Faults,
) {
    for member in members {
        let value = values.entry(member.name).or_insert(Value::Null);
        faults.at(member.name, |faults| *value = merged(&member.shape, value, &changes[member.name], faults));
    }
}

fn merged(shape: &Shape, stored: &Value, changes: &Value, faults: &mut Faults) -> Value {
    let Value::Object(object) = changes else { return changes.clone() };
    let mut values = shape.readable(stored).as_object().cloned().unwrap_or_default();
    match shape {
        Shape::Record { members, .. } => {
            merge_members(&changed(members, object, faults), &mut values, object, faults);
        }
        Shape::Map(_) => {
            values.extend(object.clone());
            values.retain(|_, value| !value.is_null());
        }
        _ => return changes.clone(),
    }
    values.into()
}

/// Gives a record that was read from `input` the stored values of the [kept](Member::is_kept) members that the input lacks.
pub fn keep<T: Record>(record: &mut T, stored: &T, input: &Value) {
    let mut values = Map::new();
    stored.write_members(&mut values);
    for member in T::members().iter().filter(|member| member.is_kept && input[member.name].is_null()) {
        record.set(member.name, &member.shape.readable(&values[member.name]), &mut Faults::default());
    }
}

/// [`Input::write`](crate::Input::write) of a record.
pub fn write_record<T: Record>(record: &T) -> Value {
    let mut object = Map::new();
    record.write_members(&mut object);
    without_absent(object, T::members())
}

fn without_absent(mut object: Map<String, Value>, members: &[Member]) -> Value {
    for member in members {
        if matches!(&member.presence, Presence::Optional(absent) if object.get(member.name) == Some(absent)) {
            object.remove(member.name);
        }
    }
    Value::Object(object)
}

impl Member {
    /// Whether a change can clear it with null.
    pub const fn is_nullable(&self) -> bool {
        matches!(
            (&self.presence, &self.shape),
            (Presence::Optional(Value::Null), _) | (Presence::Default(_), Shape::Record { .. })
        )
    }
}

impl Shape {
    /// A written value without its read-only members, so that it can be read again.
    pub fn readable(&self, value: &Value) -> Value {
        match (self, value) {
            (Self::List { item, .. }, Value::Array(items)) => {
                items.iter().map(|one| item.readable(one)).collect()
            }
            (Self::Record { members, .. }, Value::Object(object)) => {
                let members = members.iter().filter(|member| !member.is_read_only);
                members
                    .filter_map(|member| Some((member.name, member.shape.readable(object.get(member.name)?))))
                    .collect()
            }
            _ => value.clone(),
        }
    }
}

fn object<'a>(value: &'a Value, faults: &mut Faults) -> Option<&'a Map<String, Value>> {
    faults.require("", value.is_object(), Code::new("not-an-object"));
    value.as_object()
}

/// The members that can be read. Reports the others that `object` has.
fn readable<'a>(members: &'a [Member], object: &Map<String, Value>, faults: &mut Faults) -> Vec<&'a Member> {
    let readable: Vec<_> = members.iter().filter(|member| !member.is_read_only).collect();
    refuse_unknown(object, &readable, faults);
    readable
}

/// The members that `changes` names. Reports those that cannot be changed or cleared.
fn changed<'a>(members: &'a [Member], changes: &Map<String, Value>, faults: &mut Faults) -> Vec<&'a Member> {
    let mut changed: Vec<_> =
        members.iter().filter(|member| !member.is_read_only && !member.is_fixed).collect();
    refuse_unknown(changes, &changed, faults);
    changed.retain(|member| changes.contains_key(member.name));
    for member in changed.iter().filter(|member| changes[member.name].is_null()) {
        faults.require(member.name, member.is_nullable(), Code::new("null"));
    }
    changed
}

/// An unknown member is more likely a typing error than meant to be ignored.
fn refuse_unknown(object: &Map<String, Value>, known: &[&Member], faults: &mut Faults) {
    let is_known = |name: &str| known.iter().any(|member| member.name == name);
    let is_plain = |name: &&String| {
        (1..=NAME_BYTES_MAX).contains(&name.len())
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.[]$".contains(&byte))
    };
    let (plain, others): (Vec<_>, Vec<_>) = object.keys().filter(|name| !is_known(name)).partition(is_plain);
    faults.require("", others.is_empty(), Code::new("unknown-members"));
    plain.iter().for_each(|name| faults.require(name, false, Code::new("unknown-member")));
}
