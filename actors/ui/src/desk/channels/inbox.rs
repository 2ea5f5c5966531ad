//! The inbox of the portals' bookings. Staff maps a room, sets a rate of exchange, picks one side of a clash, or answers doubts.

use std::time::Duration;

use contracts::channels::{
    ChannelAmounts, ChannelMessage, Clash, ExchangeRate, GetMessage, GuestField, ListMessages, MessageStatus,
    Problem, Resolution, ResolveMessage, Side, StaySummary,
};
use contracts::scope;
use domain::input::Amount;
use domain::{ChannelMessageId, Date, Money, RoomTypeId};
use group::Call;
use input::{Input, Text};
use poem::{Response, handler};
use protocol::Timestamp;
use serde::Serialize;

use super::doubts;
use crate::desk::frame::links::Link;
use crate::desk::frame::{Desk, Section};
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, format, template, text};

const PAGE_SIZE: u32 = 25;
/// How long the page waits for the result of an answer.
const RESULT_WAIT: Duration = Duration::from_secs(3);

/// The answer to one problem of a message.
#[derive(Clone, Input)]
struct InboxAnswer {
    message: ChannelMessageId,
    /// The [subject](subject_of) of the problem. The list of problems can change while the page is open.
    #[input(Text<0, 40>, default)]
    subject: String,
    room_type: Option<RoomTypeId>,
    #[input(Text<0, 14>, default)]
    rate: String,
    /// The amounts that replace those that were read.
    #[input(Option<Amount>)]
    total: Option<i64>,
    #[input(Option<Amount>)]
    tourist_tax: Option<i64>,
    #[input(Option<Amount>)]
    collected: Option<i64>,
    #[input(Option<Amount>)]
    paid: Option<i64>,
    #[input(Option<Amount>)]
    fee: Option<i64>,
    #[input(Option<Amount>)]
    commission: Option<i64>,
    /// The buttons.
    #[input(default)]
    keep: bool,
    #[input(default)]
    take: bool,
    #[input(default)]
    dismiss: bool,
    #[input(default)]
    same: bool,
    #[input(default)]
    other: bool,
}

#[derive(Serialize)]
struct InboxPage {
    waiting: Vec<WaitingMessage>,
    messages: Vec<InboxMessage>,
    /// The cursor of `waiting`, and those of the next pages of the two lists.
    waiting_after: Option<String>,
    next_waiting: Option<String>,
    next: Option<String>,
}

template!(InboxPage, "desk/channels/inbox.html");

#[derive(Serialize)]
struct InboxMessage {
    id: String,
    channel: String,
    number: String,
    received: Timestamp,
    /// That of its reservation.
    href: Option<String>,
    stays: Vec<String>,
    is_cancelled: bool,
    is_request: bool,
    is_overbooked: bool,
    status: String,
    tone: &'static str,
}

#[derive(Serialize)]
struct WaitingMessage {
    message: InboxMessage,
    name: String,
    /// The guest's, for a booking that staff enters by hand.
    contacts: Vec<String>,
    questions: Vec<InboxQuestion>,
    clashes: Vec<InboxClash>,
    pairs: Vec<InboxPair>,
    /// The problems that have no answer.
    faults: Vec<String>,
    /// For the buttons.
    form: FormView,
}

#[derive(Serialize)]
struct InboxQuestion {
    subject: String,
    is_rate: bool,
    doubts: Option<doubts::DoubtsView>,
    text: String,
    label: String,
    form: FormView,
}

/// An import that may be the booking of the message.
#[derive(Serialize)]
struct InboxPair {
    subject: String,
    booking: Link,
    stay: String,
}

