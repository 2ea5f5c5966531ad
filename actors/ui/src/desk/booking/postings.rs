//! Staff changes a bill: posts lines, moves them, and sets the payers of new ones.

use std::collections::BTreeSet;

use contracts::reservations::{
    ChargeInput, DiscountInput, ExternalAmount, FolioLine, ListedItemInput, MoveLines, NewLine, PaidBy,
    Payer, PostLine, Reservation, Routing, SetRouting, StayStatus, TaxWaiverInput,
};
use domain::input::Amount;
use edge::post;
use input::Input;
use poem::{Response, Route, handler};
use serde::Serialize;

use super::bill::{self, Bill, MayBeTicked, Ticked};
use super::{Opened, StayNumber, corrections, preview};
use crate::kit::form::{Choice, FormState};
use crate::kit::{Form, FormView, PageContext, PageError, format, text};

/// The most articles and extras that have a button. The form with a quantity has all of them.
const BUTTONS_MAX: usize = 12;

pub(super) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk/:hotel/bookings/:reservation/folio/post/:kind", post(post_line))
        .at("/desk/:hotel/bookings/:reservation/folio/move-lines", post(move_lines))
        .at("/desk/:hotel/bookings/:reservation/folio/routing", post(set_routing))
}

#[derive(Clone, Input)]
struct NewCharge {
    #[input(Option<StayNumber>)]
    stay: Option<u16>,
    #[input(flatten)]
    charge: ChargeInput,
}

#[derive(Clone, Input)]
struct NewExtra {
    #[input(Option<StayNumber>)]
    stay: Option<u16>,
    #[input(flatten)]
    item: ListedItemInput,
}

#[derive(Clone, Input)]
struct NewDiscount {
    #[input(Option<StayNumber>)]
    stay: Option<u16>,
    #[input(flatten)]
    discount: DiscountInput,
    #[input(MayBeTicked, default)]
    lines: Vec<String>,
}

#[derive(Clone, Input)]
struct NewWaiver {
    #[input(Option<StayNumber>)]
    stay: Option<u16>,
    #[input(flatten)]
    waiver: TaxWaiverInput,
}

#[derive(Clone, Input)]
struct NewAmount {
    #[input(Amount)]
    amount: i64,
}

#[derive(Clone, Input)]
struct LinesToMove {
    #[input(Ticked)]
    lines: Vec<String>,
    to: Payer,
}

#[derive(Clone, Input)]
struct NewRouting {
    rooms: PaidBy,
    others: PaidBy,
    #[input(default)]
    moves_lines: bool,
}

#[derive(Serialize)]
pub(super) struct Forms {
    charge: Option<FormView>,
    extra: Option<FormView>,
    /// The id, the name and the price of each article or extra that one click posts.
    articles: Vec<(String, String, String)>,
    discount: Option<FormView>,
    waiver: Option<FormView>,
    external: Vec<ExternalForm>,
    split: Option<corrections::SplitView>,
    /// Whether an article is a gift voucher or a tip.
    has_liabilities: bool,
    has_rooms: bool,
    moving: FormView,
    routing: FormView,
}

/// The form that corrects an amount of a portal or a former system.
#[derive(Serialize)]
struct ExternalForm {
    kind: &'static str,
    /// The keys of two messages.
    title: &'static str,
    hint: &'static str,
    form: FormView,
}

