//! Turns the types of the source into those of the schema.

use std::collections::BTreeMap;

use syn::{Attribute, Expr, Fields, GenericArgument, Generics, Item, Lit, PathArguments};

use super::model::{Definition, Member, Shape, Type};
use super::source::{Source, arguments, is_released, last};

/// Types of Rust and of libraries. Their encoding does not change, and all-zero bytes are a value of each.
pub const BASIC: &str = "bool char u8 u16 u32 u64 u128 usize i8 i16 i32 i64 i128 f32 f64 String Option Result Vec BTreeMap \
    BTreeSet Duration Range RangeInclusive PathBuf ByteBuf";
/// As [`BASIC`], but without an empty value.
const OTHERS: &str = "NonZeroU8 NonZeroU16 NonZeroU32 NonZeroU64 NonZeroUsize SocketAddr IpAddr Value Table";

/// Collects the definitions of the types that it converts.
pub struct Types<'a> {
    pub source: &'a Source,
    pub definitions: BTreeMap<String, Definition>,
}

/// The place where a type is written.
#[derive(Clone, Copy)]
struct Scope<'a> {
    module: &'a str,
    /// The parameters of the definition around it.
    parameters: &'a [String],
    /// The path of that definition, which `Self` means.
    around: &'a str,
}

impl Scope<'_> {
    /// The type with this path, and with the parameters of the definition.
    fn generic(self, path: &str) -> Type {
        Type::new(path, (0..self.parameters.len()).map(|nth| Type::named(format!("${nth}"))).collect())
    }
}

impl Types<'_> {
    /// A type as it is written in `module`.
    pub fn convert(&mut self, module: &str, of: &syn::Type) -> Type {
        self.within(Scope { module, parameters: &[], around: "" }, of)
    }

    /// The struct, enum or alias with this full path. Parameters without a default stay open.
    pub fn define(&mut self, path: &str, mut given: Vec<Type>) -> Type {
        let source = self.source;
        let (module, item) = source.item(path).unwrap_or_else(|| panic!("`{path}` is not a type"));
        let (generics, attributes): (&Generics, &[Attribute]) = match item {
            Item::Struct(one) => (&one.generics, &one.attrs),
            Item::Enum(one) => (&one.generics, &one.attrs),
            Item::Type(one) => (&one.generics, &one.attrs),
            _ => panic!("`{path}` is not a type"),
        };
        let parameters: Vec<_> = generics.type_params().map(|one| one.ident.to_string()).collect();
        let scope = Scope { module, parameters: &parameters, around: path };
        let defaults = generics.type_params().skip(given.len()).map_while(|one| one.default.as_ref());
        given.extend(defaults.map(|(_, default)| self.within(scope, default)).collect::<Vec<_>>());
        if let Item::Type(alias) = item {
            return self.within(scope, &alias.ty).given(&given);
        }
        if !self.definitions.contains_key(path) {
            // A placeholder, since a type can contain itself.
            self.insert(path, Vec::new(), Shape::Fields(Vec::new()));
            let shape = match item {
                Item::Struct(one) => self.fields(scope, &one.fields, attributes),
                Item::Enum(one) => self.variants(scope, one),
                _ => unreachable!(),
            };
            let mut serde = arguments(attributes, "serde");
            serde.retain(|one| !["default", "deny_unknown_fields", "rename"].contains(&word(one)));
            if !derives_deserialize(item) {
                serde.push("by hand".to_owned());
            }
            self.insert(path, serde.iter().map(|one| compact(one)).collect(), shape);
        }
        Type::new(path, given)
    }

    fn insert(&mut self, path: &str, serde: Vec<String>, shape: Shape) {
        self.definitions.insert(path.to_owned(), Definition { serde, shape });
    }

    fn variants(&mut self, scope: Scope<'_>, of: &syn::ItemEnum) -> Shape {
        let mut members = Vec::new();
        for variant in of.variants.iter().filter(|variant| is_encoded(&variant.attrs)) {
            let content = match (&variant.fields, self.fields(scope, &variant.fields, &[])) {
                (Fields::Unit, _) => Type::unit(),
                (_, Shape::Wraps(content)) => content,
                (_, fields) => {
                    let path = format!("{}::{}", scope.around, variant.ident);
                    self.insert(&path, Vec::new(), fields);
                    scope.generic(&path)
                }
            };
            members.push(member(&variant.ident, content, arguments(&variant.attrs, "serde")));
        }
        Shape::Variants(members)
    }

    /// `outer` has the attributes of the struct.
    fn fields(&mut self, scope: Scope<'_>, fields: &Fields, outer: &[Attribute]) -> Shape {
        let encoded = fields.iter().filter(|field| is_encoded(&field.attrs));
        if let Fields::Unnamed(_) = fields {
            let mut types: Vec<_> = encoded.map(|field| self.within(scope, &field.ty)).collect();
            return Shape::Wraps(if types.len() == 1 { types.remove(0) } else { Type::new("", types) });
        }
        let default = arguments(outer, "serde").into_iter().find(|one| word(one) == "default");
        let members = encoded.map(|field| {
            let serde = arguments(&field.attrs, "serde").into_iter().chain(default.clone());
            member(field.ident.as_ref().expect("a name"), self.within(scope, &field.ty), serde.collect())
        });
        Shape::Fields(members.collect())
    }

    fn within(&mut self, scope: Scope<'_>, of: &syn::Type) -> Type {
        match of {
            syn::Type::Path(path) if path.qself.is_none() => self.path(scope, &path.path),
            syn::Type::Tuple(tuple) => {
                Type::new("", tuple.elems.iter().map(|inner| self.within(scope, inner)).collect())
            }
            syn::Type::Array(array) => {
                let length: usize = number(self.source, scope.module, &array.len);
                Type::new(format!("[{length}]"), vec![self.within(scope, &array.elem)])
            }
            syn::Type::Slice(slice) => Type::new("Vec", vec![self.within(scope, &slice.elem)]),
            syn::Type::Reference(reference) => self.within(scope, &reference.elem),
            _ => panic!("the schema cannot describe a type in `{}`", scope.module),
        }
    }

    fn path(&mut self, scope: Scope<'_>, path: &syn::Path) -> Type {
        if let Some(nth) = scope.parameters.iter().position(|name| path.is_ident(name)) {
            return Type::named(format!("${nth}"));
        }
        let mut given: Vec<_> = type_arguments(path).map(|inner| self.within(scope, inner)).collect();
        if let Some(path) = self.source.resolve(scope.module, path) {
            return self.define(&path, given);
        }
        match last(path).as_str() {
            "Box" | "Arc" | "Cow" => given.remove(0),
            "Self" => scope.generic(scope.around),
            "str" => Type::named("String"),
            "VecDeque" => Type::new("Vec", given),
            name if BASIC.split(' ').chain(OTHERS.split(' ')).any(|known| known == name) => {
                Type::new(name, given)
            }
            name => panic!(
                "the schema cannot resolve `{name}` in `{}`: if it is a library's type, add it to `OTHERS`",
                scope.module
            ),
        }
    }
}

