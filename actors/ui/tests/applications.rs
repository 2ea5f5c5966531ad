//! The applications are independent of each other. What two of them need is in `kit` or `parts`.

use syn::UseTree;
use syn::visit::{self, Visit};

use crate::files;

const APPLICATIONS: [&str; 4] = ["site", "desk", "operate", "setup"];
const SHARED: [&str; 2] = ["kit", "parts"];

/// The paths that a file names, with the groups of its imports expanded.
#[derive(Default)]
struct Paths {
    /// The module that is being read.
    module: Vec<String>,
    prefix: Vec<String>,
    /// Those that are in this crate, from its root.
    found: Vec<Vec<String>>,
}

impl Paths {
    fn add(&mut self, path: Vec<String>) {
        let ups = path.iter().take_while(|part| *part == "super").count();
        if ups > 0 {
            self.found.push([&self.module[..self.module.len().saturating_sub(ups)], &path[ups..]].concat());
        } else if path[0] == "crate" {
            self.found.push(path[1..].to_vec());
        }
    }
}

impl Visit<'_> for Paths {
    fn visit_item_mod(&mut self, module: &syn::ItemMod) {
        self.module.push(module.ident.to_string());
        visit::visit_item_mod(self, module);
        self.module.pop();
    }

    fn visit_use_tree(&mut self, tree: &UseTree) {
        let (UseTree::Path(syn::UsePath { ident, .. })
        | UseTree::Name(syn::UseName { ident })
        | UseTree::Rename(syn::UseRename { ident, .. })) = tree
        else {
            return visit::visit_use_tree(self, tree);
        };
        self.prefix.push(ident.to_string());
        self.add(self.prefix.clone());
        visit::visit_use_tree(self, tree);
        self.prefix.pop();
    }

    fn visit_path(&mut self, path: &syn::Path) {
        self.add(path.segments.iter().map(|segment| segment.ident.to_string()).collect());
        visit::visit_path(self, path);
    }

    /// The arguments of a macro are only tokens.
    fn visit_macro(&mut self, call: &syn::Macro) {
        self.visit_path(&call.path);
        let tokens = call.tokens.to_string().replace(" ::", "::").replace(":: ", "::");
        for word in tokens.split(|letter: char| !letter.is_alphanumeric() && !"_:".contains(letter)) {
            self.add(word.split("::").map(str::to_owned).collect());
        }
    }
}

/// The applications that a file imports, besides its own.
fn imported(file: &str, source: &str) -> Vec<&'static str> {
    let module =
        file.trim_end_matches(".rs").trim_end_matches("/mod").split('/').map(str::to_owned).collect();
    let mut paths = Paths { module, ..Paths::default() };
    paths.visit_file(&syn::parse_file(source).unwrap_or_else(|error| panic!("{file}: {error}")));
    let is_named =
        |name: &str| paths.found.iter().any(|path| path.first().is_some_and(|first| first == name));
    APPLICATIONS.into_iter().filter(|name| paths.module[0] != *name && is_named(name)).collect()
}

#[test]
fn no_application_is_imported_by_another_or_by_what_they_share() {
    let mut wrong = Vec::new();
    for (file, source) in files("src", "rs") {
        if APPLICATIONS.iter().chain(&SHARED).any(|folder| file.starts_with(&format!("{folder}/"))) {
            wrong.extend(imported(&file, &source).iter().map(|other| format!("{file} imports {other}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn imports_are_found_in_groups_expressions_and_macros() {
    let source = "use crate::{kit::setup, desk::{a, b}, site::c}; fn f() { super::super::operate::g(); super::setup(); }";
    assert_eq!(imported("site/page.rs", source), ["desk", "operate"]);
    assert_eq!(imported("kit/mod.rs", "fn f() { format!(\"{}\", super::setup::PATH); }"), ["setup"]);
}

/// Pages call use cases.
#[test]
fn pages_do_not_call_rest_in_the_process() {
    let mut callers = files("src", "rs");
    callers.retain(|(_, source)| source.contains("InProcess"));
    let names: Vec<_> = callers.into_iter().map(|(file, _)| file).collect();
    assert!(names.is_empty(), "{names:?} name `InProcess`");
}

/// The check of the templates cannot look into JSON. The compiler does the rest: a page needs a `View`, and only the kit can read a
/// field without its type.
#[test]
fn views_are_not_made_of_json() {
    let mut untyped = files("src", "rs");
    untyped.retain(|(file, source)| {
        let has_value = ["serde_json::Value", "serde_json::{", "serde_json::to_value"]
            .iter()
            .any(|path| source.contains(path));
        source.contains("json!") || (has_value && !file.starts_with("kit/"))
    });
    let names: Vec<_> = untyped.into_iter().map(|(file, _)| file).collect();
    assert!(names.is_empty(), "{names:?} need a struct in place of JSON");
}