#[derive(Serialize)]
struct InboxClash {
    name: String,
    ours: String,
    theirs: String,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let locale = context.locale;
    let mut form = Form::<InboxAnswer>::new(&context);
    if let Some(answer) = form.submitted(&context, &fields)?
        && let Some((tone, key)) = resolve(&context, &desk, &mut form, answer).await?
    {
        return Ok(context.redirect_with(&desk.href("/channels"), tone, text!(locale, key)));
    }
    let [waiting_after, after] =
        ["waiting_after", "after"].map(|name| fields.one::<ChannelMessageId, _>(name));
    let list = |status, after| ListMessages { hotel: desk.hotel.id, status, after, limit: PAGE_SIZE };
    // Staff may have to call the guest of a waiting message, who has no booking yet. If they are too many for an old sign-in, the
    // messages can still be answered.
    let masked = desk.call.masked();
    let needs_staff = || list(Some(MessageStatus::NeedsStaff), waiting_after);
    let waiting = match context.find(&desk.call, needs_staff()).await {
        Err(PageError::SignInAgain { .. }) => context.find(&masked, needs_staff()).await?,
        waiting => waiting?,
    };
    let all = context.find(&masked, list(None, after)).await?;
    let page = InboxPage {
        waiting: waiting
            .items
            .iter()
            .map(|message| with_problems(&context, &desk, message, &mut form))
            .collect(),
        messages: all.items.iter().map(|message| summary(locale, &desk, message)).collect(),
        waiting_after: waiting_after.map(|id| id.to_string()),
        next_waiting: waiting.next.map(|id| id.to_string()),
        next: all.next.map(|id| id.to_string()),
    };
    desk.show(&mut context, Section::Channels, &text!(locale, "desk-channels-inbox"), &page)
}

/// Returns the tone and the key of the notice; `None` if the form has an error.
async fn resolve(
    context: &PageContext,
    desk: &Desk,
    form: &mut Form<InboxAnswer>,
    answer: InboxAnswer,
) -> Result<Option<(&'static str, &'static str)>, PageError> {
    // A colleague has answered, or the portal has sent a later revision.
    const OUTDATED: Option<(&str, &str)> = Some(("heed", "desk-inbox-outdated"));
    let hotel = desk.hotel.id;
    let message = answer.message;
    let Ok(stored) = context.attempt(&desk.call, GetMessage { hotel, message, waits: false }).await? else {
        return Ok(OUTDATED);
    };
    let resolution =
        match stored.outcome.problems.iter().find(|problem| subject_of(problem) == answer.subject) {
            _ if answer.dismiss => Ok(Resolution::Dismiss),
            _ if answer.keep => Ok(Resolution::Pick(Side::Desk)),
            _ if answer.take => Ok(Resolution::Pick(Side::Portal)),
            Some(&Problem::Resembles { reservation, .. }) if answer.same != answer.other => {
                Ok(Resolution::Pair { reservation, is_same: answer.same })
            }
            Some(Problem::UnmappedRoom { room }) => {
                let room_type =
                    answer.room_type.filter(|id| desk.hotel.room_types.iter().any(|one| one.id == *id));
                room_type
                    .map(|room_type| Resolution::MapRoom { room: room.clone(), room_type })
                    .ok_or(("/room_type", "form-missing"))
            }
            Some(&Problem::Currency { from, to }) => {
                let [from, to] = [from, to].map(|currency| (currency, format::minor_digits(currency)));
                let rate = ExchangeRate::parse(&answer.rate, from, to)
                    .filter(|_| !has_thousands(context.locale, &answer.rate));
                rate.map(Resolution::SetRate).ok_or(("/rate", "desk-inbox-rate-invalid"))
            }
            Some(Problem::NotUnderstood) => {
                let money =
                    |amount: Option<i64>| amount.map(|amount| Money::new(amount, desk.hotel.currency));
                Ok(Resolution::Accept(Box::new(ChannelAmounts {
                    total: money(answer.total),
                    tourist_tax: money(answer.tourist_tax),
                    collected: money(answer.collected),
                    paid: money(answer.paid),
                    cancellation_fee: money(answer.fee),
                    commission: money(answer.commission),
                })))
            }
            _ => return Ok(OUTDATED),
        };
    let Ok(resolution) = resolution.map_err(|(path, key)| form.reject(path, text!(context.locale, key)))
    else {
        return Ok(None);
    };
    let command = ResolveMessage { hotel, message, resolution };
    if context.attempt(&form.keyed(context, &desk.call), command).await?.is_err() {
        return Ok(OUTDATED);
    }
    let call = Call { deadline: tokio::time::Instant::now() + RESULT_WAIT, ..desk.call.clone() };
    let result = context.client().call(&call, GetMessage { hotel, message, waits: true }).await;
    Ok(Some(match result.map(|message| (message.status, message.outcome)) {
        Ok((MessageStatus::Applied, outcome)) if outcome.is_too_late => ("heed", "desk-inbox-done-too-late"),
        Ok((MessageStatus::Applied, outcome)) if outcome.is_overbooked => {
            ("heed", "desk-inbox-done-overbooked")
        }
        Ok((MessageStatus::Applied, _)) => ("", "desk-inbox-done"),
        Ok((MessageStatus::Dismissed, _)) => ("", "desk-inbox-done-dismissed"),
        Ok((MessageStatus::NeedsStaff, _)) => ("heed", "desk-inbox-done-partly"),
        Ok((MessageStatus::Pending, _)) | Err(_) => ("", "desk-inbox-done-pending"),
    }))
}

