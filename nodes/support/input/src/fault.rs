//! The faults of an input.

/// The most faults that are reported.
const FAULTS_MAX: usize = 40;

/// Why something is invalid or refused: the name of a message, and the values of its variables.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Code {
    pub name: &'static str,
    pub values: Vec<(&'static str, serde_json::Value)>,
}

impl Code {
    pub const fn new(name: &'static str) -> Self {
        Self { name, values: Vec::new() }
    }

    /// Adds a whole number or a text.
    #[must_use]
    pub fn with(mut self, variable: &'static str, value: impl Into<serde_json::Value>) -> Self {
        self.values.push((variable, value.into()));
        self
    }
}

/// An invalid value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fault {
    /// A JSON pointer (RFC 6901), such as `/room_types/0/rooms`.
    pub path: String,
    pub code: Code,
}

/// The faults that were found, at most one for each value, and the path of the value that is being read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Faults {
    found: Vec<Fault>,
    path: String,
}

impl Faults {
    /// One fault of the value at a relative path.
    pub fn of(path: &str, code: Code) -> Self {
        let mut faults = Self::default();
        faults.require(path, false, code);
        faults
    }

    /// Adds a fault of the present value. It is ignored if that value, a part of it or its parent has one, which is likely its cause.
    pub fn add(&mut self, code: Code) {
        let is_within =
            |inner: &str, outer: &str| inner.strip_prefix(outer).is_some_and(|rest| rest.starts_with('/'));
        let is_cause = |known: &Fault| {
            known.path == self.path
                || is_within(&known.path, &self.path)
                || (is_within(&self.path, &known.path) && known.code.name != "unknown-members")
        };
        if self.found.len() < FAULTS_MAX && !self.found.iter().any(is_cause) {
            self.found.push(Fault { path: self.path.clone(), code });
        }
    }

    /// Adds a fault at a relative path, such as `steps/0/percent`, unless `is_valid`. An empty path is the present value.
    pub fn require(&mut self, path: &str, is_valid: bool, code: Code) {
        if !is_valid {
            self.at(path, |faults| faults.add(code));
        }
    }

    /// Reads the value at a relative path.
    pub fn at<T>(&mut self, path: &str, read: impl FnOnce(&mut Self) -> T) -> T {
        let parent = self.path.len();
        if !path.is_empty() {
            self.path.push('/');
            self.path.push_str(path);
        }
        let value = read(self);
        self.path.truncate(parent);
        value
    }

    /// Adds a fault for each item of a list whose `member` an earlier one has too. Items without a key are ignored.
    pub fn require_unique<K: Ord>(
        &mut self,
        list: &str,
        member: &str,
        keys: impl Iterator<Item = Option<K>>,
    ) {
        let mut seen = std::collections::BTreeSet::new();
        for (index, key) in keys.enumerate() {
            let is_new = key.is_none_or(|key| seen.insert(key));
            self.require(&format!("{list}/{index}/{member}"), is_new, Code::new("repeated"));
        }
    }

    /// Adds a fault unless exactly one of these members is given: at the first if none is, or else at each further one.
    pub fn require_one_of(&mut self, members: &[(&'static str, bool)]) {
        let mut given = members.iter().filter(|(_, is_given)| *is_given).map(|(name, _)| *name);
        match given.next() {
            Some(first) => given.for_each(|other| self.forbid_with((other, true), (first, true))),
            None => {
                let names: Vec<_> = members.iter().map(|(name, _)| format!("`{name}`")).collect();
                self.require(members[0].0, false, Code::new("one-of").with("members", names.join(", ")));
            }
        }
    }

    /// Adds a fault of `member` if it is given together with `other`. Each is a name, and whether the input has it.
    pub fn forbid_with(&mut self, member: (&str, bool), other: (&'static str, bool)) {
        self.require(member.0, !(member.1 && other.1), Code::new("not-with").with("member", other.0));
    }

    /// Adds a fault of `member` if it is given without `other`.
    pub fn allow_only_with(&mut self, member: (&str, bool), other: (&'static str, bool)) {
        self.require(member.0, !member.1 || other.1, Code::new("only-with").with("member", other.0));
    }

    /// The same faults, with paths from `parent` on. Those of other values keep their paths.
    #[must_use]
    pub fn below(mut self, parent: &str) -> Self {
        for fault in &mut self.found {
            if let Some(rest) =
                fault.path.strip_prefix(parent).filter(|rest| rest.is_empty() || rest.starts_with('/'))
            {
                fault.path = rest.to_owned();
            }
        }
        self
    }

    /// The value, if there is no fault.
    ///
    /// # Errors
    /// The faults.
    pub fn or<T>(self, value: T) -> Result<T, Self> {
        if self.is_empty() { Ok(value) } else { Err(self) }
    }
}

impl std::ops::Deref for Faults {
    type Target = [Fault];

    fn deref(&self) -> &[Fault] {
        &self.found
    }
}
