//! Walks a template with types in place of values, through all its branches.

use std::collections::{BTreeMap, BTreeSet};

use super::syntax::{Arguments, Expr, Node};
use super::types::{Type, Types};

pub type Templates = BTreeMap<String, Vec<Node>>;
type Variables = BTreeMap<String, Type>;
/// The bodies of a block with their templates, from the page to its outermost layout.
type Bodies<'a> = Vec<(&'a str, &'a [Node])>;

const FUNCTIONS: [&str; 8] = ["t", "loop", "range", "dict", "namespace", "debug", "caller", "self"];

/// The filters of `kit/format/filters.rs`, each with the type of its operand and the number of its arguments.
const FORMATS: [(&str, &str, usize); 11] = [
    ("money", "Money", 0),
    ("amount", "i64", 1),
    ("amount_field", "i64", 1),
    ("day", "Date", 0),
    ("day_month", "Date", 0),
    ("weekday", "Date", 0),
    ("near_day", "Date", 1),
    ("iso", "Date", 0),
    ("time", "TimeOfDay", 0),
    ("instant", "Timestamp", 1),
    ("deadline", "Timestamp", 2),
];

/// The variables besides the view, each with its folder and type. Those of the kit are on all pages.
const FRAMES: [(&str, &str, &str); 4] = [
    ("page", "kit", "PageFrame"),
    ("assets", "kit", "AssetUrls"),
    ("desk", "desk", "DeskFrame"),
    ("setup", "setup", "Frame"),
];

/// The names that the template of a view reads and the view lacks, as `file:line: …`.
pub fn check(types: &Types, templates: &Templates, view: &Type, template: &str) -> BTreeSet<String> {
    let mut globals: Variables = FUNCTIONS.map(|name| (name.to_owned(), Type::Any)).into();
    for (name, folder, kind) in FRAMES {
        if folder == "kit" || template.split('/').next() == Some(folder) {
            globals.insert(name.to_owned(), types.named(folder, kind));
        }
    }
    let mut walk = Walk {
        types,
        templates,
        view,
        globals,
        file: template,
        blocks: BTreeMap::new(),
        overridden: Vec::new(),
        closures: BTreeMap::new(),
        calls: BTreeSet::new(),
        findings: BTreeSet::new(),
    };
    if !matches!(view, Type::Struct { .. }) {
        walk.report(1, "its view is no plain struct that derives Serialize");
    }
    walk.template(template, 1, &mut Variables::new());
    walk.findings
}

struct Walk<'a> {
    types: &'a Types,
    templates: &'a Templates,
    view: &'a Type,
    globals: Variables,
    file: &'a str,
    blocks: BTreeMap<&'a str, Bodies<'a>>,
    /// The content of `super()`.
    overridden: Bodies<'a>,
    /// The variables that the macros of each template see.
    closures: BTreeMap<&'a str, Variables>,
    /// The macros that were walked, with their arguments. This ends recursion.
    calls: BTreeSet<(Type, Variables)>,
    findings: BTreeSet<String>,
}

impl<'a> Walk<'a> {
    fn report(&mut self, line: usize, what: &str) {
        self.findings.insert(format!("{}:{line}: {what}", self.file));
    }

    fn print(&mut self, value: &Type, line: usize) {
        if let Type::Raw(kind) = value {
            self.report(line, &format!("`{kind}` is shown without a filter"));
        }
    }

    fn template(&mut self, name: &str, line: usize, variables: &mut Variables) {
        let Some((name, nodes)) = self.templates.get_key_value(name) else {
            return self.report(line, &format!("there is no template {name}"));
        };
        let outer = std::mem::replace(&mut self.file, name);
        let mut layout = None;
        for node in nodes {
            match node {
                Node::Extends(name, line) => layout = Some((name, *line)),
                Node::Macro(own, ..) => {
                    variables.insert(own.clone(), Type::Macro(name.clone(), own.clone()));
                }
                _ => {}
            }
        }
        for node in nodes {
            self.closures.insert(name, variables.clone());
            match node {
                Node::Block(..) if layout.is_some() => self.override_blocks(std::slice::from_ref(node)),
                _ => self.node(node, variables),
            }
        }
        self.closures.insert(name, variables.clone());
        if let Some((layout, line)) = layout {
            self.template(layout, line, variables);
        }
        self.file = outer;
    }

