//! The typed values of a form, and its errors.

use std::collections::{BTreeMap, BTreeSet};

use domain::Date;
use group::{Call, Failure};
use input::{Faults, Member, Shape};
use poem::Response;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use wording::Worded;

use super::draft::{self, Units};
use super::field::{self, Choice, FormFailure, FormView};
use crate::kit::{Fields, PageContext, PageError, text};

/// How long an address shows a form again, in seconds.
const KEPT_SECS: i64 = 3_600;
/// The longest such address, in bytes. Reverse proxies often allow 4 kB for all headers of a response.
const ADDRESS_BYTES_MAX: usize = 3_200;

/// The part of a [`Form`](super::Form) that does not depend on its type. Fields are named by JSON pointers: `/taxes/0/name`.
pub(crate) struct FormState {
    pub(super) members: Vec<&'static Member>,
    pub(super) units: Units,
    pub(super) shown: Shown,
    /// By path, without the numbers of rows.
    pub(super) choices: BTreeMap<String, Vec<Choice>>,
    /// The paths of the fields that are not shown, without the numbers of rows.
    pub(super) hidden: &'static [&'static str],
    /// The start of the keys of its labels.
    pub(super) scope: String,
    /// The value of the button `refresh`. That of a list has its id.
    pub(super) refresh: String,
    /// The number of rows with which that list was posted, with the empty ones.
    pub(super) posted_rows: usize,
    /// The draft of a new row by the path of its list, where it has more than the defaults of its type.
    pub(super) new_rows: BTreeMap<String, Value>,
    /// What the user has to see before a valid form is saved.
    pub questions: Vec<String>,
    /// The idempotency key with which the form was posted.
    once: String,
    /// The version of the stored value, and the one that the form was opened with.
    version: String,
    opened_with: Option<String>,
}

#[derive(Default, Clone, Serialize, Deserialize)]
pub(super) struct Shown {
    /// See [`draft`].
    pub draft: Value,
    /// The code and the text of each error.
    pub errors: BTreeMap<String, (String, String)>,
    pub failure: Option<FormFailure>,
    /// After a conflict, the values that somebody else has saved.
    #[serde(skip)]
    pub stored: BTreeMap<String, String>,
}

impl FormState {
    pub(super) fn new(
        context: &PageContext,
        members: Vec<&'static Member>,
        value: Option<&Map<String, Value>>,
    ) -> Self {
        let units = Units { locale: context.locale, currency: context.currency };
        let shown = Shown { draft: draft::of_members(&members, value, units), ..Shown::default() };
        Self {
            members,
            units,
            shown,
            choices: BTreeMap::new(),
            hidden: &[],
            scope: String::new(),
            refresh: String::new(),
            posted_rows: 0,
            new_rows: BTreeMap::new(),
            questions: Vec::new(),
            once: String::new(),
            version: String::new(),
            opened_with: None,
        }
    }

    /// Takes over the fields, and returns them as JSON.
    pub(super) fn read(&mut self, fields: &Fields) -> Map<String, Value> {
        self.shown =
            Shown { draft: draft::typed_members(&self.members, "", fields, self.units), ..Shown::default() };
        (self.refresh, self.once) = (fields.get("refresh").to_owned(), fields.get("once").to_owned());
        self.opened_with = Some(fields.get("version").to_owned()).filter(|version| !version.is_empty());
        let growing = self.refresh.strip_prefix("f-");
        self.posted_rows = growing.map_or(0, |id| draft::count_rows(&id.replace('-', "."), fields));
        for (list, new) in &self.new_rows {
            if let Some(Value::Array(rows)) = self.shown.draft.pointer_mut(list) {
                rows.retain(|row| !draft::differences("", new, row).is_empty());
            }
        }
        draft::json_of_members(&self.members, &self.shown.draft, self.units)
    }

    pub fn view(&self) -> FormView {
        let version = self.opened_with.as_ref().unwrap_or(&self.version);
        field::view(self, token::random_secret("once_"), version.clone())
    }

    /// Makes a field a list to choose from, or a list of texts a set of check boxes. `path` has no numbers of rows.
    pub fn offer(&mut self, path: &str, choices: impl IntoIterator<Item = Choice>) {
        self.choices.insert(path.to_owned(), choices.into_iter().collect());
    }

