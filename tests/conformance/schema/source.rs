//! The items in the program's source, and the meaning of the paths in them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::LazyLock;

use proc_macro2::{TokenStream, TokenTree};
use regex::Regex;
use syn::{Attribute, ImplItem, Item, ItemImpl, ItemMacro, Stmt, UseTree, Visibility};

/// Other files are not parsed, to save time. A name that is defined in one of them cannot be resolved, which fails the test.
static RELEVANT: LazyLock<Regex> = LazyLock::new(|| {
    let words = r"Deserialize|storekey::|Packed<|Tree<|trees!|Migration|Service for";
    Regex::new(&format!(r"(?m){words}|^(pub\S* )?(mod [a-z_0-9]+;|type )|^pub\S* use ")).unwrap()
});

/// A macro that defines an enum, or one struct for each name that it is given.
static DEFINED_BY_MACRO: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"Deserialize[^\]]*\] pub (?:enum (\w+) |struct \$ ?name (\([^)]*\)))").unwrap()
});

#[derive(Default)]
pub struct Source {
    /// By path, such as `contracts::auth`. The body of a function counts as a module.
    pub modules: BTreeMap<String, Module>,
}

#[derive(Default)]
pub struct Module {
    /// Structs, enums, aliases and constants, by name.
    pub items: BTreeMap<String, Item>,
    /// The constants in `trees!`.
    pub trees: Vec<String>,
    /// The implementations of `Service`.
    pub services: Vec<ItemImpl>,
    /// The name of the service, and the types of its messages, for each `contract!` by its struct.
    pub contracts: BTreeMap<String, (String, Vec<syn::Type>)>,
    imports: Vec<(String, Vec<String>)>,
    /// The names that it imports without `pub`.
    private_imports: BTreeSet<String>,
    globs: Vec<Vec<String>>,
}

impl Source {
    /// All crates of a workspace, apart from those in `tests/`.
    pub fn of(workspace: &Path) -> Self {
        let manifest: toml::Table = read(&workspace.join("Cargo.toml")).parse().unwrap();
        let mut source = Self::default();
        source.add_file("auberge", &workspace.join("src/main.rs"), &workspace.join("src"));
        for (name, dependency) in manifest["workspace"]["dependencies"].as_table().unwrap() {
            let path = dependency.get("path").and_then(toml::Value::as_str);
            let Some(path) = path.filter(|path| !path.starts_with("tests/")) else { continue };
            let folder = workspace.join(path);
            let folder = if folder.join("lib.rs").is_file() { folder } else { folder.join("src") };
            source.add_file(&name.replace('-', "_"), &folder.join("lib.rs"), &folder);
        }
        source
    }

    /// One crate, whose modules are inline.
    pub fn of_text(name: &str, text: &str) -> Self {
        let mut source = Self::default();
        source.add(name, syn::parse_file(text).expect("Rust").items, Path::new(""));
        source
    }

