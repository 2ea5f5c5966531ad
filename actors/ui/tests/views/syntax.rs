//! Parses as much of a template as decides which names it reads. Only `render` may use the template engine.

#[derive(Debug)]
pub enum Expr {
    Text(String),
    Number(usize),
    /// A variable, and its line.
    Name(String, usize),
    Attribute(Box<Expr>, String, usize),
    Item(Box<Expr>, Box<Expr>),
    Call(Box<Expr>, Arguments, usize),
    Filter(Box<Expr>, String, Arguments, usize),
    IsDefined(Box<Expr>),
    Not(Box<Expr>),
    And(Box<Expr>, Box<Expr>),
    Or(Box<Expr>, Box<Expr>),
    /// The condition, and the two values.
    If(Box<[Expr; 3]>),
    List(Vec<Expr>),
    /// Any other operation, by its operands.
    Other(Vec<Expr>),
}

/// Each with its name, unless it is positional.
pub type Arguments = Vec<(Option<String>, Expr)>;

#[derive(Debug)]
pub enum Node {
    /// A value, and its line.
    Print(Expr, usize),
    If(Expr, Vec<Node>, Vec<Node>),
    For {
        names: Vec<String>,
        list: Expr,
        condition: Option<Expr>,
        body: Vec<Node>,
        empty: Vec<Node>,
    },
    Set(Vec<String>, Expr),
    /// Nodes whose variables end with them.
    Scope(Vec<Node>),
    Block(String, Vec<Node>),
    Macro(String, Arguments, Vec<Node>),
    Extends(String, usize),
    Include(String, usize),
    /// The template, each name with its alias, and the line.
    From(String, Vec<(String, String)>, usize),
}

const NOTHING: Expr = Expr::Other(Vec::new());
const OPERATORS: [&str; 15] =
    ["==", "!=", "<=", ">=", "//", "**", "<", ">", "+", "-", "*", "/", "%", "~", "in"];

/// # Panics
/// If the template is malformed, or has a tag that is not known here.
pub fn parse(name: &str, source: &str) -> Vec<Node> {
    Parser { name, tokens: tokens(source), at: 0 }.nodes(&[]).0
}

/// The tokens of the tags, with their lines. Texts keep their quotes.
fn tokens(source: &str) -> Vec<(&str, usize)> {
    let (mut rest, mut line, mut found) = (source, 1, Vec::new());
    // The end of the open tag, and the braces that are open in it.
    let (mut end, mut depth) = (None, 0);
    let is_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    while let Some(first) = rest.chars().next() {
        let mut length = first.len_utf8();
        match end {
            None if rest.starts_with("{#") => length = rest.find("#}").map_or(rest.len(), |at| at + 2),
            None if rest.starts_with("{{") || rest.starts_with("{%") => {
                found.push((&rest[..2], line));
                end = Some(if rest.starts_with("{{") { "}}" } else { "%}" });
                length = 2 + usize::from(rest[2..].starts_with(['-', '+']));
            }
            None => {}
            Some(mark) if depth == 0 && rest.starts_with(mark) => {
                found.push((mark, line));
                (end, length) = (None, 2);
            }
            Some(mark) if first.is_whitespace() || "-+".contains(first) && rest[1..].starts_with(mark) => {}
            Some(_) => {
                if first == '"' || first == '\'' {
                    let closes = |(at, _): &(usize, &str)| *at > 0 && !rest[..*at].ends_with('\\');
                    length = rest.match_indices(first).find(closes).map_or(rest.len(), |(at, _)| at + 1);
                } else if is_word(first) {
                    length = rest.find(|letter| !is_word(letter)).unwrap_or(rest.len());
                } else if OPERATORS.iter().any(|operator| operator.len() == 2 && rest.starts_with(operator)) {
                    length = 2;
                }
                depth += i32::from(first == '{') - i32::from(first == '}');
                found.push((&rest[..length], line));
            }
        }
        line += rest[..length].matches('\n').count();
        rest = &rest[length..];
    }
    found
}

struct Parser<'a> {
    name: &'a str,
    tokens: Vec<(&'a str, usize)>,
    at: usize,
}

