//! Finds everything that is stored or sent.
//!
//! Services declare their trees, migrations, contracts, effects and timers. The kernel's trees and packed seals are constants.
//! Nothing declares a message between nodes, a file or a sealed struct, but each of them derives `Deserialize`. So every such
//! type that no declaration reaches is a root of its own, in the format that `formats.toml` states for its module.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use syn::{Expr, ImplItem, Item, ItemConst, ItemImpl, Lit};

use super::model::{Format, KERNEL, Migration, Schema, Service, Shape, Tree, Type};
use super::source::{Source, last};
use super::types::{Types, constant, derives_deserialize, evaluate, number, type_arguments};

/// The contents of `formats.toml`, which explains them.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Formats {
    pub formats: BTreeMap<String, Vec<Format>>,
    pub exempt: BTreeMap<String, String>,
    pub renamed: BTreeMap<String, String>,
    pub retired: BTreeMap<String, String>,
}

/// # Errors
/// The types that `formats` does not cover, and its entries that name nothing.
pub fn schema(source: &Source, formats: &Formats) -> Result<Schema, Vec<String>> {
    let types = Types { source, definitions: BTreeMap::new() };
    let mut roots = Roots { source, types, schema: Schema::default() };
    for (path, module) in &source.modules {
        module.services.iter().for_each(|service| roots.service(path, service));
        for item in module.items.values() {
            if let Item::Const(constant) = item {
                roots.constant(path, constant);
            }
        }
    }
    roots.schema.types = roots.types.definitions.clone();
    let mut undeclared = roots.undeclared(formats)?;
    undeclared.extend(cursors(&roots.schema).into_iter().map(|path| (Format::Json, path)));
    let mut schema = Schema { types: roots.types.definitions, ..roots.schema };
    add_outermost(&mut schema, &undeclared);
    Ok(schema)
}

struct Roots<'a> {
    source: &'a Source,
    types: Types<'a>,
    schema: Schema,
}

