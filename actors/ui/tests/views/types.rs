//! The types of the views as templates see them, read from the Rust source.

use std::collections::BTreeMap;

use syn::parse::ParseStream;
use syn::visit::{self, Visit};
use syn::{Attribute, Fields, GenericArgument, Ident, ItemStruct, LitStr, PathArguments, Token, UseTree};

/// Amounts in minor units are `i64`.
const RAW: [&str; 6] = ["Money", "i64", "Currency", "Date", "Timestamp", "TimeOfDay"];

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Type {
    /// Not known, so it accepts all names.
    Any,
    /// A text, a number or a boolean.
    Plain,
    /// An amount, a date or an id, whose stored form means nothing to a reader. By its name in Rust.
    Raw(String),
    List(Box<Type>),
    Tuple(Vec<Type>),
    /// By its values.
    Map(Box<Type>),
    /// A form and its fields have the `inputs` whose members they may show.
    Struct {
        id: usize,
        arguments: Vec<Type>,
        inputs: Vec<usize>,
    },
    /// The `fields` of a form: the type of each, and the inputs.
    Members(Box<Type>, Vec<usize>),
    /// By template and name. Without a name it is the imported template.
    Macro(String, String),
}

impl Type {
    pub fn element(&self) -> Self {
        match self {
            Self::List(element) => (**element).clone(),
            Self::Tuple(parts) => parts.iter().cloned().reduce(Self::or).unwrap_or(Self::Any),
            _ => Self::Any,
        }
    }

    pub fn at(&self, position: usize) -> Self {
        match self {
            Self::Tuple(parts) if position < parts.len() => parts[position].clone(),
            _ => self.element(),
        }
    }

    /// The type of a value that has one of the two.
    pub fn or(self, other: Self) -> Self {
        match (self, other) {
            (one, other) if one == other => one,
            (raw @ Self::Raw(_), _) | (_, raw @ Self::Raw(_)) => raw,
            _ => Self::Any,
        }
    }

    fn showing(self, inputs: &[usize]) -> Self {
        match self {
            Self::Struct { id, arguments, .. } => Self::Struct { id, arguments, inputs: inputs.to_vec() },
            Self::List(element) => Self::List(element.showing(inputs).into()),
            other => other,
        }
    }
}

#[derive(Default)]
struct File {
    /// Such as `["ui", "site", "sign_up"]`.
    module: Vec<String>,
    imports: BTreeMap<String, Vec<String>>,
    /// Each `X` of a `Form<X>`.
    forms: Vec<syn::Type>,
}

struct Definition {
    file: usize,
    name: String,
    /// None for enums and aliases.
    item: Option<ItemStruct>,
}

#[derive(Default)]
pub struct Types {
    files: Vec<File>,
    definitions: Vec<Definition>,
    views: Vec<(usize, syn::Type, String)>,
}

impl Types {
    /// Adds a file, whose path begins with its crate: `ui/site/sign_up.rs`.
    pub fn add(&mut self, path: &str, source: &str) {
        let parts = path.trim_end_matches(".rs").split('/').filter(|part| !["mod", "lib"].contains(part));
        self.files.push(File { module: parts.map(str::to_owned).collect(), ..File::default() });
        self.visit_file(&syn::parse_file(source).unwrap_or_else(|error| panic!("{path}: {error}")));
    }

    /// Each view with its template.
    pub fn views(&self) -> impl Iterator<Item = (Type, &str)> {
        self.views.iter().map(|(file, view, template)| (self.of(*file, view, &[]), template.as_str()))
    }

    /// The struct with this name in a folder of `ui`, if there is one.
    pub fn named(&self, folder: &str, name: &str) -> Type {
        let home = ["ui", folder].map(str::to_owned);
        let is_it = |one: &Definition| one.name == name && self.files[one.file].module.starts_with(&home);
        self.definitions.iter().position(is_it).map_or(Type::Any, |id| self.instance(id, Vec::new()))
    }

