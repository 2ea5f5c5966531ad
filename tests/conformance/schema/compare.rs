//! Finds the changes after which a build cannot read what a release has written.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::model::{Format, KERNEL, Member, Schema, Service, Shape, Tree, Type};
use super::roots::Formats;
use super::types::BASIC;

const ONLY_APPEND: &str = "No migration can change it: undo this, and append a field or a variant instead.";
/// The entries of a group's log.
pub const ENTRY: &str = "group::engine::entry::Entry";

/// One line for each change and each tree or value that it affects: `PLACE: CHANGE. REMEDY`.
pub fn breaking_changes(old: &Schema, new: &Schema, formats: &Formats) -> Vec<String> {
    let mut report = Report { old, new, lines: Vec::new() };
    for (name, service) in &old.services {
        match new.services.get(name) {
            Some(now) => report.service(name, service, now),
            None => report.add(name, "the service was removed", "Keep it."),
        }
    }
    for (format, values) in &old.values {
        for (name, was) in values {
            match successor(new, *format, formats.renamed.get(name).unwrap_or(name)) {
                Some(is) => report.changes(name, &[(*format, was, &is)], ONLY_APPEND),
                None if formats.retired.contains_key(name) => {}
                None => report.add(
                    name,
                    "it is gone, or has another format",
                    "Add it to `renamed`, `retired` or `formats` in tests/conformance/schema/formats.toml.",
                ),
            }
        }
    }
    report.lines
}

/// One line for each service whose number of rules has fallen, or is the same although one of its types differs in any way.
pub fn stale_numbers(old: &Schema, new: &Schema) -> Vec<String> {
    let mut lines = Vec::new();
    for (name, was) in &old.services {
        let Some(is) = new.services.get(name) else { continue };
        let constant = if name == KERNEL { "ENGINE_RULES" } else { "Service::RULES" };
        if is.rules < was.rules {
            lines.push(format!("{name}: `{constant}` is below {}. A number only rises.", was.rules));
        } else if is.rules == was.rules && declarations(old, name) != declarations(new, name) {
            lines.push(format!("{name}: its rows or messages have changed. Raise `{constant}`."));
        }
    }
    lines
}

/// A service's trees, indexes, migrations, contract, effects and timers, with all the types in them.
fn declarations(schema: &Schema, name: &str) -> Value {
    let service = &schema.services[name];
    let suffix = format!(" of {name}");
    let is_own = |value: &str| if name == KERNEL { value == ENTRY } else { value.ends_with(&suffix) };
    let values: Vec<_> = schema.values.values().flatten().filter(|(value, _)| is_own(value)).collect();
    let trees = service.trees.values().chain(service.migrations.iter().map(|step| &step.source));
    let roots = trees.flat_map(|tree| [&tree.key, &tree.value]).chain(values.iter().map(|(_, of)| *of));
    let types: Vec<_> = schema.reached(roots).iter().map(|path| json!([path, schema.types[path]])).collect();
    json!([service, values, types])
}

/// A type that was listed by its path may have become a part of another since.
fn successor(new: &Schema, format: Format, name: &str) -> Option<Type> {
    let values = new.values.get(&format)?;
    let is_part = || new.reached(values.values()).contains(name);
    values.get(name).cloned().or_else(|| is_part().then(|| Type::named(name)))
}

struct Report<'a> {
    old: &'a Schema,
    new: &'a Schema,
    lines: Vec<String>,
}