impl Roots<'_> {
    fn service(&mut self, module: &str, implementation: &ItemImpl) {
        let mut service = Service::default();
        let mut values = Vec::new();
        let mut name = String::new();
        for item in &implementation.items {
            match item {
                ImplItem::Type(one) if one.ident == "Contract" => {
                    let syn::Type::Path(contract) = &one.ty else { panic!("not a contract") };
                    let path = self.source.resolve(module, &contract.path).expect("a contract");
                    let (module, contract) = path.rsplit_once("::").unwrap();
                    let (own, messages) = &self.source.modules[module].contracts[contract];
                    let messages = messages.iter().map(|message| self.types.convert(module, message));
                    let kinds = ["commands", "replies", "queries", "answers", "refusals"];
                    values.extend(kinds.into_iter().zip(messages));
                    name.clone_from(own);
                }
                ImplItem::Type(one) if one.ident == "Effect" => {
                    values.push(("effects", self.types.convert(module, &one.ty)));
                }
                ImplItem::Type(one) if one.ident == "Timer" => {
                    values.push(("timers", self.types.convert(module, &one.ty)));
                }
                ImplItem::Const(one) if one.ident == "RULES" => {
                    service.rules = number(self.source, module, &one.expr);
                }
                ImplItem::Const(one) if one.ident == "TREES" => service.trees = self.trees(module, &one.expr),
                ImplItem::Const(one) if one.ident == "MIGRATIONS" => {
                    let (module, list) = elements(self.source, module, &one.expr);
                    service.migrations = list.iter().map(|step| self.migration(&module, step)).collect();
                }
                _ => {}
            }
        }
        let values = values.into_iter().map(|(kind, of)| (format!("{kind} of {name}"), of));
        self.schema.values.entry(Format::Codec).or_default().extend(values);
        self.schema.services.insert(name, service);
    }

    /// `&[state::TREES, reviews::TREES]`
    fn trees(&mut self, module: &str, list: &Expr) -> BTreeMap<u8, Tree> {
        let source = self.source;
        let (module, list) = elements(source, module, list);
        let mut trees = BTreeMap::new();
        for element in list {
            let Expr::Path(name) = element else {
                panic!("the schema expects `module::TREES` in `{module}`")
            };
            let mut path = name.path.clone();
            path.segments.pop();
            let declaring = source.resolve(&module, &path).unwrap_or_else(|| module.clone());
            let found = &source.modules[&declaring];
            assert!(!found.trees.is_empty(), "`{declaring}` has no `trees!`");
            for name in &found.trees {
                let Item::Const(declaration) = &found.items[name] else { unreachable!() };
                trees.extend([self.tree(&declaring, declaration)]);
            }
        }
        trees
    }

    /// `const ROOMS: Tree<RoomId, Room> = Tree::new(53, "rooms").finished();`, or an index.
    fn tree(&mut self, module: &str, declaration: &ItemConst) -> (u8, Tree) {
        let (aliasing, of) = unaliased(self.source, module, &declaration.ty);
        let kind = last(of);
        let mut types = type_arguments(of).map(|inner| self.types.convert(&aliasing, inner));
        let key = types.next().expect("a key");
        let value = types.next().unwrap_or(if kind == "Counter" { Type::named("u64") } else { Type::unit() });
        let mut index_version = (kind != "Tree").then_some(1);
        let mut expression = &*declaration.expr;
        while let Expr::MethodCall(call) = expression {
            if call.method == "version" {
                index_version = Some(number(self.source, module, &call.args[0]));
            }
            expression = &call.receiver;
        }
        let Expr::Call(new) = expression else { panic!("`{}` is not a tree", declaration.ident) };
        let name = text(self.source, module, &new.args[1]);
        (number(self.source, module, &new.args[0]), Tree { name, key, value, index_version })
    }

    /// `Migration::new("name", &OLD_ROOMS.rewrite(…))`
    fn migration(&mut self, module: &str, step: &Expr) -> Migration {
        let source = self.source;
        if let (module, Expr::Call(new)) = evaluate(source, module, step)
            && let (inner, Expr::MethodCall(rewrite)) = evaluate(source, &module, &new.args[1])
            && let Expr::Path(tree) = &*rewrite.receiver
        {
            let (declaring, declaration) = constant(source, &inner, &tree.path);
            let (prefix, tree) = self.tree(&declaring, declaration);
            return Migration { name: text(source, &module, &new.args[0]), prefix, source: tree };
        }
        panic!("the schema expects `Migration::new(\"name\", &TREE.rewrite(…))` in `{module}`")
    }

    /// A tree of the kernel, the number of its rules, or `const NEW: Packed<Quote> = Packed::named("offer");`.
    fn constant(&mut self, module: &str, constant: &ItemConst) {
        let syn::Type::Path(of) = &*constant.ty else { return };
        match (last(&of.path).as_str(), &*constant.expr) {
            ("Tree", _) if module.starts_with("group::") => {
                let tree = self.tree(module, constant);
                self.schema.services.entry(KERNEL.to_owned()).or_default().trees.extend([tree]);
            }
            ("u32", value) if constant.ident == "ENGINE_RULES" => {
                let rules = number(self.source, module, value);
                self.schema.services.entry(KERNEL.to_owned()).or_default().rules = rules;
            }
            ("Packed", Expr::Call(named)) => {
                let name = format!("sealed {}", text(self.source, module, &named.args[0]));
                let content = self.types.convert(module, type_arguments(&of.path).next().expect("a type"));
                self.schema.values.entry(Format::Codec).or_default().insert(name, content);
            }
            _ => {}
        }
    }

    /// The types that derive `Deserialize` and are not reached yet, or that `formats` names exactly.
    fn undeclared(&mut self, formats: &Formats) -> Result<BTreeSet<(Format, String)>, Vec<String>> {
        let places: BTreeSet<_> = formats.formats.keys().chain(formats.exempt.keys()).collect();
        let (mut found, mut homeless) = (BTreeSet::new(), Vec::new());
        for (module, contents) in &self.source.modules {
            for (name, _) in contents.items.iter().filter(|(_, item)| derives_deserialize(item)) {
                let path = format!("{module}::{name}");
                if self.schema.types.contains_key(&path) && !places.contains(&path) {
                    continue;
                }
                let within = |place: &&&String| format!("{path}::").starts_with(&format!("{place}::"));
                let Some(place) = places.iter().rfind(within) else {
                    homeless.push(path);
                    continue;
                };
                for format in formats.formats.get(*place).into_iter().flatten() {
                    self.types.define(&path, Vec::new());
                    found.insert((*format, path.clone()));
                }
            }
        }
        homeless.retain(|path| !self.types.definitions.contains_key(path));
        let homeless = homeless.iter().map(|path| format!("`{path}` is read from bytes: state its format"));
        let exists =
            |place: &str| self.source.modules.contains_key(place) || self.source.item(place).is_some();
        let unknown = places.iter().filter(|place| !exists(place));
        let unknown = unknown.map(|place| format!("`{place}` is neither a module nor a type"));
        let errors: Vec<_> = homeless.chain(unknown).collect();
        if errors.is_empty() { Ok(found) } else { Err(errors) }
    }
}