    pub fn describe(&self, of: &Type) -> String {
        match of {
            Type::Struct { id, .. } => self.definitions[*id].name.clone(),
            Type::Members(_, inputs) => {
                let names: Vec<_> = inputs.iter().map(|id| self.definitions[*id].name.as_str()).collect();
                format!("the form of {}", names.join(" or "))
            }
            Type::Raw(kind) => kind.clone(),
            Type::List(_) | Type::Tuple(_) => "a list".to_owned(),
            _ => "a plain value".to_owned(),
        }
    }

    /// The type of an attribute; none if the type lacks it.
    pub fn attribute(&self, of: &Type, name: &str) -> Option<Type> {
        match of {
            Type::Any | Type::Macro(..) => Some(Type::Any),
            Type::Raw(kind) => match (kind.as_str(), name) {
                ("Money", "amount") => Some(Type::Raw("i64".to_owned())),
                ("Money", "currency") => Some(Type::Raw("Currency".to_owned())),
                _ => None,
            },
            Type::Plain | Type::List(_) | Type::Tuple(_) => None,
            Type::Map(value) => Some((**value).clone()),
            Type::Members(field, inputs) => {
                let found: Vec<_> = inputs.iter().filter_map(|input| self.member(*input, name)).collect();
                (!found.is_empty()).then(|| (**field).clone().showing(&found.concat()))
            }
            Type::Struct { id, arguments, inputs } => Some(match self.field(*id, arguments, name)? {
                Type::Map(field) if name == "fields" && !inputs.is_empty() => {
                    Type::Members(field, inputs.clone())
                }
                rows if name == "rows" && !inputs.is_empty() => rows.showing(inputs),
                other => other,
            }),
        }
    }

    fn field(&self, id: usize, arguments: &[Type], name: &str) -> Option<Type> {
        let (file, item) = (self.definitions[id].file, self.definitions[id].item.as_ref()?);
        let generics: Vec<_> = item.generics.type_params().map(|one| &one.ident).zip(arguments).collect();
        let mut flattened = None;
        for field in &item.fields {
            let serde = words(&field.attrs, "serde");
            let has = |word: &str| serde.contains_key(word);
            let kind = || {
                if has("with") || has("serialize_with") {
                    Type::Any
                } else {
                    self.of(file, &field.ty, &generics)
                }
            };
            if has("skip") || has("skip_serializing") {
                continue;
            } else if has("flatten") {
                flattened =
                    flattened.filter(|found| *found != Type::Any).or_else(|| self.attribute(&kind(), name));
            } else if is_called(field, serde.get("rename"), name) {
                return Some(kind());
            }
        }
        flattened
    }

    /// If an input has this member: the inputs that the member consists of.
    fn member(&self, input: usize, name: &str) -> Option<Vec<usize>> {
        let Definition { file, item, .. } = &self.definitions[input];
        item.as_ref()?.fields.iter().find_map(|field| {
            let (options, inner) = (words(&field.attrs, "input"), self.input(*file, &field.ty));
            if options.contains_key("flatten") {
                return inner.map_or(Some(Vec::new()), |inner| self.member(inner, name));
            }
            let is_it = !options.contains_key("skip") && is_called(field, options.get("name"), name);
            is_it.then(|| inner.into_iter().collect())
        })
    }

    /// The struct that derives `Input` and that a type is, or is a list or an option of.
    fn input(&self, file: usize, kind: &syn::Type) -> Option<usize> {
        let syn::Type::Path(kind) = kind else { return None };
        let own = self.find(file, &kind.path).filter(|id| self.derives(*id, "Input"));
        own.or_else(|| self.input(file, type_arguments(kind.path.segments.last()?).next()?))
    }

    /// The inputs that the forms of a file may have; none if one of them is not known.
    fn inputs_of_forms(&self, file: usize) -> Vec<usize> {
        let named: Option<Vec<_>> =
            self.files[file].forms.iter().map(|form| self.input(file, form)).collect();
        let Some(mut inputs) = named.filter(|named| !named.is_empty()) else { return Vec::new() };
        // The type of a form can also be inferred, or be named only in a submodule.
        let is_within =
            |id: usize| self.files[self.definitions[id].file].module.starts_with(&self.files[file].module);
        inputs.extend((0..self.definitions.len()).filter(|id| is_within(*id) && self.derives(*id, "Input")));
        inputs.sort_unstable();
        inputs.dedup();
        inputs
    }