    /// These fields are sent back as they are, and their errors are shown with their parents. The paths have no numbers of rows.
    pub fn hide(&mut self, paths: &'static [&'static str]) {
        self.hidden = paths;
    }

    /// Replaces the text of a field.
    pub fn fill(&mut self, path: &str, text: impl Into<String>) {
        if let Some(field) = self.shown.draft.pointer_mut(path) {
            *field = text.into().into();
        }
    }

    /// Gives a field of each new row of the member `list` this text. A row that has nothing else counts as empty.
    pub fn fill_new_rows(&mut self, list: &str, path: &str, text: &str) {
        let shape = self.members.iter().find(|member| member.name == list).map(|member| &member.shape);
        let Some(Shape::List { item, .. }) = shape else { return };
        let mut row = draft::of_value(item, &Value::Null, self.units);
        if let Some(field) = row.pointer_mut(path) {
            *field = text.into();
        }
        self.new_rows.insert(format!("/{list}"), row);
    }

    /// The text of a field.
    pub fn typed(&self, path: &str) -> &str {
        self.shown.draft.pointer(path).and_then(Value::as_str).unwrap_or_default()
    }

    /// For each row of a list, its position in the value that the form was opened with. A new row has none.
    pub fn origins(&self, list: &str) -> Vec<Option<usize>> {
        let rows = self.shown.draft.pointer(list).and_then(Value::as_array).into_iter().flatten();
        rows.map(|row| row[draft::ORIGIN].as_str()?.parse().ok()).collect()
    }

    /// The last day of each period in the form, with the text of its first.
    pub fn periods(&self) -> BTreeSet<(Date, String)> {
        let filled = draft::differences("", &Value::Null, &self.shown.draft);
        let period = |(path, _): &(String, String)| {
            let first = self.typed(&format!("{}_from", path.strip_suffix("_until")?));
            Some((self.typed(path).parse().ok()?, first.to_owned()))
        };
        filled.iter().filter_map(period).collect()
    }

    pub fn is_valid(&self) -> bool {
        self.shown.errors.is_empty() && self.shown.failure.is_none()
    }

    pub fn clear_errors(&mut self) {
        (self.shown.errors, self.shown.failure) = Default::default();
    }

    /// Gives a field an error, unless it has one.
    pub fn reject(&mut self, path: &str, why: impl Into<String>) {
        self.shown.errors.entry(path.to_owned()).or_insert((String::new(), why.into()));
    }

    /// The same in place of the error that its type has found, for a page that has better words.
    pub fn explain(&mut self, path: &str, why: impl Into<String>) {
        self.shown.errors.entry(path.to_owned()).or_default().1 = why.into();
    }

    /// Gives the form as a whole an error.
    pub fn fail(&mut self, title: impl Into<String>, text: impl Into<String>) {
        self.shown.failure = Some(FormFailure { title: title.into(), text: text.into() });
    }

    /// Shows faults beside their fields, and above the form if it lacks the field.
    pub fn report(&mut self, faults: &Faults) {
        for fault in faults.iter() {
            let error = (fault.code.name.to_owned(), field::error_text(self, fault));
            self.shown.errors.entry(fault.path.clone()).or_insert(error);
        }
    }

    /// Sets the version of the stored value that the form changes.
    pub fn set_version(&mut self, version: impl ToString) {
        self.version = version.to_string();
    }

    /// The version that the stored value had when the form was opened.
    pub fn opened_with<V: std::str::FromStr>(&self) -> Option<V> {
        self.opened_with.as_ref()?.parse().ok()
    }

    /// Someone else has saved in between. The form keeps what was typed, and saving it again overwrites their change.
    pub fn conflict(&mut self) {
        let locale = self.units.locale;
        self.opened_with = None;
        self.fail(text!(locale, "form-conflict"), text!(locale, "form-conflict-text"));
    }

    /// Takes the labels from the messages `SCOPE-field-NAME`.
    pub fn set_scope(&mut self, scope: &str) {
        self.scope = format!("{scope}-");
    }

    /// The stored values, before the form is read. They become its version, so that changes of other values are no conflict.
    pub fn snapshot(&mut self) -> Value {
        self.set_version(protocol::codec::hash128(&[self.shown.draft.to_string().as_bytes()]));
        self.shown.draft.clone()
    }

    /// Whether the form was opened with these stored values, or has them itself. If not, it shows the conflict and the other values.
    pub fn is_based_on(&mut self, snapshot: &Value) -> bool {
        if self.opened_with.as_ref().is_none_or(|version| *version == self.version) {
            return true;
        }
        let mut differences = draft::differences("", snapshot, &self.shown.draft);
        let has_same_rows = draft::differences("", &self.shown.draft, snapshot).is_empty();
        if differences.is_empty() && has_same_rows {
            return true;
        }
        self.conflict();
        differences.retain(|(path, _)| snapshot.pointer(path).is_some());
        for (path, value) in differences {
            self.reject(&path, text!(self.units.locale, "form-stored-value", value = &value));
            self.shown.stored.insert(path, value);
        }
        false
    }

    /// A call whose commands are applied once, however often this form is posted.
    pub fn keyed(&self, context: &PageContext, call: &Call) -> Call {
        if self.once.is_empty() {
            return call.clone();
        }
        call.clone().with_key(context.path(), &context.session.form_subject(), &self.once)
    }

    /// The reply of a call or a use case; `None` after a refusal, which the form then shows.
    ///
    /// # Errors
    /// Any other failure.
    pub fn outcome<T, R: Worded + std::fmt::Debug>(
        &mut self,
        result: Result<T, Failure<R>>,
    ) -> Result<Option<T>, PageError> {
        let locale = self.units.locale;
        match result {
            Ok(reply) => return Ok(Some(reply)),
            Err(Failure::Refused(refusal)) => self.refuse(&refusal),
            Err(Failure::KeyReused) => {
                self.fail(text!(locale, "form-sent-before"), text!(locale, "form-sent-before-text"));
            }
            Err(failure) => return Err(failure.into()),
        }
        Ok(None)
    }

    /// Shows a refusal beside its field, if the form has one of that name, and otherwise above the form.
    pub fn refuse(&mut self, refusal: &dyn Worded) {
        let locale = self.units.locale;
        let path = refusal.path().unwrap_or_default();
        let last = &path[path.rfind('/').unwrap_or_default()..];
        match [&*path, last]
            .into_iter()
            .find(|path| !path.is_empty() && self.shown.draft.pointer(path).is_some())
        {
            _ if refusal.is_conflict() => self.conflict(),
            Some(path) => self.reject(path, refusal.words(locale)),
            None => self.fail(text!(locale, "form-failed"), refusal.words(locale)),
        }
    }

    /// Redirects to a page that [shows this form again](Self::restore), because Back to a page that answered a POST is a browser error.
    /// The address has the form: encrypted, for this browser, and for a limited time. `None` if it is too long for that.
    pub fn redirect(&self, context: &mut PageContext, address: &str) -> Option<Response> {
        self.address(context, address).map(|address| context.redirect(&address))
    }

    /// The address of that page, for a link.
    pub fn address(&self, context: &PageContext, address: &str) -> Option<String> {
        let shown =
            Shown { draft: draft::without_secrets(&self.members, &self.shown.draft), ..self.shown.clone() };
        let kept = (&context.session.guest, serde_json::to_string(&shown).ok()?);
        let sealed = context.site.dependencies.sessions.seal(&kept, Some(context.now.plus_secs(KEPT_SECS)));
        let address = format!("{address}{}form={sealed}", if address.contains('?') { '&' } else { '?' });
        (address.len() <= ADDRESS_BYTES_MAX).then_some(address)
    }

    /// Takes over the form in the page's address, and returns whether there is one.
    pub fn restore(&mut self, context: &PageContext, fields: &Fields) -> bool {
        let kept: Option<(String, String)> = context.unseal(fields, "form");
        let kept = kept.filter(|(browser, _)| *browser == context.session.guest);
        let shown = kept.and_then(|(_, shown)| serde_json::from_str(&shown).ok());
        shown.map(|shown| self.shown = shown).is_some()
    }

    /// Adds empty rows to a list that has fewer than `count`.
    pub fn pad(&mut self, list: &str, count: usize) {
        if let Some(Value::Array(rows)) = self.shown.draft.pointer_mut(list) {
            rows.resize(count.max(rows.len()), Value::Null);
        }
    }
}