pub(super) fn forms(bill: &Bill<'_>) -> Forms {
    let Opened { context, reservation, .. } = bill.opened;
    let hotel = &bill.desk.hotel;
    let tab = &bill.tab;
    let locale = context.locale;
    let folio = &reservation.folio;
    let is_open = reservation.status().takes_rooms();
    let stays = reservation.stays.iter().filter(|stay| stay.state.status() != StayStatus::NoShow);
    let rooms = stays.map(|stay| Choice::new(stay.number, bill.name_of(Payer::Guest(stay.number))));
    let rooms: Vec<_> =
        std::iter::once(Choice::new("", text!(locale, "desk-bill-whole-booking"))).chain(rooms).collect();
    let mut charge = Form::<NewCharge>::new(context);
    let mut extra = Form::<NewExtra>::new(context);
    let mut discount = Form::<NewDiscount>::new(context);
    offer_taxes(&mut charge, context, hotel);
    let price = |minor| format::amount(locale, minor, hotel.currency);
    // A folio has no lines of 0, and one currency.
    let items: Vec<_> = hotel
        .postable_items()
        .filter(|one| one.amount > 0 || hotel.liability_of(one.id).is_some())
        .filter(|_| hotel.currency == reservation.currency)
        .collect();
    extra.offer(
        "/extra_id",
        items.iter().map(|one| Choice::new(one.id, format!("{}, {}", one.name, price(one.amount)))),
    );
    let buttons = items.iter().filter(|one| !one.is_compulsory && one.amount > 0).take(BUTTONS_MAX);
    for form in [&mut *charge, &mut *extra, &mut *discount] {
        form.offer("/stay", rooms.clone());
        form.fill("/stay", tab.payer.stay().or(tab.post_to).map(|stay| stay.to_string()).unwrap_or_default());
    }
    let booker = Choice::new(
        Payer::Booker,
        text!(
            locale,
            "desk-bill-booker",
            name = guest_texts::guest_name(locale, &reservation.booker.guest.name)
        ),
    );
    let companies = bill.companies.iter().map(|company| Choice::new(company.id, &company.details.name));
    let guest =
        |payer: Payer| Choice::new(payer, text!(locale, "desk-bill-guest", room = bill.name_of(payer)));
    let guests = reservation.stays.iter().map(|stay| guest(Payer::Guest(stay.number)));
    let payers: Vec<_> = std::iter::once(booker.clone()).chain(guests).chain(companies.clone()).collect();
    let Routing { rooms, others } = folio.routing;
    let mut routing = Form::showing(context, NewRouting { rooms, others, moves_lines: true });
    let paid_by = [booker, Choice::new(PaidBy::Guests, text!(locale, "desk-bill-each-guest"))];
    for path in ["/rooms", "/others"] {
        routing.offer(path, paid_by.iter().cloned().chain(companies.clone()));
    }
    let mut moving = Form::<LinesToMove>::new(context);
    let is_movable = |(_, line): &(u32, &FolioLine)| line.payer == tab.payer && line.reduces.is_empty();
    moving.offer("/lines", bill.choices(reservation.movable_lines().filter(is_movable).collect(), false));
    moving.offer("/to", payers.iter().filter(|choice| choice.value != tab.payer.to_string()).cloned());
    let charges = bill.reducible();
    let can_discount = !charges.is_empty() && bill.may_refund();
    discount.offer("/lines", charges);
    Forms {
        charge: is_open.then(|| bill.restored("charge", &mut charge)),
        extra: (is_open && !items.is_empty()).then(|| bill.restored("extra", &mut extra)),
        articles: buttons.map(|one| (one.id.to_string(), one.name.clone(), price(one.amount))).collect(),
        discount: can_discount.then(|| bill.restored("discount", &mut discount)),
        waiver: waiver(bill).filter(|_| bill.may_refund()),
        external: ExternalAmount::ALL.into_iter().filter_map(|kind| external(bill, kind)).collect(),
        split: corrections::split_form(bill, payers),
        has_liabilities: hotel.articles.iter().any(|article| article.liability.is_some()),
        has_rooms: reservation.stays.len() > 1,
        moving: bill.restored("moving", &mut moving),
        routing: bill.restored("routing", &mut routing),
    }
}