    fn override_blocks(&mut self, nodes: &'a [Node]) {
        for node in nodes {
            if let Node::Block(name, body) = node {
                self.blocks.entry(name).or_default().push((self.file, body));
                self.override_blocks(body);
            }
        }
    }

    /// Walks the first of the bodies.
    fn block(&mut self, mut bodies: Bodies<'a>, variables: &Variables) {
        if !bodies.is_empty() {
            let (file, body) = bodies.remove(0);
            let outer =
                (std::mem::replace(&mut self.file, file), std::mem::replace(&mut self.overridden, bodies));
            self.nodes(body, variables.clone());
            (self.file, self.overridden) = outer;
        }
    }

    fn nodes(&mut self, nodes: &'a [Node], mut variables: Variables) -> Variables {
        for node in nodes {
            self.node(node, &mut variables);
        }
        variables
    }

    fn node(&mut self, node: &'a Node, variables: &mut Variables) {
        match node {
            Node::Print(value, line) => {
                let value = self.expr(value, variables);
                self.print(&value, *line);
            }
            Node::If(condition, then, otherwise) => {
                self.expr(condition, variables);
                let (known, mut after) = (self.known(condition, variables), Variables::new());
                for (body, is_taken) in [(then, known != Some(false)), (otherwise, known != Some(true))] {
                    for (name, kind) in self.nodes(if is_taken { body } else { &[] }, variables.clone()) {
                        let kind = after.remove(&name).into_iter().fold(kind, Type::or);
                        after.insert(name, kind);
                    }
                }
                *variables = after;
            }
            Node::For { names, list, condition, body, empty } => {
                let mut inner = variables.clone();
                assign(names, self.expr(list, variables).element(), &mut inner);
                if let Some(condition) = condition {
                    self.expr(condition, &inner);
                }
                self.nodes(body, inner);
                self.nodes(empty, variables.clone());
            }
            Node::Set(names, value) => assign(names, self.expr(value, variables), variables),
            Node::Scope(body) => _ = self.nodes(body, variables.clone()),
            Node::Block(name, body) => {
                let mut bodies = self.blocks.get(name.as_str()).cloned().unwrap_or_default();
                bodies.push((self.file, body));
                self.block(bodies, variables);
            }
            Node::Macro(name, ..) => {
                variables.insert(name.clone(), Type::Macro(self.file.to_owned(), name.clone()));
                self.closures.entry(self.file).or_default().extend(variables.clone());
            }
            Node::Extends(..) => {}
            Node::Include(name, line) => self.template(name, *line, &mut variables.clone()),
            Node::From(template, names, line) => {
                let mut exported = Variables::new();
                self.template(template, *line, &mut exported);
                exported.insert(String::new(), Type::Macro(template.clone(), String::new()));
                for (name, alias) in names {
                    if !exported.contains_key(name) {
                        self.report(*line, &format!("{template} lacks `{name}`"));
                    }
                    variables.insert(alias.clone(), exported.get(name).cloned().unwrap_or(Type::Any));
                }
            }
        }
    }

    /// The value of a condition, if it follows from `is defined` on a name that is lacking.
    fn known(&mut self, condition: &'a Expr, variables: &Variables) -> Option<bool> {
        match condition {
            Expr::IsDefined(value) => self.lookup(value, variables).is_err().then_some(false),
            Expr::Not(inner) => self.known(inner, variables).map(|value| !value),
            Expr::And(left, right) | Expr::Or(left, right) => {
                let decisive = Some(matches!(condition, Expr::Or(..)));
                let left = self.known(left, variables);
                let right = if left == decisive { left } else { self.known(right, variables) };
                right.filter(|_| right == decisive || right == left)
            }
            _ => None,
        }
    }

