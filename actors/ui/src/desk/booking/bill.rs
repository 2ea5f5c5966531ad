//! The bill on the page of a booking: a tab for each payer, with that payer's lines, payments and invoices.

use std::collections::{BTreeMap, BTreeSet};

use contracts::payments::Payment;
use contracts::reservations::{
    Company, FolioItem, FolioLine, GetCompany, InvoiceStatus, Nights, Payer, RoomSelection,
};
use contracts::scope;
use input::{Input, List, Record, Text};
use poem::Response;
use serde::Serialize;

use super::history::{self, Names};
use super::{Opened, StayNumber, corrections, invoice, money, postings};
use crate::desk::words;
use crate::kit::form::{Choice, FormState};
use crate::kit::{Form, FormView, PageError, format, text};

/// The [values](Row::value) of the rows that are ticked.
pub(super) type Ticked = List<Text<1, 10_000>, 1, 4_000>;

/// The same where none has to be.
pub(super) type MayBeTicked = List<Text<1, 10_000>, 0, 4_000>;

/// The most charges that a form offers one by one. Beyond that, it offers the nights of each room together.
const CHOICES_MAX: usize = 30;

/// The tab that the address of the page, or of one of its forms, selects.
#[derive(Clone, Input)]
pub(super) struct Tab {
    #[input(default)]
    pub payer: Payer,
    /// The stay that is chosen for new charges.
    #[input(Option<StayNumber>)]
    pub post_to: Option<u16>,
    /// The name of the form that is shown again with its errors.
    #[input(Text<0, 64>, default)]
    open: String,
}

impl Opened {
    pub(super) fn tab(&self) -> Result<Tab, PageError> {
        Form::<Tab>::new(&self.context).read(&self.context.query()).ok_or(PageError::NotFound)
    }

    /// Returns to a tab with the notice of a form's success. Without one, the form with this name has what was typed, and its errors.
    pub(super) fn back_to_tab(
        &self,
        tab: &Tab,
        done: Option<String>,
        name: &str,
        form: &FormState,
    ) -> Response {
        if let Some(done) = done {
            return self.redirect_with(&self.tab_href(tab.payer), "", done);
        }
        let address = format!("{}?payer={}&open={name}", self.href(), tab.payer);
        self.redirect(&form.address(&self.context, &address).unwrap_or(address))
    }
}

/// The end of the address of a payer's tab.
pub(super) fn query(payer: Payer) -> String {
    if payer == Payer::Booker { String::new() } else { format!("?payer={payer}") }
}

/// The numbers of the lines in some [`Ticked`] rows.
pub(super) fn numbers(ticked: &[String]) -> Vec<u32> {
    ticked.iter().flat_map(|row| row.split(',')).filter_map(|number| number.parse().ok()).collect()
}

#[derive(Serialize)]
pub(super) struct BillView<'a> {
    query: String,
    /// None if the booker pays everything.
    tabs: Vec<TabLink>,
    has_folio: bool,
    rows: Vec<Row>,
    /// The reversals, of which those of moves are a part.
    reversals: Vec<Row>,
    /// The key of the balance's label.
    label: &'static str,
    balance: i64,
    forms: Option<postings::Forms>,
    write_off: Option<corrections::WriteOffView>,
    /// A company's payments are on its account.
    money: Option<money::MoneyView<'a>>,
    invoices: invoice::Invoices,
}

#[derive(Serialize)]
struct TabLink {
    query: String,
    name: String,
    balance: i64,
    is_on_account: bool,
    is_current: bool,
}

/// A line, or the nights, taxes and extras of one room with each line as a part.
#[derive(Serialize)]
pub(super) struct Row {
    /// The numbers of its lines, separated by commas.
    pub value: String,
    room: Option<String>,
    text: String,
    dates: String,
    /// Of a discount: the charges that it reduces.
    reduces: Option<String>,
    reason: Option<String>,
    by: Option<String>,
    amount: String,
    /// A discount moves only with its charges.
    can_move: bool,
    is_invoiced: bool,
    is_moved: bool,
    is_split: bool,
    /// The payer from whom all its lines have moved here, and that payer's name.
    moved_from: Option<(String, String)>,
    can_reverse: bool,
    parts: Vec<Row>,
}

/// A booking with the tab that is shown, and with the names of its rooms, companies and authors.
#[derive(derive_more::Deref)]
pub(super) struct Bill<'a> {
    #[deref]
    pub opened: &'a Opened,
    pub tab: Tab,
    pub doors: RoomSelection,
    /// That of the booking, and any other that has a line or is in the routing.
    pub companies: Vec<Company>,
    pub names: Names,
}

