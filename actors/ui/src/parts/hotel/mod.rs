//! The forms for a hotel's settings, one subject each. The desk and the guided set-up show the same ones.

mod country;
pub(crate) mod location;
pub(crate) mod rate_plans;
pub(crate) mod rooms;
pub(crate) mod subjects;
pub(crate) mod taxes;

use contracts::reservations::ManagedHotel;
use domain::input::HotelInput;
use group::Call;
use input::Record;
use serde::Serialize;
use use_cases::hotels::{self, Edit, Rejected};

use crate::kit::{Fields, Form, FormView, PageContext, PageError, Reviewed, format, text};

/// A form of `parts/hotel.html`.
#[derive(Serialize)]
pub(crate) struct Sheet {
    /// The messages `settings-SUBJECT` and `settings-SUBJECT-intro` are its title and its introduction.
    pub subject: &'static str,
    pub form: FormView,
    pub warnings: Vec<String>,
    /// The bookings that saving would give other taxes.
    pub tax_change: Option<taxes::TaxChange>,
    /// The questions about a valid form, which is saved when it is sent again.
    pub reviewed: Option<(Reviewed, Vec<String>)>,
}

/// The result of a request for a form.
#[expect(clippy::large_enum_variant, reason = "there is one for each request")]
pub(crate) enum Outcome {
    Saved(Box<ManagedHotel>),
    Shown(Sheet),
}

impl Outcome {
    /// Adds warnings to the form, if it is shown.
    fn with_warnings(mut self, warnings: impl IntoIterator<Item = String>) -> Self {
        if let Self::Shown(sheet) = &mut self {
            sheet.warnings.extend(warnings);
        }
        self
    }
}

/// A request that shows or saves one form for a hotel.
pub(crate) struct Editor<'a> {
    pub context: &'a PageContext,
    pub call: &'a Call,
    pub fields: &'a Fields,
    /// `None` for a new hotel.
    pub stored: Option<&'a ManagedHotel>,
    /// The hotel with which the form begins. It can have suggestions that are not stored yet.
    pub input: HotelInput,
}

impl Editor<'_> {
    /// Saves the form if it was posted and is valid. `apply` changes the hotel by its value, and can give the form errors.
    ///
    /// Two managers conflict only if they change the same form.
    pub async fn submit<T: Record + Clone>(
        self,
        subject: &'static str,
        mut form: Form<T>,
        apply: impl FnOnce(T, &mut Form<T>, &mut Edit),
    ) -> Result<Outcome, PageError> {
        form.set_scope("settings");
        let shown = |form: &Form<T>, tax_change, reviewed| {
            Outcome::Shown(Sheet { subject, form: form.view(), warnings: Vec::new(), tax_change, reviewed })
        };
        let (unread, stored_periods) = (form.snapshot(), form.periods());
        let is_read = form.submitted(self.context, self.fields)?.is_some();
        if (is_read || !form.is_valid()) && form.is_based_on(&unread) {
            // Also with invalid fields, so that all errors are shown together.
            let mut edit = Edit::from(self.input);
            apply(form.value.clone(), &mut form, &mut edit);
            let (hotel, locale) = (&edit.input.hotel, self.context.locale);
            let goes_live = hotel.active && self.stored.is_some_and(|stored| !stored.hotel.active);
            let today = format::today_in(self.context.hotel_now, &hotel.time_zone);
            for (last, _) in form.periods().difference(&stored_periods).filter(|(last, _)| *last < today) {
                let date = format::day(locale, *last);
                form.questions.push(text!(locale, "settings-period-is-over", date = date));
            }
            if form.is_valid()
                && (goes_live || subject == "taxes")
                && let Some(night) = hotel.untaxed_from(today)
            {
                let why = text!(locale, "desk-untaxed", date = format::day(locale, night));
                form.fail(text!(locale, "desk-nothing-saved"), why);
            }
            let names: Vec<_> = edit.input.room_types.iter().map(rate_plans::names).collect();
            if form.is_valid() {
                let saved = match taxes::to_review(self.context, self.call, self.stored, &edit).await {
                    Ok(change) => {
                        let reviewed =
                            self.fields.reviewed(&(&form.questions, change.as_ref().map(|one| &one.taxes)));
                        if (change.is_some() || !form.questions.is_empty()) && !reviewed.is_same {
                            return Ok(shown(&form, change, Some((reviewed, form.questions.clone()))));
                        }
                        hotels::save(self.context.client(), self.call, self.stored, edit).await
                    }
                    Err(rejected) => Err(rejected),
                };
                match saved {
                    Ok(saved) => return Ok(Outcome::Saved(Box::new(saved))),
                    Err(Rejected::Invalid(faults)) => rate_plans::report(&mut form, locale, &faults, &names),
                    Err(Rejected::Failed(failure)) => drop(form.outcome::<(), _>(Err(failure))?),
                }
            }
        }
        Ok(shown(&form, None, None))
    }
}