    /// The item with this full path, and its module.
    pub fn item<'a>(&self, path: &'a str) -> Option<(&'a str, &Item)> {
        let (module, name) = path.rsplit_once("::")?;
        Some((module, self.modules.get(module)?.items.get(name)?))
    }

    /// The full path of the item or module that `path` means in `module`. `None` if the workspace does not define it.
    pub fn resolve(&self, module: &str, path: &syn::Path) -> Option<String> {
        let path: Vec<_> = path.segments.iter().map(|segment| segment.ident.to_string()).collect();
        self.follow(module, &path, &mut BTreeSet::new())
    }

    /// `asked` has the names that are being looked up, since imports can form cycles.
    fn follow(&self, module: &str, path: &[String], asked: &mut BTreeSet<String>) -> Option<String> {
        let (first, rest) = path.split_first()?;
        let start = match first.as_str() {
            "crate" => module.split("::").next().map(str::to_owned),
            _ => self.member(module, first, asked),
        };
        let start = start.or_else(|| self.modules.contains_key(first).then(|| first.clone()))?;
        rest.iter().try_fold(start, |module, name| self.member(&module, name, asked))
    }

    fn member(&self, module: &str, name: &str, asked: &mut BTreeSet<String>) -> Option<String> {
        let (found, path) = (self.modules.get(module)?, format!("{module}::{name}"));
        match name {
            "self" => return Some(module.to_owned()),
            "super" => return module.rsplit_once("::").map(|(parent, _)| parent.to_owned()),
            _ if found.items.contains_key(name) || self.modules.contains_key(&path) => return Some(path),
            _ if !asked.insert(path.clone()) => return None,
            _ => {}
        }
        let mut imports = found.imports.iter().filter(|(own, _)| own == name).peekable();
        let resolved = match imports.peek() {
            Some(_) => imports.find_map(|(_, import)| self.follow(module, import, asked)),
            None => found.globs.iter().find_map(|glob| {
                let from = self.follow(module, glob, asked)?;
                // Only a module inside another sees its private imports.
                let is_inside = module.starts_with(&format!("{from}::"));
                if !is_inside && self.modules.get(&from)?.private_imports.contains(name) {
                    return None;
                }
                self.member(&from, name, asked)
            }),
        };
        asked.remove(&path);
        resolved
    }

    /// `folder` has the files of its submodules.
    fn add_file(&mut self, path: &str, file: &Path, folder: &Path) {
        let text = read(file);
        let text = if RELEVANT.is_match(&text) { text.as_str() } else { "" };
        let parsed = syn::parse_file(text).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        self.add(path, parsed.items, folder);
    }

    fn add(&mut self, path: &str, mut items: Vec<Item>, folder: &Path) {
        let mut module = Module::default();
        let mut macros = BTreeMap::new();
        items.reverse();
        while let Some(item) = items.pop() {
            let name = match &item {
                Item::Struct(one) if is_released(&one.attrs) => one.ident.to_string(),
                Item::Enum(one) if is_released(&one.attrs) => one.ident.to_string(),
                Item::Type(one) if is_released(&one.attrs) => one.ident.to_string(),
                Item::Const(one) if is_released(&one.attrs) => one.ident.to_string(),
                Item::Macro(one) if is_released(&one.attrs) => {
                    items.extend(module.expand(one, &mut macros));
                    continue;
                }
                _ => {
                    self.add_unnamed(path, &mut module, item, folder);
                    continue;
                }
            };
            module.items.insert(name, item);
        }
        self.modules.insert(path.to_owned(), module);
    }

    fn add_unnamed(&mut self, path: &str, module: &mut Module, item: Item, folder: &Path) {
        match item {
            Item::Use(one) if is_released(&one.attrs) => {
                let known = module.imports.len();
                module.import(&one.tree, Vec::new());
                if matches!(one.vis, Visibility::Inherited) {
                    module
                        .private_imports
                        .extend(module.imports[known..].iter().map(|(name, _)| name.clone()));
                }
            }
            // The kernel's test benches are compiled for a release, but not linked into it.
            Item::Mod(one) if is_released(&one.attrs) && one.ident != "testing" => {
                let (path, folder) = (format!("{path}::{}", one.ident), folder.join(one.ident.to_string()));
                let file = Some(folder.with_extension("rs")).filter(|file| file.is_file());
                match one.content {
                    Some((_, items)) => self.add(&path, items, &folder),
                    None => self.add_file(&path, &file.unwrap_or_else(|| folder.join("mod.rs")), &folder),
                }
            }
            Item::Fn(one) if is_released(&one.attrs) => self.add_body(path, &one.sig.ident, &one.block),
            Item::Impl(one) if is_released(&one.attrs) => {
                for item in &one.items {
                    if let ImplItem::Fn(function) = item {
                        self.add_body(path, &function.sig.ident, &function.block);
                    }
                }
                let has_contract =
                    |item: &ImplItem| matches!(item, ImplItem::Type(of) if of.ident == "Contract");
                let implemented = one.trait_.as_ref().map(|(name, _)| last(name));
                if implemented.as_deref() == Some("Service") && one.items.iter().any(has_contract) {
                    module.services.push(one);
                }
            }
            _ => {}
        }
    }

    fn add_body(&mut self, module: &str, function: &syn::Ident, body: &syn::Block) {
        let types = body.stmts.iter().filter_map(|statement| match statement {
            Stmt::Item(item @ (Item::Struct(_) | Item::Enum(_))) => Some(item.clone()),
            _ => None,
        });
        let mut items: Vec<_> = types.collect();
        if !items.is_empty() {
            items.extend(parse("use super::*;"));
            self.add(&format!("{module}::fn_{function}"), items, Path::new(""));
        }
    }
}

