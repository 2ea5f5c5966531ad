//! The schema, as it is written to `schema.json`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::{Deserialize, Serialize};

/// The name under which the kernel's own trees are listed among the services.
pub const KERNEL: &str = "kernel";

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Schema {
    pub services: BTreeMap<String, Service>,
    /// Everything that is stored or sent outside the trees, by format and name. No migration can change these.
    pub values: BTreeMap<Format, BTreeMap<String, Type>>,
    /// The structs and enums in all of the above, by their paths.
    pub types: BTreeMap<String, Definition>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(default)]
pub struct Service {
    /// `Service::RULES`, or `ENGINE_RULES` for the kernel.
    pub rules: u32,
    /// Trees and indexes, by prefix.
    pub trees: BTreeMap<u8, Tree>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub migrations: Vec<Migration>,
}

impl Default for Service {
    fn default() -> Self {
        Self { rules: 1, trees: BTreeMap::new(), migrations: Vec::new() }
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Tree {
    pub name: String,
    pub key: Type,
    pub value: Type,
    /// `None` unless it is an index.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub index_version: Option<u32>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Migration {
    pub name: String,
    pub prefix: u8,
    /// The form in which it reads the rows with that prefix.
    pub source: Tree,
}

/// An encoding. It decides which changes leave existing values readable.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Format {
    /// `protocol::codec`: by position. Fields and variants can be appended.
    Codec,
    /// Keys, and the plain bincode of consensus: by position. Only variants can be appended.
    Fixed,
    /// By name. Variants and optional fields can be added.
    Json,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Definition {
    /// The attributes that change its encoding.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub serde: Vec<String>,
    #[serde(flatten)]
    pub shape: Shape,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Shape {
    Fields(Vec<Member>),
    /// The fields of a variant are a struct of their own, such as `Entry::Fire`.
    Variants(Vec<Member>),
    /// A struct with unnamed fields, which is encoded as its content.
    Wraps(Type),
}

/// A field or a variant, written as `name: Type #attribute`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub struct Member {
    pub name: String,
    pub of: Type,
    pub serde: Vec<String>,
}

/// A type with its arguments. The name of a tuple is empty, and `$0` is the first parameter of a generic definition.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub struct Type {
    pub name: String,
    pub arguments: Vec<Type>,
}

impl Schema {
    pub fn parse(text: &str) -> Self {
        serde_json::from_str(text).expect("a schema")
    }

    pub fn text(&self) -> String {
        serde_json::to_string_pretty(self).unwrap() + "\n"
    }

    /// The paths of all definitions that can occur in values of these types.
    pub fn reached<'a>(&'a self, from: impl IntoIterator<Item = &'a Type>) -> BTreeSet<String> {
        let mut open: Vec<&Type> = from.into_iter().collect();
        let mut found = BTreeSet::new();
        while let Some(one) = open.pop() {
            open.extend(&one.arguments);
            if let Some(definition) = self.types.get(&one.name)
                && found.insert(one.name.clone())
            {
                match &definition.shape {
                    Shape::Fields(members) | Shape::Variants(members) => {
                        open.extend(members.iter().map(|member| &member.of));
                    }
                    Shape::Wraps(content) => open.push(content),
                }
            }
        }
        found
    }
}

impl Type {
    pub fn new(name: impl Into<String>, arguments: Vec<Self>) -> Self {
        Self { name: name.into(), arguments }
    }

    pub fn named(name: impl Into<String>) -> Self {
        Self::new(name, Vec::new())
    }

    pub fn unit() -> Self {
        Self::named("")
    }

    /// Replaces the parameters in it by these arguments.
    pub fn given(&self, arguments: &[Self]) -> Self {
        let argument = self.name.strip_prefix('$').and_then(|nth| arguments.get(nth.parse::<usize>().ok()?));
        argument.cloned().unwrap_or_else(|| {
            Self::new(&self.name, self.arguments.iter().map(|inner| inner.given(arguments)).collect())
        })
    }

    /// Reads a type from the start of `text`, and advances it.
    fn read(text: &mut &str) -> Self {
        let (name, rest) = text.split_at(text.find(['<', '(', ',', ')', '>']).unwrap_or(text.len()));
        let mut found = Self::named(name);
        *text = rest;
        if let Some(inner) = rest.strip_prefix(['<', '(']) {
            *text = inner;
            while !text.starts_with([')', '>']) {
                assert!(!text.is_empty(), "a bracket is not closed in `{rest}`");
                found.arguments.push(Self::read(text));
                *text = text.trim_start_matches(", ");
            }
            *text = &text[1..];
        }
        found
    }
}

impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let arguments = self.arguments.iter().map(Self::to_string).collect::<Vec<_>>().join(", ");
        match self.name.as_str() {
            "" => write!(f, "({arguments})"),
            name if arguments.is_empty() => f.write_str(name),
            name => write!(f, "{name}<{arguments}>"),
        }
    }
}

impl From<String> for Type {
    fn from(text: String) -> Self {
        Self::read(&mut text.as_str())
    }
}

impl From<Type> for String {
    fn from(of: Type) -> Self {
        of.to_string()
    }
}

impl From<String> for Member {
    fn from(text: String) -> Self {
        let mut parts = text.split(" #");
        let first = parts.next().unwrap_or_default();
        let (name, mut of) = first.split_once(": ").unwrap_or((first, "()"));
        Self { name: name.to_owned(), of: Type::read(&mut of), serde: parts.map(str::to_owned).collect() }
    }
}

impl From<Member> for String {
    fn from(Member { name, of, serde }: Member) -> Self {
        let first = if of == Type::unit() { name } else { format!("{name}: {of}") };
        [vec![first], serde].concat().join(" #")
    }
}