    fn expr(&mut self, expr: &'a Expr, variables: &Variables) -> Type {
        self.lookup(expr, variables).unwrap_or_else(|(line, what)| {
            self.report(line, &what);
            Type::Any
        })
    }

    fn attribute(&self, of: &Type, name: &str, line: usize) -> Result<Type, (usize, String)> {
        let found = match of {
            Type::Macro(template, _) => {
                self.closures.get(template.as_str()).and_then(|all| all.get(name)).cloned()
            }
            _ => self.types.attribute(of, name),
        };
        found.ok_or_else(|| {
            let (owner, view) = (self.types.describe(of), self.types.describe(self.view));
            (
                line,
                if of == self.view {
                    format!("{view} lacks `{name}`")
                } else {
                    format!("{owner} lacks `{name}` (in {view})")
                },
            )
        })
    }

    /// The type of an expression. If only its last name is lacking, that is left to the caller to report.
    fn lookup(&mut self, expr: &'a Expr, variables: &Variables) -> Result<Type, (usize, String)> {
        Ok(match expr {
            Expr::Text(_) | Expr::Number(_) => Type::Any,
            Expr::Name(name, line) => match variables.get(name).or(self.globals.get(name)) {
                Some(found) => found.clone(),
                None => self.attribute(self.view, name, *line)?,
            },
            Expr::Attribute(of, name, line) => {
                let of = self.expr(of, variables);
                self.attribute(&of, name, *line)?
            }
            Expr::Item(of, index) => {
                self.expr(index, variables);
                match (self.expr(of, variables), &**index) {
                    (Type::Map(value) | Type::Members(value, _), _) => *value,
                    (list, Expr::Number(position)) => list.at(*position),
                    (list, _) => list.element(),
                }
            }
            Expr::Call(callee, ..) if matches!(&**callee, Expr::Name(name, _) if name == "super") => {
                self.block(self.overridden.clone(), variables);
                Type::Any
            }
            Expr::Call(callee, arguments, line) if matches!(&**callee, Expr::Name(name, _) if name == "t") => {
                for (_, value) in self.arguments(arguments, variables) {
                    self.print(&value, *line);
                }
                Type::Plain
            }
            Expr::Call(callee, arguments, line) => {
                let (callee, arguments) =
                    (self.expr(callee, variables), self.arguments(arguments, variables));
                self.call(&callee, arguments, *line);
                Type::Any
            }
            Expr::Filter(value, name, arguments, line) => {
                self.arguments(arguments, variables);
                if name == "default" || name == "d" {
                    return Ok(self.lookup(value, variables).unwrap_or(Type::Any));
                }
                let value = self.expr(value, variables);
                self.filter(value, name, arguments, *line)?
            }
            Expr::IsDefined(value) => {
                _ = self.lookup(value, variables);
                Type::Plain
            }
            Expr::Not(value) => {
                self.expr(value, variables);
                Type::Plain
            }
            Expr::And(left, right) | Expr::Or(left, right) => {
                let first = self.expr(left, variables);
                let is_decided = self.known(left, variables) == Some(matches!(expr, Expr::Or(..)));
                if is_decided { Type::Any } else { first.or(self.expr(right, variables)) }
            }
            Expr::If(parts) => {
                let [condition, then, otherwise] = &**parts;
                self.expr(condition, variables);
                match self.known(condition, variables) {
                    Some(is_true) => self.expr(if is_true { then } else { otherwise }, variables),
                    None => self.expr(then, variables).or(self.expr(otherwise, variables)),
                }
            }
            Expr::List(items) => Type::Tuple(items.iter().map(|item| self.expr(item, variables)).collect()),
            Expr::Other(operands) => {
                for operand in operands {
                    self.expr(operand, variables);
                }
                Type::Any
            }
        })
    }

