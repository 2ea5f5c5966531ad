//! A form is one struct with `#[derive(Input)]`. It is read into that struct, checked by it, and shown again with what was typed and
//! with its errors.
//!
//! ```ignore
//! let mut form = Form::<NewRoom>::new(&context);
//! if let Some(room) = form.submitted(&context, &fields)?
//!     && form.send(&context, &call, room.command()).await?.is_some()
//! {
//!     return Ok(context.redirect("/desk"));
//! }
//! context.show_form(&title, &NewRoomPage { form: form.view() })
//! ```

mod draft;
mod field;
mod state;

use domain::Currency;
use group::{Call, Failure};
use input::{Faults, Input, Record};
use protocol::{Contract, Variant};
use serde_json::{Map, Value};
use wording::Worded;

pub(crate) use self::field::{Choice, FormView};
pub(crate) use self::state::FormState;
use super::{Fields, Locale, PageContext, PageError, text};

/// The parameters of an address are the same in all languages.
const IN_LINKS: draft::Units = draft::Units { locale: Locale::DEFAULT, currency: Currency::EUR };

/// A form for a `T`, or for some of its members. See [`FormState`] for its errors, its choices and its view.
#[derive(derive_more::Deref)]
pub(crate) struct Form<T> {
    /// As far as it could be read.
    pub value: T,
    #[deref]
    state: FormState,
}

impl<T: Record + Clone> Form<T> {
    /// An empty form, with the defaults of `T`.
    pub fn new(context: &PageContext) -> Self {
        Self { value: T::blank(), state: FormState::new(context, T::members().iter().collect(), None) }
    }

    /// A form that shows a value.
    pub fn showing(context: &PageContext, value: T) -> Self {
        let names: Vec<_> = T::members().iter().map(|member| member.name).collect();
        Self::showing_only(context, value, &names)
    }

    /// A form for some members of a value. The others stay as they are.
    pub fn showing_only(context: &PageContext, value: T, names: &[&str]) -> Self {
        let members = names.iter().filter_map(|name| T::members().iter().find(|member| member.name == *name));
        let mut written = Map::new();
        value.write_members(&mut written);
        Self { value, state: FormState::new(context, members.collect(), Some(&written)) }
    }

    /// Reads the fields of a form that changes nothing, such as a search. Returns the value if it is valid.
    pub fn read(&mut self, fields: &Fields) -> Option<T> {
        let typed = self.state.read(fields);
        let mut faults = Faults::default();
        input::assign(&mut self.value, &self.state.members, &typed, &mut faults);
        self.report(&faults);
        self.is_valid().then(|| self.value.clone())
    }

    /// Reads a form that was posted, and returns its value if it is valid. `None` for a GET, and after a button named `refresh`,
    /// which shows the form again without errors.
    ///
    /// # Errors
    /// [`PageError::InvalidForm`] if the request does not come from this session's page.
    pub fn submitted(&mut self, context: &PageContext, fields: &Fields) -> Result<Option<T>, PageError> {
        if !context.is_posted() {
            return Ok(None);
        }
        context.check_form(fields)?;
        let value = self.read(fields);
        let is_refresh = fields.has("refresh");
        if is_refresh {
            self.clear_errors();
        }
        Ok(value.filter(|_| !is_refresh))
    }

    /// Sends the command of the form, once even if the form is posted twice. After a refusal, the form has the reason.
    ///
    /// # Errors
    /// As [`FormState::outcome`].
    pub async fn send<M>(
        &mut self,
        context: &PageContext,
        call: &Call,
        command: M,
    ) -> Result<Option<M::Reply>, PageError>
    where
        M: Variant,
        <M::Contract as Contract>::Refusal: Worded,
    {
        let result = context.client().call(&self.keyed(context, call), command).await;
        self.outcome(result)
    }

    /// The values of a posted form in which nothing is typed, such as a button with the id of an item.
    ///
    /// # Errors
    /// As [`Self::submitted`], and [`PageError::BadRequest`] for an invalid value.
    pub fn of_button(context: &PageContext, fields: &Fields) -> Result<T, PageError> {
        Self::new(context).submitted(context, fields)?.ok_or(PageError::BadRequest)
    }

    /// As [`FormState::outcome`], with a refusal beside the field at `path`.
    pub fn outcome_beside<V, R: Worded + std::fmt::Debug>(
        &mut self,
        path: &str,
        result: Result<V, Failure<R>>,
    ) -> Result<Option<V>, PageError> {
        match result {
            Err(Failure::Refused(refusal)) if !refusal.is_conflict() => {
                let why = refusal.words(self.state.units.locale);
                self.reject(path, why);
                Ok(None)
            }
            result => self.outcome(result),
        }
    }

    /// The view for one item of a page that has this form for each: the ids of its fields end with that of the item.
    pub fn view_for(&self, item: impl std::fmt::Display) -> FormView {
        let mut view = self.view();
        view.fields.values_mut().for_each(|field| field.id = format!("{}-{item}", field.id));
        view
    }
}

impl Fields {
    /// Reads the parameters of a link or a search, which lead to a page whatever they are: an invalid one has its default, and a fault.
    pub fn read<T: Record>(&self) -> (T, Faults) {
        let mut value = T::blank();
        let mut faults = Faults::default();
        let members: Vec<_> = T::members().iter().collect();
        let typed = draft::typed_members(&members, "", self, IN_LINKS);
        let typed = draft::json_of_members(&members, &typed, IN_LINKS);
        input::assign(&mut value, &members, &typed, &mut faults);
        for member in faults.iter().filter_map(|fault| fault.path.split('/').nth(1)) {
            value.set(member, &Value::Null, &mut Faults::default());
        }
        (value, faults)
    }

    /// A single parameter, if it is there and its type `R` accepts it.
    pub fn one<R: Input<T>, T>(&self, name: &str) -> Option<T> {
        let mut faults = Faults::default();
        let value = R::read(&draft::json(&R::shape(), &self.get(name).into(), IN_LINKS), &mut faults);
        faults.or(value).ok()
    }

    /// As [`Form::of_button`], for a form with a single field.
    pub fn of_button<R: Input<T>, T>(&self, context: &PageContext, name: &str) -> Result<T, PageError> {
        context.check_form(self)?;
        self.one::<R, T>(name).filter(|_| context.is_posted()).ok_or(PageError::BadRequest)
    }
}

impl<T> std::ops::DerefMut for Form<T> {
    fn deref_mut(&mut self) -> &mut FormState {
        &mut self.state
    }
}

/// Redirects to a page that [restores](FormState::restore) its form, which is then empty and has this error.
pub(crate) fn redirect_with_failure(
    context: &mut PageContext,
    address: &str,
    title: &str,
    text: &str,
) -> poem::Response {
    let mut form = FormState::new(context, Vec::new(), None);
    form.fail(title, text);
    form.redirect(context, address).unwrap_or_else(|| context.redirect(address))
}

/// The same with the keys of two messages.
pub(crate) fn retry_at(context: &mut PageContext, address: &str, title: &str, text: &str) -> poem::Response {
    let locale = context.locale;
    redirect_with_failure(context, address, &text!(locale, title), &text!(locale, text))
}