/// Whether a rate such as `17,500` would be a thousand times too small.
fn has_thousands(locale: Locale, rate: &str) -> bool {
    let separator = if language::decimal_separator(locale) == '.' { ',' } else { '.' };
    rate.split_once(separator).is_some_and(|(whole, rest)| whole != "0" && rest.len() == 3)
}

/// A hash, because a form would not return every name of a room unchanged.
fn subject_of(problem: &Problem) -> String {
    match problem {
        Problem::UnmappedRoom { room } => protocol::codec::hash128(&[room.as_bytes()]).to_string(),
        Problem::Currency { from, .. } => from.to_string(),
        Problem::Resembles { reservation, .. } => reservation.to_string(),
        Problem::NotUnderstood => "doubts".to_owned(),
        Problem::Clash(_) | Problem::Stays | Problem::Invalid(_) | Problem::Requested => String::new(),
    }
}

fn summary(locale: Locale, desk: &Desk, message: &ChannelMessage) -> InboxMessage {
    let ChannelMessage { booking, outcome, decisions, .. } = message;
    let (status, tone) = match message.status {
        MessageStatus::Pending => ("desk-inbox-pending", ""),
        MessageStatus::NeedsStaff if outcome.problems == [Problem::Requested] => ("desk-inbox-held", ""),
        MessageStatus::NeedsStaff => ("desk-inbox-needs-staff", "heed"),
        MessageStatus::Applied if booking.is_history && outcome.is_old => ("desk-inbox-history", ""),
        MessageStatus::Applied if outcome.is_too_late => ("desk-inbox-too-late", "heed"),
        MessageStatus::Applied => ("desk-inbox-applied", "good"),
        MessageStatus::Dismissed => ("desk-inbox-dismissed", ""),
    };
    let stays = booking.stays.iter().map(|stay| {
        let mapped =
            decisions.rooms.iter().find(|(room, _)| *room == stay.room).map(|(_, room_type)| *room_type);
        let mut names = stay.room_type.into_iter().chain(mapped).map(|id| desk.room_type_name(id));
        let name = names.find(|name| !name.is_empty());
        let guests = stay.adults.saturating_add(stay.children.len() as u32);
        stay_text(locale, name.unwrap_or(&stay.room), [stay.check_in, stay.check_out], guests, stay.total)
    });
    InboxMessage {
        id: message.id.to_string(),
        channel: crate::desk::words::portal(&booking.channel).to_owned(),
        number: booking.id.clone(),
        received: message.received_at,
        href: outcome.reservation.map(|id| desk.href(&format!("/bookings/{id}"))),
        stays: stays.collect(),
        is_cancelled: booking.is_cancelled(),
        is_request: outcome.problems.contains(&Problem::Requested),
        is_overbooked: outcome.is_overbooked,
        status: text!(locale, status),
        tone,
    }
}

