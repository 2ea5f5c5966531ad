//! The preview in a dialog of a booking. A form that is posted with `refresh` is answered with the result that its command would have.

use contracts::reservations::{Payer, Refusal, Reservation};
use input::Text;
use poem::Response;
use protocol::{Contract, Variant};
use serde::Serialize;

use super::Opened;
use super::bill::Bill;
use super::cost::Cost;
use crate::desk::words;
use crate::kit::form::FormState;
use crate::kit::{PageError, or_refusal, template};

/// A command that has a preview, and whose reply has the booking.
pub(in crate::desk) trait Previewed:
    Variant<Contract: Contract<Refusal = Refusal>, Reply: Into<Reservation>>
{
}

impl<M: Variant<Contract: Contract<Refusal = Refusal>, Reply: Into<Reservation>>> Previewed for M {}

/// htmx takes the result from this page. Without it, the page is shown, and sends the same fields again.
#[derive(Default, Serialize)]
struct PreviewPage {
    back: String,
    fields: Vec<(String, String)>,
    /// The version that was previewed, which the command then expects.
    version: u32,
    cost: Option<Cost>,
    /// The name of each payer whose balance changes, with the old and the new balance.
    balances: Vec<[String; 3]>,
    obstacle: Option<String>,
}

template!(PreviewPage, "desk/booking/preview.html");

/// `command` is `None` while the form is incomplete. The value of `refresh` is the title.
pub(in crate::desk) async fn show(
    mut opened: Opened,
    command: Option<impl Previewed>,
) -> Result<Response, PageError> {
    let mut page = PreviewPage {
        back: opened.tab_href(opened.tab()?.payer),
        fields: opened.fields.0.iter().filter(|(name, _)| name != "refresh").cloned().collect(),
        version: opened.reservation.version,
        ..PreviewPage::default()
    };
    if let Some(command) = command {
        match or_refusal(opened.preview(command).await)?.map(Into::<Reservation>::into) {
            Err(refusal) => page.obstacle = Some(words::refusal(&opened.context, &refusal)),
            Ok(after) => {
                page.cost = Some(Cost::new(&opened, &after, 0));
                // The names are those of the result, which may have a new payer.
                let before = std::mem::replace(&mut opened.reservation, after).folio.balances();
                let bill = Bill::read(&opened).await?;
                let change = |(payer, new): (Payer, i64)| {
                    let old = before.get(&payer).copied().unwrap_or(0);
                    (old != new).then(|| [bill.name_of(payer), bill.price(old), bill.price(new)])
                };
                page.balances = bill.reservation.folio.balances().into_iter().filter_map(change).collect();
            }
        }
    }
    let title = opened.fields.one::<Text<0, 200>, String>("refresh").unwrap_or_default();
    opened.show(&title, &page)
}

/// Previews or sends the command of the dialog with this `name`. `notice` has the words for its reply.
pub(super) async fn answer(
    opened: Opened,
    (name, form): (&str, &mut FormState),
    command: Option<impl Previewed>,
    notice: impl FnOnce(&Opened, &Reservation) -> String,
) -> Result<Response, PageError> {
    if opened.is_refresh() {
        return show(opened, command).await;
    }
    let tab = opened.tab()?;
    let mut done = None;
    if let Some(command) = command {
        done = opened.send(form, command).await?.map(|reply| notice(&opened, &reply.into()));
    }
    Ok(opened.back_to_tab(&tab, done, name, form))
}