/// Offers the hotel's taxes by their rates, by which the command finds them. The highest rate for other charges is chosen at first.
fn offer_taxes(form: &mut FormState, context: &PageContext, hotel: &domain::Hotel) {
    let locale = context.locale;
    let today = format::today_in(context.now, &hotel.time_zone);
    let current = hotel.taxes.iter().filter(|tax| tax.is_valid(today) && tax.rate.millionths() > 0);
    let mut taxes: Vec<_> = current.filter_map(|tax| hotel.tax_of_charge(tax.rate, today)).collect();
    taxes.sort_by_key(|tax| (tax.is_for_nights(), tax.kind, std::cmp::Reverse(tax.rate)));
    taxes.dedup();
    let label = crate::parts::hotel::taxes::label;
    let mut choices: Vec<_> =
        taxes.into_iter().map(|tax| Choice::new(tax.rate.to_f64(), label(locale, tax))).collect();
    choices.push(Choice::new(0, text!(locale, "settings-no-tax")));
    form.fill("/tax_percent", choices[0].value.clone());
    form.offer("/tax_percent", choices);
}

/// The form that exempts guests from tourist tax, if a room owes any.
fn waiver(bill: &Bill<'_>) -> Option<FormView> {
    let folio = &bill.reservation.folio;
    let owed = folio
        .remainders()
        .into_iter()
        .filter(|(_, rest)| *rest > 0)
        .filter_map(|(number, _)| folio.line(number));
    let taxed = owed.filter(|line| line.taxes.iter().any(|tax| tax.is_tourist_tax()));
    let stays: BTreeSet<u16> = taxed.filter_map(|line| line.stay).collect();
    let first = bill.tab.payer.stay().filter(|own| stays.contains(own)).or(stays.first().copied())?;
    let mut form = Form::<NewWaiver>::new(&bill.context);
    form.offer("/stay", stays.into_iter().map(|stay| Choice::new(stay, bill.name_of(Payer::Guest(stay)))));
    form.fill("/stay", first.to_string());
    Some(bill.restored("waiver", &mut form))
}

/// `None` if the booking has no such amount. Paying back is offered while there is credit, or an amount to correct.
fn external(bill: &Bill<'_>, kind: ExternalAmount) -> Option<ExternalForm> {
    let reservation = &bill.reservation;
    let amount = reservation.external_amount(kind).filter(|_| bill.may_refund())?;
    if kind.method().is_some() && amount == 0 && reservation.booker_totals().credit == 0 {
        return None;
    }
    let (title, hint) = match kind {
        ExternalAmount::Fee => ("desk-correct-portal-fee", "desk-portal-fee-hint"),
        ExternalAmount::Collected => ("desk-correct-collected", "desk-collected-hint"),
        ExternalAmount::Commission => ("desk-correct-commission", "desk-commission-hint"),
        ExternalAmount::Paid => ("desk-correct-paid", "desk-correct-paid-hint"),
        ExternalAmount::PaidBefore => ("desk-correct-paid-before", "desk-paid-before-hint"),
        ExternalAmount::PaidBackInCash => ("desk-pay-back-in-cash", "desk-pay-back-hint"),
        ExternalAmount::PaidBackByTransfer => ("desk-pay-back-by-transfer", "desk-pay-back-hint"),
    };
    let kind = kind.path_segment();
    let form = bill.restored(kind, &mut Form::showing(&bill.context, NewAmount { amount }));
    Some(ExternalForm { kind, title, hint, form })
}