    fn derives(&self, id: usize, name: &str) -> bool {
        self.definitions[id].item.as_ref().is_some_and(|item| words(&item.attrs, "derive").contains_key(name))
    }

    fn of(&self, file: usize, kind: &syn::Type, generics: &[(&Ident, &Type)]) -> Type {
        let of = |kind| self.of(file, kind, generics);
        let path = match kind {
            syn::Type::Reference(reference) => return of(&reference.elem),
            syn::Type::Array(array) => return Type::List(of(&array.elem).into()),
            syn::Type::Slice(slice) => return Type::List(of(&slice.elem).into()),
            syn::Type::Tuple(tuple) => return Type::Tuple(tuple.elems.iter().map(of).collect()),
            syn::Type::Path(path) => &path.path,
            _ => return Type::Any,
        };
        if let Some((_, argument)) = generics.iter().find(|(name, _)| path.is_ident(*name)) {
            return (*argument).clone();
        }
        let last = path.segments.last().expect("a path has a segment");
        let arguments: Vec<_> = type_arguments(last).map(of).collect();
        let inner = arguments.last().cloned().unwrap_or(Type::Any);
        match (last.ident.to_string().as_str(), self.find(file, path)) {
            (name, _) if RAW.contains(&name) || name.ends_with("Id") => Type::Raw(name.to_owned()),
            ("FormView", Some(id)) => self.instance(id, arguments).showing(&self.inputs_of_forms(file)),
            (_, Some(id)) => self.instance(id, arguments),
            ("Option" | "Box" | "Arc" | "Rc" | "Cow", _) => inner,
            ("Vec" | "VecDeque" | "BTreeSet", _) => Type::List(inner.into()),
            ("BTreeMap" | "HashMap", _) => Type::Map(inner.into()),
            ("String", _) => Type::Plain,
            // The primitive types.
            (name, _) if name.starts_with(char::is_lowercase) => Type::Plain,
            _ => Type::Any,
        }
    }

    fn instance(&self, id: usize, arguments: Vec<Type>) -> Type {
        let Some(item) = self.definitions[id].item.as_ref().filter(|_| self.derives(id, "Serialize")) else {
            return Type::Any;
        };
        let serde = words(&item.attrs, "serde");
        let is_reshaped =
            ["into", "transparent", "tag", "rename_all"].iter().any(|word| serde.contains_key(*word));
        match item.fields {
            Fields::Named(_) if !is_reshaped => Type::Struct { id, arguments, inputs: Vec::new() },
            _ => Type::Any,
        }
    }

    /// The definition that a path means: that of the same file, or the one nearest to the module that it is imported from.
    fn find(&self, file: usize, path: &syn::Path) -> Option<usize> {
        let File { module, imports, .. } = &self.files[file];
        let mut path: Vec<String> = path.segments.iter().map(|segment| segment.ident.to_string()).collect();
        let is_own = |one: &Definition| one.file == file && path == [one.name.as_str()];
        if let Some(own) = self.definitions.iter().position(is_own) {
            return Some(own);
        }
        if let Some(imported) = imports.get(&path[0]) {
            path.splice(..1, imported.clone());
        }
        let name = path.pop()?;
        let is_child =
            |first| self.files.iter().any(|other| other.module.split_last() == Some((first, module)));
        let mut home = match path.first() {
            Some(first) if !["crate", "super", "self"].contains(&first.as_str()) && !is_child(first) => {
                Vec::new()
            }
            _ => module.clone(),
        };
        for part in path {
            match part.as_str() {
                "crate" => home.truncate(1),
                "super" => home.truncate(home.len() - 1),
                "self" => {}
                _ => home.push(part),
            }
        }
        let nearness = |one: &Definition| {
            let module = &self.files[one.file].module;
            (module.iter().zip(&home).take_while(|(left, right)| left == right).count(), *module == home)
        };
        let namesakes = self.definitions.iter().enumerate().filter(|(_, one)| one.name == name);
        let mut found: Vec<_> = namesakes.map(|(id, one)| (nearness(one), id)).collect();
        found.sort_unstable();
        let (best, id) = found.pop()?;
        (best.0 > 0 && found.last().is_none_or(|(second, _)| *second < best)).then_some(id)
    }