impl Report<'_> {
    fn add(&mut self, place: &str, change: &str, remedy: &str) {
        self.lines.push(format!("{place}: {change}. {remedy}"));
    }

    fn changes(&mut self, place: &str, pairs: &[(Format, &Type, &Type)], remedy: &str) {
        for (format, was, is) in pairs.iter().copied() {
            let (compared, found) = (BTreeSet::new(), BTreeSet::new());
            let mut comparison = Comparison { old: self.old, new: self.new, format, compared, found };
            comparison.types("its type", was, is);
            comparison.found.iter().for_each(|change| self.add(place, change, remedy));
        }
    }

    fn rows(&mut self, place: &str, was: &Tree, is: &Tree, remedy: &str) {
        let pairs = [(Format::Fixed, &was.key, &is.key), (Format::Codec, &was.value, &is.value)];
        self.changes(place, &pairs, remedy);
    }

    fn service(&mut self, name: &str, old: &Service, new: &Service) {
        for (nth, migration) in old.migrations.iter().enumerate() {
            if new.migrations.get(nth).is_none_or(|now| now.name != migration.name) {
                let change = format!("migration {} is no longer `{}`", nth + 1, migration.name);
                self.add(name, &change, "States record migrations by name and order: only append to them.");
            }
        }
        let added = new.migrations.iter().filter(|one| old.migrations.iter().all(|had| had.name != one.name));
        let migrate = match name {
            KERNEL => ONLY_APPEND,
            _ => "Append instead, or add a migration of this tree to `Service::MIGRATIONS`.",
        };
        for (prefix, was) in &old.trees {
            let kind = if was.index_version.is_some() { "index" } else { "tree" };
            let place = format!("{kind} `{}` of {name}", was.name);
            let is = new.trees.get(prefix);
            let is_same =
                |is: &Tree| is.name == was.name && is.index_version.is_some() == was.index_version.is_some();
            if let Some(other) = is.filter(|is| !is_same(is)) {
                let change = format!("its prefix {prefix} is reused by `{}`", other.name);
                self.add(&place, &change, "Take a new prefix, or keep the name if it is the same tree.");
                continue;
            }
            // The first step that the release lacks reads the release's rows. Later steps get the results.
            match (was.index_version, is, added.clone().find(|migration| migration.prefix == *prefix)) {
                (None, _, Some(first)) => {
                    let remedy = format!("The migration `{}` must read the released form.", first.name);
                    self.rows(&place, was, &first.source, &remedy);
                }
                (None, Some(is), None) => self.rows(&place, was, is, migrate),
                (None, None, None) => self.add(&place, "it was removed, but its rows remain", migrate),
                (Some(version), Some(is), _) if is.index_version == Some(version) => {
                    self.rows(&place, was, is, "Raise the version of the index.");
                }
                (Some(version), Some(is), _) if is.index_version < Some(version) => {
                    self.add(&place, &format!("its version is below {version}"), "A version only rises.");
                }
                // The kernel drops the index, or builds it again.
                (Some(_), ..) => {}
            }
        }
    }
}

/// Compares two types by their structure, so that their names and modules do not matter.
struct Comparison<'a> {
    old: &'a Schema,
    new: &'a Schema,
    format: Format,
    /// Types can be recursive.
    compared: BTreeSet<(Type, Type)>,
    found: BTreeSet<String>,
}