/// A line from the booker's tab follows the routing. On another tab it is that payer's.
#[handler]
async fn post_line(opened: Opened) -> Result<Response, PageError> {
    let context = &opened.context;
    let tab = opened.tab()?;
    let kind = context.param::<String>("kind")?;
    let mut charge = Form::<NewCharge>::new(context);
    let mut extra = Form::<NewExtra>::new(context);
    let mut discount = Form::<NewDiscount>::new(context);
    let mut waiver = Form::<NewWaiver>::new(context);
    let mut corrected = Form::<NewAmount>::new(context);
    let (new, form): (Option<(_, NewLine)>, &mut FormState) = match kind.as_str() {
        "charge" => (opened.entered(&mut charge)?.map(|new| (new.stay, new.charge.into())), &mut *charge),
        "extra" => (opened.entered(&mut extra)?.map(|new| (new.stay, new.item.into())), &mut *extra),
        "discount" => {
            // Ticked charges go before the room.
            let line = |NewDiscount { stay, discount, lines }| {
                (stay.filter(|_| lines.is_empty()), discount.on(bill::numbers(&lines)))
            };
            (opened.entered(&mut discount)?.map(line), &mut *discount)
        }
        "waiver" => (opened.entered(&mut waiver)?.map(|new| (new.stay, new.waiver.into())), &mut *waiver),
        name => {
            let kind = ExternalAmount::ALL.into_iter().find(|kind| kind.path_segment() == name);
            let kind = kind.ok_or(PageError::NotFound)?;
            let new = opened.entered(&mut corrected)?;
            (new.map(|NewAmount { amount }| (None, NewLine::External { kind, amount })), &mut *corrected)
        }
    };
    let payer = Some(tab.payer).filter(|payer| *payer != Payer::Booker);
    let (reservation, expect) = (opened.reservation.id, opened.shown_version());
    let command =
        new.map(|(stay, line)| PostLine { stay, payer, expect, ..PostLine::new(reservation, line) });
    if opened.is_refresh() {
        return preview::show(opened, command).await;
    }
    if let Some(command @ PostLine { stay, .. }) = command
        && let Some(posted) = opened.send(form, command).await?
    {
        let line = posted.reservation.folio.line(posted.number);
        let payer = line.map_or(tab.payer, |line| line.payer);
        let mut done = opened.notice("desk-posted-to-folio", &posted.reservation, 0);
        // An article has had no preview, and its payer may be another one than that of the tab.
        if let Some(line) = line.filter(|_| kind == "extra")
            && let Ok(bill) = Bill::read(&opened).await
        {
            let item = guest_texts::folio_text(context.locale, &line.item, line.amount);
            done = format!("{item}, {}, {}: {done}", bill.price(line.amount), bill.name_of(payer));
        }
        // The next article is usually for the same room.
        let back = match stay.filter(|_| kind == "extra" && payer.stay().is_none()) {
            Some(stay) => format!("{}?payer={payer}&post_to={stay}", opened.href()),
            None => opened.tab_href(payer),
        };
        return Ok(opened.redirect_with(&back, "", done));
    }
    Ok(opened.back_to_tab(&tab, None, &kind, form))
}

#[handler]
async fn move_lines(opened: Opened) -> Result<Response, PageError> {
    let (reservation, expect) = (opened.reservation.id, opened.shown_version());
    let mut form = Form::<LinesToMove>::new(&opened.context);
    let command = opened.entered(&mut form)?.map(|LinesToMove { lines, to: payer }| {
        let lines = bill::numbers(&lines);
        MoveLines { reservation, lines, payer, expect }
    });
    if !opened.fields.has("lines") {
        form.explain("/lines", text!(opened.locale(), "desk-bill-tick-lines"));
    }
    preview::answer(opened, ("moving", &mut *form), command, with_credit("desk-bill-moved")).await
}

#[handler]
async fn set_routing(opened: Opened) -> Result<Response, PageError> {
    let (reservation, expect) = (opened.reservation.id, opened.shown_version());
    let mut form = Form::<NewRouting>::new(&opened.context);
    let command = opened.entered(&mut form)?.map(|new| {
        let routing = Routing { rooms: new.rooms, others: new.others };
        SetRouting { reservation, routing, moves_lines: new.moves_lines, expect }
    });
    preview::answer(opened, ("routing", &mut *form), command, with_credit("desk-bill-routing-saved")).await
}

/// The notice with the message `done`, and the amount that was paid for lines that have moved.
pub(super) fn with_credit(done: &'static str) -> impl FnOnce(&Opened, &Reservation) -> String {
    move |opened, after| {
        let locale = opened.locale();
        let totals = after.totals();
        let credit = (totals.overpaid - totals.refundable).min(totals.credit);
        let amount = opened.price(credit);
        let hint = (credit > 0).then(|| format!(" {}", text!(locale, "desk-bill-credit", amount = amount)));
        text!(locale, done) + &hint.unwrap_or_default()
    }
}