impl Module {
    fn import(&mut self, tree: &UseTree, mut path: Vec<String>) {
        let (name, alias) = match tree {
            UseTree::Path(one) => {
                return self.import(&one.tree, [path, vec![one.ident.to_string()]].concat());
            }
            UseTree::Group(all) => return all.items.iter().for_each(|one| self.import(one, path.clone())),
            UseTree::Glob(_) => return self.globs.push(path),
            UseTree::Name(one) => (&one.ident, None),
            UseTree::Rename(one) => (&one.ident, Some(one.rename.to_string())),
        };
        if name != "self" {
            path.push(name.to_string());
        }
        self.imports.push((alias.unwrap_or_else(|| path[path.len() - 1].clone()), path));
    }

    /// The items that a macro defines. `macros` has the module's own that derive `Deserialize`.
    fn expand(&mut self, item: &ItemMacro, macros: &mut BTreeMap<String, String>) -> Vec<Item> {
        let tokens = &item.mac.tokens;
        match (last(&item.mac.path).as_str(), &item.ident) {
            ("macro_rules", Some(name)) => {
                let body = tokens.to_string();
                if body.contains("derive") && body.contains("Deserialize") {
                    assert!(DEFINED_BY_MACRO.is_match(&body), "the schema cannot expand the macro `{name}`");
                    macros.insert(name.to_string(), body);
                }
                Vec::new()
            }
            ("trees", _) => {
                let items = parse(&tokens.to_string());
                self.trees.extend(items.iter().filter_map(|item| match item {
                    Item::Const(one) => Some(one.ident.to_string()),
                    _ => None,
                }));
                items
            }
            ("contract", _) => self.expand_contract(tokens),
            (name, _) => {
                let Some(found) = macros.get(name).and_then(|body| DEFINED_BY_MACRO.captures(body)) else {
                    return Vec::new();
                };
                let names = tokens.clone().into_iter().filter(|token| matches!(token, TokenTree::Ident(_)));
                let names: Vec<_> = names.map(|name| name.to_string()).collect();
                let derive = "#[derive(Deserialize)]";
                parse(&match found.get(1) {
                    Some(name) => format!("{derive} enum {} {{ {} }}", name.as_str(), names.join(",")),
                    None => {
                        names.iter().map(|name| format!("{derive} struct {name}{};", &found[2])).collect()
                    }
                })
            }
        }
    }

    /// `struct Name = "service"; refusal Type;`, then the enums of commands, replies, queries and answers.
    fn expand_contract(&mut self, tokens: &TokenStream) -> Vec<Item> {
        let tokens: Vec<_> = tokens.clone().into_iter().map(|token| token.to_string()).collect();
        let parts: Vec<_> = tokens.splitn(3, |token| token == ";").collect();
        let [[.., name, _, service], [_, refusal @ ..], enums] = parts[..] else { panic!("not a contract") };
        let mut items = parse(&enums.join(" "));
        let mut messages = Vec::new();
        for item in &mut items {
            let Item::Enum(list) = item else { panic!("the contract `{name}` has more than enums") };
            messages.push(syn::parse_str(&list.ident.to_string()).unwrap());
            for variant in list.variants.iter_mut().filter(|variant| variant.fields.is_empty()) {
                variant.fields =
                    syn::Fields::Unnamed(syn::parse_str(&format!("({})", variant.ident)).unwrap());
            }
        }
        messages.push(syn::parse_str(&refusal.concat()).unwrap());
        self.contracts.insert(name.clone(), (service.trim_matches('"').to_owned(), messages));
        items.extend(parse(&format!("struct {name};")));
        items
    }
}

/// Whether a release has the item with these attributes.
pub fn is_released(attributes: &[Attribute]) -> bool {
    let unreleased = ["test", "debug_assertions"];
    !arguments(attributes, "cfg").iter().any(|condition| unreleased.contains(&condition.as_str()))
}

/// The arguments of all attributes with this name, as text: `default` and `rename = "id"`.
pub fn arguments(attributes: &[Attribute], name: &str) -> Vec<String> {
    let named = attributes.iter().filter(|attribute| attribute.path().is_ident(name));
    let lists = named.filter_map(|attribute| Some(attribute.meta.require_list().ok()?.tokens.to_string()));
    lists.flat_map(|list| list.split(',').map(|one| one.trim().to_owned()).collect::<Vec<_>>()).collect()
}

pub fn last(path: &syn::Path) -> String {
    path.segments.last().expect("a path").ident.to_string()
}

fn parse(text: &str) -> Vec<Item> {
    syn::parse_file(text).unwrap_or_else(|error| panic!("{error}: {text}")).items
}

fn read(file: &Path) -> String {
    std::fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}