fn stay_text(locale: Locale, room: &str, dates: [Date; 2], guests: u32, total: Money) -> String {
    let [from, to] = dates.map(|date| format::day(locale, date));
    let total = format::money(locale, total);
    text!(locale, "desk-inbox-stay", room = room, from = from, to = to, guests = guests, total = total)
}

fn summary_text(locale: Locale, desk: &Desk, stay: &StaySummary) -> String {
    let dates = [stay.dates.check_in(), stay.dates.check_out()];
    stay_text(locale, desk.room_type_name(stay.room_type), dates, stay.guests, stay.total)
}

/// `posted` is shown in the place of the form that it came from.
fn with_problems(
    context: &PageContext,
    desk: &Desk,
    message: &ChannelMessage,
    posted: &mut Form<InboxAnswer>,
) -> WaitingMessage {
    let locale = context.locale;
    let guest = &message.booking.guest;
    let mut empty = Form::<InboxAnswer>::new(context);
    let mut questions = Vec::new();
    let mut clashes = Vec::new();
    let mut pairs = Vec::new();
    let mut faults = Vec::new();
    for (nth, problem) in message.outcome.problems.iter().enumerate() {
        let mut ask = |text, label| {
            let subject = subject_of(problem);
            let is_rate = matches!(problem, Problem::Currency { .. });
            let is_posted = posted.value.message == message.id && posted.value.subject == subject;
            let form = if is_posted { &mut *posted } else { &mut empty };
            form.offer("/room_type", desk.hotel.room_types.iter().map(|one| Choice::new(one.id, &one.name)));
            questions.push(InboxQuestion {
                subject,
                is_rate,
                doubts: (*problem == Problem::NotUnderstood).then(|| doubts::view(locale, &message.booking)),
                text,
                label,
                form: form.view_for(format!("{}-{nth}", message.id)),
            });
        };
        match problem {
            Problem::UnmappedRoom { room } => ask(
                text!(locale, "desk-inbox-unmapped", room = room),
                text!(locale, "desk-inbox-room-type", room = room),
            ),
            Problem::Currency { from, to } => ask(
                text!(locale, "desk-inbox-currency", from = from.code()),
                text!(locale, "desk-inbox-rate", from = from.code(), to = to.code()),
            ),
            Problem::NotUnderstood => ask(text!(locale, "desk-inbox-doubts"), String::new()),
            Problem::Requested => {}
            Problem::Clash(sides) => clashes.push(clash(locale, desk, sides)),
            Problem::Resembles { reservation, stay } => pairs.push(InboxPair {
                subject: subject_of(problem),
                booking: Link::to_booking(desk, *reservation),
                stay: summary_text(locale, desk, stay),
            }),
            Problem::Stays => faults.push(text!(locale, "desk-inbox-invalid-stays")),
            Problem::Invalid(why) => faults.push(wording::for_staff(locale, why)),
        }
    }
    let contacts = [guest.email.as_ref(), guest.phone.as_ref(), message.booking.requests.as_ref()];
    WaitingMessage {
        message: summary(locale, desk, message),
        name: guest.name.clone(),
        contacts: contacts.into_iter().flatten().filter(|text| !text.is_empty()).cloned().collect(),
        questions,
        clashes,
        pairs,
        faults,
        form: empty.view(),
    }
}

fn clash(locale: Locale, desk: &Desk, clash: &Clash) -> InboxClash {
    let side = |stay: &Option<StaySummary>| match stay {
        Some(stay) => summary_text(locale, desk, stay),
        None => text!(locale, "desk-inbox-cancelled"),
    };
    let (name, ours, theirs) = match clash {
        Clash::Stay { desk, portal } => ("desk-stay", side(desk), side(portal)),
        Clash::Text { field, desk, portal } => {
            let name = match field {
                GuestField::Name => "desk-guest",
                GuestField::Email => "desk-inbox-email",
                GuestField::Phone => "desk-inbox-phone",
                GuestField::Country => "desk-inbox-country",
                GuestField::Requests => "desk-inbox-requests",
            };
            (name, desk.clone(), portal.clone())
        }
    };
    InboxClash { name: text!(locale, name), ours, theirs }
}