pub fn derives_deserialize(item: &Item) -> bool {
    let attributes = match item {
        Item::Struct(one) => &one.attrs,
        Item::Enum(one) => &one.attrs,
        _ => return false,
    };
    arguments(attributes, "derive").iter().any(|name| name.ends_with("Deserialize"))
}

pub fn type_arguments(path: &syn::Path) -> impl Iterator<Item = &syn::Type> {
    let list = path.segments.last().and_then(|segment| match &segment.arguments {
        PathArguments::AngleBracketed(list) => Some(&list.args),
        _ => None,
    });
    list.into_iter().flatten().filter_map(|argument| match argument {
        GenericArgument::Type(inner) => Some(inner),
        _ => None,
    })
}

/// The expression behind references and names of constants, and the module in which it is written.
pub fn evaluate<'a>(source: &'a Source, module: &str, expression: &'a Expr) -> (String, &'a Expr) {
    match expression {
        Expr::Reference(inner) => evaluate(source, module, &inner.expr),
        Expr::Path(name) => {
            let (module, constant) = constant(source, module, &name.path);
            evaluate(source, &module, &constant.expr)
        }
        _ => (module.to_owned(), expression),
    }
}

/// The constant that `name` means in `module`, and its own module.
pub fn constant<'a>(source: &'a Source, module: &str, name: &syn::Path) -> (String, &'a syn::ItemConst) {
    let path = source.resolve(module, name).unwrap_or_default();
    match source.item(&path) {
        Some((module, Item::Const(found))) => (module.to_owned(), found),
        _ => panic!("the schema cannot find the constant `{}` of `{module}`", last(name)),
    }
}

pub fn number<N: std::str::FromStr<Err: std::fmt::Display>>(source: &Source, module: &str, of: &Expr) -> N {
    match evaluate(source, module, of).1 {
        Expr::Lit(syn::ExprLit { lit: Lit::Int(number), .. }) => number.base10_parse().unwrap(),
        _ => panic!("the schema needs a plain number in `{module}`"),
    }
}

fn is_encoded(attributes: &[Attribute]) -> bool {
    is_released(attributes) && !arguments(attributes, "serde").iter().any(|one| one == "skip")
}

fn member(name: &syn::Ident, of: Type, attributes: Vec<String>) -> Member {
    let mut member = Member { name: name.to_string(), of, serde: Vec::new() };
    for attribute in attributes {
        match word(&attribute) {
            "rename" => member.name = compact(&attribute).replace("rename=", ""),
            "default" => member.serde.push("default".to_owned()),
            "skip_serializing_if" | "" => {}
            _ => member.serde.push(compact(&attribute)),
        }
    }
    member.serde.dedup();
    member
}

/// `rename` of `rename = "id"`.
fn word(attribute: &str) -> &str {
    attribute.split(' ').next().unwrap_or_default()
}

fn compact(attribute: &str) -> String {
    attribute.replace(" = ", "=").replace('"', "")
}