impl<'a> Parser<'a> {
    fn peek(&self, ahead: usize) -> &'a str {
        self.tokens.get(self.at + ahead).map_or("", |token| token.0)
    }

    fn line(&self) -> usize {
        self.tokens.get(self.at).or(self.tokens.last()).map_or(1, |token| token.1)
    }

    fn next(&mut self) -> &'a str {
        let token = self.peek(0);
        assert!(!token.is_empty(), "{} ends within a tag or a block", self.name);
        self.at += 1;
        token
    }

    fn eat(&mut self, token: &str) -> bool {
        let is_next = self.peek(0) == token;
        self.at += usize::from(is_next);
        is_next
    }

    fn expect(&mut self, token: &str) {
        assert!(
            self.eat(token),
            "{}:{}: expected `{token}`, found `{}`",
            self.name,
            self.line(),
            self.peek(0)
        );
    }

    /// The nodes up to one of these tags, and which it is. The rest of that tag is not read.
    fn nodes(&mut self, ends: &[&str]) -> (Vec<Node>, &'a str) {
        let mut nodes = Vec::new();
        while !(ends.is_empty() && self.peek(0).is_empty()) {
            if self.next() == "{{" {
                nodes.push(Node::Print(self.expr(), self.line()));
                self.expect("}}");
                continue;
            }
            let tag = self.next();
            if ends.contains(&tag) {
                return (nodes, tag);
            }
            self.statement(tag, &mut nodes);
            // Such as the name after `endblock`.
            while self.next() != "%}" {}
        }
        (nodes, "")
    }

    fn body(&mut self, ends: &[&str]) -> (Vec<Node>, &'a str) {
        self.expect("%}");
        self.nodes(ends)
    }

    fn statement(&mut self, tag: &str, nodes: &mut Vec<Node>) {
        let line = self.line();
        let node = match tag {
            "if" => {
                let (condition, mut otherwise) = (self.expr(), Vec::new());
                let (then, end) = self.body(&["elif", "else", "endif"]);
                match end {
                    "elif" => self.statement("if", &mut otherwise),
                    "else" => otherwise = self.body(&["endif"]).0,
                    _ => {}
                }
                Node::If(condition, then, otherwise)
            }
            "for" => {
                let names = self.names();
                self.expect("in");
                let (list, condition) = (self.or(), self.eat("if").then(|| self.expr()));
                self.eat("recursive");
                let (body, end) = self.body(&["else", "endfor"]);
                let empty = if end == "else" { self.body(&["endfor"]).0 } else { Vec::new() };
                Node::For { names, list, condition, body, empty }
            }
            "set" => {
                let names = self.names();
                if self.eat("=") {
                    Node::Set(names, self.expr())
                } else {
                    self.postfix(NOTHING);
                    nodes.push(Node::Scope(self.body(&["endset"]).0));
                    Node::Set(names, NOTHING)
                }
            }
            "with" => {
                let mut inner = Vec::new();
                while self.peek(0) != "%}" {
                    let names = self.names();
                    self.expect("=");
                    inner.push(Node::Set(names, self.expr()));
                    self.eat(",");
                }
                inner.extend(self.body(&["endwith"]).0);
                Node::Scope(inner)
            }
            "call" => {
                let parameters = if self.eat("(") { self.parameters() } else { Vec::new() };
                let names = parameters.into_iter().filter_map(|(name, _)| name).collect();
                let mut inner = vec![Node::Print(self.expr(), self.line()), Node::Set(names, NOTHING)];
                inner.extend(self.body(&["endcall"]).0);
                Node::Scope(inner)
            }
            "filter" | "autoescape" => {
                self.expr();
                Node::Scope(self.body(&["endfilter", "endautoescape"]).0)
            }
            "macro" => {
                let name = self.next().to_owned();
                self.expect("(");
                Node::Macro(name, self.parameters(), self.body(&["endmacro"]).0)
            }
            "block" => Node::Block(self.next().to_owned(), self.body(&["endblock"]).0),
            "extends" => Node::Extends(self.template(), line),
            "include" => Node::Include(self.template(), line),
            "from" => {
                let (template, mut names) = (self.template(), Vec::new());
                self.expect("import");
                while names.is_empty() || self.eat(",") {
                    let name = self.next();
                    names.push((name.to_owned(), if self.eat("as") { self.next() } else { name }.to_owned()));
                }
                Node::From(template, names, line)
            }
            "import" => {
                let template = self.template();
                self.expect("as");
                Node::From(template, vec![(String::new(), self.next().to_owned())], line)
            }
            _ => panic!("{}:{line}: unexpected tag `{tag}`", self.name),
        };
        nodes.push(node);
    }

    fn template(&mut self) -> String {
        match self.expr() {
            Expr::Text(name) => name,
            _ => panic!("{}:{}: a template whose name is computed cannot be checked", self.name, self.line()),
        }
    }

    /// The target of `for` or `set`.
    fn names(&mut self) -> Vec<String> {
        let (is_bracketed, mut names) = (self.eat("("), Vec::new());
        while names.is_empty() || self.eat(",") {
            let name = self.next();
            // An attribute of a namespace is no variable.
            names.push(if self.eat(".") { format!("{name}.{}", self.next()) } else { name.to_owned() });
        }
        if is_bracketed {
            self.expect(")");
        }
        names
    }

    /// Items with commas between them, and their closing bracket.
    fn list<T>(&mut self, end: &str, item: impl Fn(&mut Self) -> T) -> Vec<T> {
        let mut items = Vec::new();
        while !self.eat(end) {
            items.push(item(self));
            self.eat(",");
        }
        items
    }

    fn parameters(&mut self) -> Arguments {
        self.list(")", |this| {
            (Some(this.next().to_owned()), if this.eat("=") { this.expr() } else { NOTHING })
        })
    }

    fn arguments(&mut self) -> Arguments {
        if !self.eat("(") {
            return Vec::new();
        }
        self.list(")", |this| {
            let name = (this.peek(1) == "=").then(|| this.next().to_owned());
            this.eat("=");
            (name, this.expr())
        })
    }

    fn expr(&mut self) -> Expr {
        let value = self.or();
        if !self.eat("if") {
            return value;
        }
        Expr::If(Box::new([self.or(), value, if self.eat("else") { self.expr() } else { NOTHING }]))
    }

    fn or(&mut self) -> Expr {
        let left = self.and();
        if self.eat("or") { Expr::Or(left.into(), self.or().into()) } else { left }
    }

    fn and(&mut self) -> Expr {
        let left = self.operation();
        if self.eat("and") { Expr::And(left.into(), self.and().into()) } else { left }
    }

    /// The precedence of these operators makes no difference to the names.
    fn operation(&mut self) -> Expr {
        if self.eat("not") {
            return Expr::Not(self.operation().into());
        }
        let left = self.primary();
        let left = self.postfix(left);
        self.eat("not");
        if OPERATORS.iter().any(|operator| self.eat(operator)) {
            Expr::Other(vec![left, self.operation()])
        } else {
            left
        }
    }

    fn primary(&mut self) -> Expr {
        let line = self.line();
        match self.next() {
            "-" => self.primary(),
            "(" => match <[Expr; 1]>::try_from(self.list(")", Self::expr)) {
                Ok([one]) => one,
                Err(several) => Expr::List(several),
            },
            "[" => Expr::List(self.list("]", Self::expr)),
            "{" => Expr::Other(self.list("}", |this| {
                this.eat(":");
                this.expr()
            })),
            "true" | "false" | "none" | "True" | "False" | "None" => NOTHING,
            text if text.starts_with(['"', '\'']) => Expr::Text(text[1..text.len() - 1].to_owned()),
            name if name.starts_with(|first: char| first.is_alphabetic() || first == '_') => {
                Expr::Name(name.to_owned(), line)
            }
            other => Expr::Number(
                other
                    .replace('_', "")
                    .parse()
                    .unwrap_or_else(|_| panic!("{}:{line}: unexpected `{other}`", self.name)),
            ),
        }
    }

    fn postfix(&mut self, mut value: Expr) -> Expr {
        loop {
            let line = self.line();
            value = if self.eat(".") {
                let name = self.next();
                match name.parse() {
                    Ok(position) => Expr::Item(value.into(), Expr::Number(position).into()),
                    Err(_) => Expr::Attribute(value.into(), name.to_owned(), line),
                }
            } else if self.eat("[") {
                let parts = self.list("]", |this| (!this.eat(":")).then(|| this.expr()));
                match <[_; 1]>::try_from(parts) {
                    Ok([index]) => Expr::Item(value.into(), index.unwrap_or(NOTHING).into()),
                    // A slice has the type of the whole.
                    Err(bounds) => {
                        let bounds = bounds.into_iter().flatten().map(|bound| (None, bound)).collect();
                        Expr::Filter(value.into(), "list".to_owned(), bounds, line)
                    }
                }
            } else if self.peek(0) == "(" {
                Expr::Call(value.into(), self.arguments(), line)
            } else if self.eat("|") {
                Expr::Filter(value.into(), self.next().to_owned(), self.arguments(), line)
            } else if self.eat("is") {
                match (self.eat("not"), self.next()) {
                    (false, "defined") | (true, "undefined") => Expr::IsDefined(value.into()),
                    (true, "defined") | (false, "undefined") => {
                        Expr::Not(Expr::IsDefined(value.into()).into())
                    }
                    (_, test) => {
                        let is_bare =
                            self.peek(0).starts_with(|first: char| first == '"' || first.is_ascii_digit());
                        let arguments = if is_bare { vec![(None, self.primary())] } else { self.arguments() };
                        Expr::Filter(value.into(), test.to_owned(), arguments, line)
                    }
                }
            } else {
                return value;
            };
        }
    }
}
