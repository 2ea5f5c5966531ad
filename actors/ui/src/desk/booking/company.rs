//! The company of a booking, and the form that sets it.

use contracts::reservations::{Company, CompanyPays, SetCompany};
use domain::CompanyId;
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::bill::Bill;
use super::{Link, Opened, preview};
use crate::desk::companies::{self, account::commission_rate};
use crate::kit::form::Choice;
use crate::kit::{Form, FormView, Locale, PageError, template, text};

#[derive(Serialize)]
pub(super) struct CompanyView {
    linked: Option<Linked>,
    /// The number and the id of each valid invoice of a company.
    invoices: Vec<(String, String)>,
    can_change: bool,
}

#[derive(Serialize)]
struct Linked {
    href: String,
    name: String,
    terms: Vec<String>,
    /// The address of the form that invoices its charges of this booking, while some are on no invoice.
    invoice: Option<String>,
}

pub(super) fn view(bill: &Bill<'_>) -> CompanyView {
    let Opened { context, desk, reservation, .. } = bill.opened;
    let locale = context.locale;
    let linked = bill.companies.iter().find(|company| Some(company.id) == reservation.billing.company);
    let linked = linked.map(|Company { id: company, details, .. }| {
        let href = companies::href(desk, *company);
        let charges = pays(locale, reservation.folio.routing.company_pays());
        let mut terms = vec![text!(locale, "desk-company-pays", charges = charges)];
        terms.extend(
            (reservation.billing.commission.millionths() > 0)
                .then(|| commission_rate(locale, reservation.billing.commission)),
        );
        let open = reservation.lines_on_account().into_iter().filter(|(payer, ..)| payer == company);
        let until = open.map(|(.., line)| line.date).max();
        let invoice =
            until.map(|until| format!("{href}/invoice?until={until}&reservation_id={}", reservation.id));
        Linked { href, name: details.name.clone(), terms, invoice }
    });
    let invoices = reservation
        .valid_company_invoices()
        .map(|one| (one.invoice.number.clone(), one.invoice.id.to_string()));
    CompanyView { linked, invoices: invoices.collect(), can_change: bill.can_bill() }
}

fn pays(locale: Locale, pays: CompanyPays) -> String {
    let key = format!("settings-company-choice-pays-{}", pays.as_str());
    text!(locale, &key)
}

#[derive(Clone, Input)]
struct Chosen {
    company_id: Option<CompanyId>,
    pays: Option<CompanyPays>,
}

#[derive(Serialize)]
struct ChoosePage {
    link: Link,
    new_company: String,
    form: FormView,
}

template!(ChoosePage, "desk/booking/choose-company.html");

#[handler]
pub(super) async fn choose(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, fields, desk, reservation } = &opened;
    let link = opened.link()?;
    let locale = context.locale;
    let own = reservation.billing.company.map(|_| reservation.folio.routing.company_pays());
    let shown = match fields.one::<CompanyId, CompanyId>("new") {
        Some(new) => Chosen { company_id: Some(new), pays: None },
        None => Chosen { company_id: reservation.billing.company, pays: own },
    };
    let mut form = Form::<Chosen>::showing(context, shown);
    form.set_version(reservation.version);
    form.offer("/company_id", companies::choices(context, desk, reservation.billing.company).await?);
    let usual = Choice::new("", text!(locale, "desk-company-pays-as-usual"));
    form.offer(
        "/pays",
        [usual].into_iter().chain(CompanyPays::ALL.map(|one| Choice::new(one.as_str(), pays(locale, one)))),
    );
    let command = opened.entered(&mut form)?.map(|Chosen { company_id: company, pays }| SetCompany {
        reservation: reservation.id,
        company,
        pays,
        expect: form.opened_with(),
    });
    if opened.is_refresh() {
        return preview::show(opened, command).await;
    }
    if let Some(command) = command
        && opened.send(&mut form, command).await?.is_some()
    {
        let is_invoiced = reservation.valid_invoices().next().is_some()
            || reservation.valid_company_invoices().next().is_some();
        return Ok(if is_invoiced {
            opened.back("heed", text!(locale, "desk-company-set-with-invoice"))
        } else {
            opened.back("", text!(locale, "desk-company-set"))
        });
    }
    let title = opened.title("desk-company", None).await?;
    let new_company = desk.href(&format!("/companies/new?booking={}", reservation.id));
    opened.show(&title, &ChoosePage { link, new_company, form: form.view() })
}