impl Comparison<'_> {
    /// `at` is the field or variant that has these types.
    fn types(&mut self, at: &str, was: &Type, is: &Type) {
        if !self.matches(at, was, is) {
            self.found.insert(format!("{at} was `{was}`, and is `{is}`"));
        }
    }

    /// Whether they are of the same kind. Changes within structs and enums are reported for their members.
    fn matches(&mut self, at: &str, was: &Type, is: &Type) -> bool {
        let (old, new) = (self.old.types.get(&was.name), self.new.types.get(&is.name));
        if old.map_or(&[][..], |old| &old.serde) != new.map_or(&[][..], |new| &new.serde) {
            let change = format!("{at} was `{was}`, and is `{is}` with other attributes for serde");
            self.found.insert(change);
            return true;
        }
        match (old.map(|old| &old.shape), new.map(|new| &new.shape)) {
            // A `HotelId` has the bytes of a `RoomId`, but not its meaning. If one of the names is new or gone, it is a renaming.
            (Some(Shape::Wraps(_)), Some(Shape::Wraps(_)))
                if was.name != is.name
                    && self.new.types.contains_key(&was.name)
                    && self.old.types.contains_key(&is.name) =>
            {
                false
            }
            (Some(Shape::Wraps(old)), Some(Shape::Wraps(new))) => {
                self.types(
                    &format!("the content of `{}`", is.name),
                    &old.given(&was.arguments),
                    &new.given(&is.arguments),
                );
                true
            }
            (Some(Shape::Wraps(old)), _) => self.matches(at, &old.given(&was.arguments), is),
            (_, Some(Shape::Wraps(new))) => self.matches(at, was, &new.given(&is.arguments)),
            (Some(Shape::Fields(old)), Some(Shape::Fields(new))) => {
                self.members("field", (was, old), (is, new));
                true
            }
            (Some(Shape::Variants(old)), Some(Shape::Variants(new))) => {
                self.members("variant", (was, old), (is, new));
                true
            }
            (None, None) => {
                was.name == is.name
                    && was.arguments.len() == is.arguments.len()
                    && was.arguments.iter().zip(&is.arguments).all(|(was, is)| self.matches(at, was, is))
            }
            _ => false,
        }
    }

    fn members(&mut self, kind: &str, (was, old): (&Type, &[Member]), (is, new): (&Type, &[Member])) {
        if !self.compared.insert((was.clone(), is.clone())) {
            return;
        }
        let at = |member: &Member| format!("the {kind} `{}` of `{}`", member.name, is.name);
        let mut added: BTreeSet<usize> = (0..new.len()).collect();
        for (nth, member) in old.iter().enumerate() {
            let now = match self.counterpart(old, nth, new) {
                Ok(now) => now,
                Err(change) => {
                    self.found.insert(format!("{} {change}", at(member)));
                    if self.format == Format::Json {
                        continue;
                    }
                    // All later positions differ too.
                    return;
                }
            };
            added.remove(&now);
            let now = &new[now];
            // No query is stored.
            if now.of.to_string().contains("protocol::request::Removed") && is.name.ends_with("::Query") {
                continue;
            }
            self.types(&at(now), &member.of.given(&was.arguments), &now.of.given(&is.arguments));
            if encoding(member) != encoding(now) {
                self.found.insert(format!("{} has other attributes for serde", at(now)));
            } else if self.format == Format::Json && is_optional(member) && !is_optional(now) {
                self.found.insert(format!("{} is no longer optional", at(now)));
            }
        }
        for field in added.into_iter().map(|nth| &new[nth]).filter(|_| kind == "field") {
            let flaw = match self.format {
                Format::Codec if self.has_empty_value(&field.of.given(&is.arguments)) => continue,
                Format::Codec => "its type has no empty value, as an `Option` has",
                Format::Fixed => "structs in this format cannot grow",
                Format::Json if is_optional(field) => continue,
                Format::Json => "is neither an `Option` nor `#[serde(default)]`",
            };
            self.found.insert(format!("{} is new, and {flaw}", at(field)));
        }
    }

    /// The position of the new member that reads the nth old one.
    fn counterpart(&self, old: &[Member], nth: usize, new: &[Member]) -> Result<usize, String> {
        let name = &old[nth].name;
        let namesake = new.iter().position(|member| member.name == *name);
        if self.format == Format::Json {
            let alias = || new.iter().position(|member| member.serde.contains(&format!("alias={name}")));
            return namesake.or_else(alias).ok_or_else(|| "was removed or renamed".to_owned());
        }
        let is_renamed = new.get(nth).is_some_and(|now| old.iter().all(|member| member.name != now.name));
        match namesake {
            Some(now) if now == nth => Ok(nth),
            Some(now) => Err(format!("moved from position {} to {}", nth + 1, now + 1)),
            None if is_renamed => Ok(nth),
            None => Err("was removed".to_owned()),
        }
    }

    /// Whether the codec can read the type from zeros, as it does for a field that a value lacks. A `Currency` refuses them.
    fn has_empty_value(&self, of: &Type) -> bool {
        let Some(definition) = self.new.types.get(&of.name) else {
            return match of.name.as_str() {
                "Option" | "Vec" | "BTreeMap" | "BTreeSet" => true,
                "Result" => self.has_empty_value(&of.arguments[0]),
                name => {
                    let is_plain = name.is_empty() || name.starts_with(['[', '$']);
                    (is_plain || BASIC.split(' ').any(|basic| basic == name))
                        && of.arguments.iter().all(|inner| self.has_empty_value(inner))
                }
            };
        };
        let is_empty = |inner: &Type| self.has_empty_value(&inner.given(&of.arguments));
        !definition.serde.iter().any(|attribute| attribute.starts_with("try_from"))
            && match &definition.shape {
                Shape::Fields(fields) => fields.iter().all(|field| is_empty(&field.of)),
                Shape::Variants(variants) => variants.first().is_some_and(|first| is_empty(&first.of)),
                Shape::Wraps(content) => is_empty(content),
            }
    }
}

/// Whether JSON may lack the field.
fn is_optional(field: &Member) -> bool {
    field.serde.iter().any(|one| one == "default")
        || (field.of.name == "Option" && encoding(field).is_empty())
}

fn encoding(member: &Member) -> Vec<&String> {
    let changes_bytes = |one: &&String| {
        *one != "default" && !one.starts_with("alias=") && !one.starts_with(super::marks::PREFIX)
    };
    member.serde.iter().filter(changes_bytes).collect()
}