pub(super) async fn view<'a>(
    bill: &Bill<'_>,
    payments: Option<&'a [Payment]>,
    issued: &[InvoiceStatus],
) -> BillView<'a> {
    let Opened { reservation, .. } = bill.opened;
    let folio = &reservation.folio;
    let payer = bill.tab.payer;
    let mut balances = folio.balances();
    let balance = *balances.entry(payer).or_default();
    let has_lines: BTreeSet<_> =
        folio.standing().map(|(_, line)| line.payer).chain([payer, Payer::Booker]).collect();
    let tab = |own: &Payer| TabLink {
        query: query(*own),
        name: bill.name_of(*own),
        balance: balances.get(own).copied().unwrap_or(0),
        is_on_account: own.company().is_some(),
        is_current: *own == payer,
    };
    let label = match balance {
        _ if payer.company().is_some() => "desk-bill-on-account",
        1.. => "desk-balance-due",
        0 => "desk-balance",
        _ => "desk-owed-to-guest",
    };
    let money = if payer.company().is_none() { Some(money::view(bill, payments).await) } else { None };
    let reversals =
        (1..).zip(&folio.lines).filter(|(_, line)| line.payer == payer && line.reverses.is_some());
    BillView {
        query: query(payer),
        tabs: has_lines.iter().filter(|_| has_lines.len() > 1).map(tab).collect(),
        has_folio: reservation.was_confirmed(),
        rows: bill.rows(folio.standing().filter(|(_, line)| line.payer == payer).collect(), true),
        reversals: bill.rows(reversals.collect(), false),
        label,
        balance: if payer.company().is_some() { balance } else { balance.abs() },
        forms: bill.can_bill().then(|| postings::forms(bill)),
        write_off: corrections::write_off_form(bill),
        money,
        invoices: invoice::list(bill, issued),
    }
}

impl<'a> Bill<'a> {
    pub async fn read(opened: &'a Opened) -> Result<Self, PageError> {
        let Opened { context, desk, reservation, .. } = opened;
        let tab = opened.tab()?;
        let folio = &reservation.folio;
        let routed = [folio.routing.rooms, folio.routing.others].map(|paid_by| paid_by.company());
        let mut ids: BTreeSet<_> = folio.lines.iter().filter_map(|line| line.payer.company()).collect();
        ids.extend(routed.into_iter().chain([reservation.billing.company, tab.payer.company()]).flatten());
        let mut companies = Vec::new();
        for company in ids {
            companies.push(context.find(&desk.call, GetCompany { hotel: reservation.hotel, company }).await?);
        }
        let (doors, names) = futures::join!(desk.rooms_of(context, reservation), history::names(opened));
        Ok(Self { opened, tab, doors: doors?, companies, names })
    }

    /// The view of the form with this name. It is the other end of [`Opened::back_to_tab`].
    pub fn restored<T: Record + Clone>(&self, name: &str, form: &mut Form<T>) -> FormView {
        if self.tab.open == name {
            form.restore(&self.context, &self.context.query());
        }
        form.view_for(name)
    }

    /// An amount as it is typed.
    pub fn typed(&self, minor: i64) -> String {
        format::amount_field(self.locale(), minor, self.reservation.currency)
    }

    /// Whether the user may refund, void, discount and write off.
    pub fn may_refund(&self) -> bool {
        self.desk.role.may(scope::REFUNDS_WRITE)
    }

    /// A guest is called by the door.
    pub fn name_of(&self, payer: Payer) -> String {
        let company = self.companies.iter().find(|company| Some(company.id) == payer.company());
        match (self.reservation.stay_of_payer(payer), company) {
            (Some(stay), _) => words::room_name(self.locale(), &self.reservation, stay, &self.doors.rooms),
            (_, Some(company)) => company.details.name.clone(),
            (None, None) => guest_texts::guest_name(self.locale(), &self.reservation.booker.guest.name),
        }
    }

    /// With `collapses`, the nights, taxes and extras of each room share a row, and these come first.
    pub fn rows(&self, lines: Vec<(u32, &FolioLine)>, collapses: bool) -> Vec<Row> {
        let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (number, line) in lines {
            let own = if collapses && line.item.is_of_stay() && line.reverses.is_none() { 0 } else { number };
            let key = (own, line.stay, self.reservation.invoice_of_line(number).is_none());
            groups.entry(key).or_default().push((number, line));
        }
        groups.values().map(|lines| self.row(lines)).collect()
    }

    /// The payer's charges that a discount or a refund can name.
    pub fn reducible(&self) -> Vec<Choice> {
        let folio = &self.reservation.folio;
        let lines = folio.remainders().into_iter().filter(|(_, rest)| *rest > 0);
        let lines = lines.filter_map(|(number, _)| Some((number, folio.line(number)?)));
        let lines: Vec<_> = lines.filter(|(_, line)| line.payer == self.tab.payer).collect();
        let collapses = lines.len() > CHOICES_MAX;
        self.choices(lines, collapses)
    }

    /// [`Self::rows`] to choose from.
    pub fn choices(&self, lines: Vec<(u32, &FolioLine)>, collapses: bool) -> Vec<Choice> {
        let choice = |Row { value, room, text, dates, amount, .. }: Row| {
            Choice::new(value, room.into_iter().chain([text, dates, amount]).collect::<Vec<_>>().join(", "))
        };
        self.rows(lines, collapses).into_iter().map(choice).collect()
    }