    fn define(&mut self, name: &Ident, item: Option<ItemStruct>) {
        self.definitions.push(Definition { file: self.files.len() - 1, name: name.to_string(), item });
    }

    fn file(&mut self) -> &mut File {
        self.files.last_mut().expect("a file is being read")
    }

    fn import(&mut self, mut path: Vec<String>, tree: &UseTree) {
        let (name, alias) = match tree {
            UseTree::Path(further) => {
                path.push(further.ident.to_string());
                return self.import(path, &further.tree);
            }
            UseTree::Group(group) => {
                return group.items.iter().for_each(|one| self.import(path.clone(), one));
            }
            UseTree::Glob(_) => return,
            UseTree::Name(one) => (&one.ident, None),
            UseTree::Rename(one) => (&one.ident, Some(one.rename.to_string())),
        };
        path.extend((name != "self").then(|| name.to_string()));
        self.file().imports.insert(alias.or(path.last().cloned()).unwrap_or_default(), path);
    }
}

impl Visit<'_> for Types {
    fn visit_item(&mut self, item: &syn::Item) {
        match item {
            syn::Item::Mod(module) if module.ident == "tests" => return,
            syn::Item::Struct(item) => self.define(&item.ident, Some(item.clone())),
            syn::Item::Enum(item) => self.define(&item.ident, None),
            syn::Item::Type(item) => self.define(&item.ident, None),
            syn::Item::Use(item) => self.import(Vec::new(), &item.tree),
            _ => {}
        }
        visit::visit_item(self, item);
    }

    fn visit_macro(&mut self, call: &syn::Macro) {
        if call.path.segments.last().is_some_and(|last| last.ident == "template") {
            let parts = |input: ParseStream<'_>| {
                Ok((input.parse()?, input.parse::<Token![,]>()?, input.parse::<LitStr>()?))
            };
            let (view, _, template) = call.parse_body_with(parts).expect("a type and a template");
            self.views.push((self.files.len() - 1, view, template.value()));
        }
    }

    fn visit_path_segment(&mut self, segment: &syn::PathSegment) {
        if segment.ident == "Form" {
            self.file().forms.extend(type_arguments(segment).cloned());
        }
        visit::visit_path_segment(self, segment);
    }
}

fn type_arguments(segment: &syn::PathSegment) -> impl Iterator<Item = &syn::Type> {
    let arguments = match &segment.arguments {
        PathArguments::AngleBracketed(list) => Some(&list.args),
        _ => None,
    };
    arguments.into_iter().flatten().filter_map(|argument| match argument {
        GenericArgument::Type(kind) => Some(kind),
        _ => None,
    })
}

/// The words in the attributes with this name, each with its text if it has one: `#[serde(flatten, rename = "x")]`.
fn words(attributes: &[Attribute], name: &str) -> BTreeMap<String, String> {
    let lists = attributes
        .iter()
        .filter(|one| one.path().is_ident(name))
        .filter_map(|one| one.meta.require_list().ok());
    let mut found = BTreeMap::new();
    for list in lists {
        for part in list.tokens.to_string().split(',') {
            let (path, text) = part.split_once('=').unwrap_or((part, ""));
            let word = path.rsplit(':').next().unwrap_or(path);
            found.insert(word.trim().to_owned(), text.trim().trim_matches('"').to_owned());
        }
    }
    found
}

fn is_called(field: &syn::Field, renamed: Option<&String>, name: &str) -> bool {
    let own = || field.ident.as_ref().is_some_and(|own| own.to_string().trim_start_matches("r#") == name);
    renamed.map_or_else(own, |renamed| renamed == name)
}