    fn filter(
        &self,
        value: Type,
        name: &str,
        arguments: &Arguments,
        line: usize,
    ) -> Result<Type, (usize, String)> {
        if let Some((_, operand, count)) = FORMATS.iter().find(|(format, ..)| *format == name) {
            let fits = value == Type::Any || value == Type::Raw((*operand).to_owned());
            let wrong = || (line, format!("`{name}` takes {operand} and {count} arguments"));
            return (fits && arguments.len() == *count).then_some(Type::Plain).ok_or_else(wrong);
        }
        let is_attribute =
            |key: &Option<String>| key.as_deref() == Some("attribute") || name.ends_with("attr");
        let chosen = match arguments.iter().find(|(key, _)| is_attribute(key)) {
            Some((_, Expr::Text(path))) => path.split('.').try_fold(value.element(), |of, part| {
                part.parse().map_or_else(|_| self.attribute(&of, part, line), |position| Ok(of.at(position)))
            })?,
            _ => Type::Any,
        };
        Ok(match (name, value) {
            ("first" | "last", list) => list.element(),
            ("map", _) => Type::List(chosen.into()),
            ("batch" | "slice", list) => Type::List(list.into()),
            ("items" | "dictsort", Type::Map(value) | Type::Members(value, _)) => {
                Type::List(Type::Tuple(vec![Type::Plain, *value]).into())
            }
            (
                "list" | "reverse" | "sort" | "unique" | "select" | "reject" | "selectattr" | "rejectattr",
                list,
            ) => Type::List(list.element().into()),
            _ => Type::Any,
        })
    }

    fn arguments(&mut self, arguments: &'a Arguments, variables: &Variables) -> Vec<(Option<String>, Type)> {
        arguments.iter().map(|(name, value)| (name.clone(), self.expr(value, variables))).collect()
    }

    fn call(&mut self, callee: &Type, arguments: Vec<(Option<String>, Type)>, line: usize) {
        let Type::Macro(template, name) = callee else { return };
        let Some((file, nodes)) = self.templates.get_key_value(template) else { return };
        let Some((parameters, body)) = find_macro(nodes, name) else { return };
        let names: Vec<&String> = parameters.iter().filter_map(|(name, _)| name.as_ref()).collect();
        let mut given: Variables = names.iter().map(|name| ((*name).clone(), Type::Any)).collect();
        for (position, (key, value)) in arguments.into_iter().enumerate() {
            match key.or_else(|| names.get(position).map(|name| (*name).clone())) {
                Some(key) if given.contains_key(&key) => _ = given.insert(key, value),
                Some(key) => self.report(line, &format!("the macro {name} lacks `{key}`")),
                None => self.report(line, &format!("the macro {name} gets too many arguments")),
            }
        }
        if self.calls.insert((callee.clone(), given.clone())) {
            let outer = std::mem::replace(&mut self.file, file);
            let mut variables = self.closures.get(self.file).cloned().unwrap_or_default();
            variables.extend(given);
            self.arguments(parameters, &variables);
            self.nodes(body, variables);
            self.file = outer;
        }
    }
}

fn find_macro<'a>(nodes: &'a [Node], name: &str) -> Option<(&'a Arguments, &'a [Node])> {
    nodes.iter().find_map(|node| match node {
        Node::Macro(own, parameters, body) if own == name => Some((parameters, &body[..])),
        Node::Block(_, body) => find_macro(body, name),
        _ => None,
    })
}

fn assign(names: &[String], value: Type, variables: &mut Variables) {
    match names {
        [name] => _ = variables.insert(name.clone(), value),
        _ => variables
            .extend(names.iter().enumerate().map(|(position, name)| (name.clone(), value.at(position)))),
    }
}