    fn reduced_by(&self, discount: &FolioLine) -> Option<String> {
        let locale = self.locale();
        let mut nights = 0_u32;
        let mut others = BTreeSet::new();
        for line in discount.reduces.iter().filter_map(|share| self.reservation.folio.line(share.line)) {
            if matches!(line.item, FolioItem::RoomNight { .. }) {
                nights += 1;
            } else {
                others.insert(guest_texts::folio_text(locale, &line.item, line.amount));
            }
        }
        let nights = (nights > 0).then(|| text!(locale, "nights", nights = nights));
        let charges = nights.into_iter().chain(others).collect::<Vec<_>>().join(", ");
        match discount.item {
            FolioItem::TaxWaiver => {
                let persons = discount.reduces.iter().map(|share| share.persons.unsigned_abs()).max();
                let persons = persons.unwrap_or(0) as u32;
                Some(text!(locale, "desk-bill-waived", charges = charges, persons = persons))
            }
            FolioItem::Share { to } if to != discount.payer => {
                Some(format!("{charges}, {}", self.name_of(to)))
            }
            FolioItem::Share { .. } => Some(charges),
            _ if charges.is_empty() => None,
            _ => Some(text!(locale, "desk-bill-reduces", charges = charges)),
        }
    }

    /// The payer from whom a charge has come last, by a move or as a part of a split.
    fn former_payer(&self, number: u32, line: &FolioLine) -> Option<Payer> {
        let is_origin = |other: &&FolioLine| match line.moved_from {
            Some(_) => other.is_moved_away() && other.moved_from == line.moved_from,
            None => other.is_split_away() && other.split_from == line.split_from,
        };
        line.moved_from.or(line.split_from)?;
        let left = self.reservation.folio.lines[..number as usize].iter().rfind(is_origin)?;
        Some(left.payer).filter(|payer| *payer != line.payer)
    }

    fn row(&self, lines: &[(u32, &FolioLine)]) -> Row {
        let locale = self.locale();
        let reservation = &self.reservation;
        let (number, first) = lines[0];
        let dates = || lines.iter().map(|(_, line)| line.date);
        let mut dates =
            Nights { from: dates().fold(first.date, Ord::min), to: dates().fold(first.date, Ord::max) };
        // A row of several lines ends like the stay, on the morning after its last night.
        let is_stay = lines.len() > 1 && !reservation.terms.is_day_use;
        let mut nights = 0_u32;
        let mut others = BTreeSet::new();
        for (_, line) in lines {
            match &line.item {
                FolioItem::Extra { name, .. } | FolioItem::Tax { name, .. } => {
                    others.insert(name.clone());
                }
                _ => nights += 1,
            }
            dates.to = dates.to.max(line.date.plus_days(i32::from(is_stay && line.item.is_of_night())));
        }
        let nights = (nights > 0).then(|| text!(locale, "nights", nights = nights));
        let (text, parts) = match lines {
            [_] if first.item == FolioItem::Collected => {
                (text!(locale, "desk-bill-paid-to-portal"), Vec::new())
            }
            [_] if first.item == FolioItem::PaidAtChannel => {
                (text!(locale, "desk-bill-paid-at-channel"), Vec::new())
            }
            [_] => (guest_texts::folio_text(locale, &first.item, first.amount), Vec::new()),
            _ => {
                let others = Vec::from_iter(others).join(", ");
                let text = match nights {
                    Some(nights) if others.is_empty() => nights,
                    Some(nights) => {
                        text!(locale, "desk-bill-nights-including", nights = nights, others = others)
                    }
                    None => others,
                };
                (text, lines.chunks(1).map(|line| Row { room: None, ..self.row(line) }).collect())
            }
        };
        let has_rooms = reservation.all_stays().count() > 1;
        let former = self.former_payer(number, first);
        let former =
            former.filter(|_| lines.iter().all(|(own, line)| self.former_payer(*own, line) == former));
        let is_invoiced = reservation.invoice_of_line(number).is_some();
        let may_reverse = match &first.item {
            item if item.is_incidental() => first.by.is_some() && self.can_bill(),
            item if item.is_share() => self.desk.role.may(scope::BILLING_WRITE),
            _ => self.may_refund(),
        };
        Row {
            value: lines.iter().map(|(number, _)| number.to_string()).collect::<Vec<_>>().join(","),
            room: first.stay.filter(|_| has_rooms).map(|stay| self.name_of(Payer::Guest(stay))),
            text,
            dates: words::nights(&self.context, dates),
            reason: first.reason.clone(),
            by: first.by.as_ref().and_then(|by| self.names.get(by)).cloned(),
            amount: self.price(lines.iter().map(|(_, line)| line.amount).sum()),
            can_move: self.can_bill() && first.item.is_charge() && first.reduces.is_empty() && !is_invoiced,
            reduces: self.reduced_by(first),
            is_invoiced,
            is_moved: first.is_moved_away(),
            is_split: first.is_split_away(),
            moved_from: former.map(|payer| (payer.to_string(), self.name_of(payer))),
            can_reverse: first.is_reversible() && may_reverse,
            parts,
        }
    }
}