/// The cursor of a list is the `after` or `before` of its query, sealed as JSON.
fn cursors(schema: &Schema) -> BTreeSet<String> {
    let values = schema.values.values().flatten();
    let queries = values.filter(|(name, _)| name.starts_with("queries of ")).map(|(_, of)| of);
    let mut positions = Vec::new();
    for path in schema.reached(queries) {
        if let Shape::Fields(fields) = &schema.types[&path].shape {
            let named = fields.iter().filter(|field| ["after", "before"].contains(&field.name.as_str()));
            positions.extend(named.map(|field| &field.of));
        }
    }
    schema.reached(positions)
}

/// Lists the types that no other of the same format contains. The inner ones are compared as parts of those, and so can be
/// renamed.
fn add_outermost(schema: &mut Schema, types: &BTreeSet<(Format, String)>) {
    let reached = |path: &String| schema.reached([&Type::named(path)]);
    let mut outermost: BTreeMap<_, _> = types.iter().map(|one| (one, reached(&one.1))).collect();
    for one @ (format, path) in types {
        if outermost.iter().any(|(other, inner)| other.0 == *format && *other != one && inner.contains(path))
        {
            outermost.remove(one);
        }
    }
    for (format, path) in outermost.into_keys() {
        schema.values.entry(*format).or_default().insert(path.clone(), Type::named(path));
    }
}

/// The type behind aliases without parameters, and the module in which it is written.
fn unaliased<'a>(source: &'a Source, module: &str, of: &'a syn::Type) -> (String, &'a syn::Path) {
    let syn::Type::Path(of) = of else { panic!("the schema expects a tree in `{module}`") };
    match source.item(&source.resolve(module, &of.path).unwrap_or_default()) {
        Some((module, Item::Type(alias))) if alias.generics.params.is_empty() => {
            unaliased(source, module, &alias.ty)
        }
        _ => (module.to_owned(), &of.path),
    }
}

fn elements<'a>(source: &'a Source, module: &str, list: &'a Expr) -> (String, Vec<&'a Expr>) {
    match evaluate(source, module, list) {
        (module, Expr::Array(array)) => (module, array.elems.iter().collect()),
        _ => panic!("the schema needs a plain list in `{module}`"),
    }
}

fn text(source: &Source, module: &str, of: &Expr) -> String {
    match evaluate(source, module, of).1 {
        Expr::Lit(syn::ExprLit { lit: Lit::Str(text), .. }) => text.value(),
        _ => panic!("the schema needs a plain text in `{module}`"),
    }
}
