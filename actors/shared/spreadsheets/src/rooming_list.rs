//! Rooming lists: the guests of a block, one room on each line. Organisers write them, so the reader is lenient about their form.

use std::collections::BTreeMap;
use std::sync::Arc;

use contracts::reservations::{
    Block, BookForGuest, BookRoomingList, Guest, InvalidField, PriceRoomingList, ROOMING_LINES_MAX, Refusal,
    RoomingLine,
};
use contracts::users::{check_email, check_name};
use domain::{Date, Hotel, ReservationId, StayDates};
use group::work::Deadline;
use group::{Call, Client, Failure};
use jiff::tz::TimeZone;
use language::Locale;

use crate::file::Table;
use crate::import::{
    Cells, Choices, Destination, Layout, Mode, Summary, begins_with_total, check_guests, check_nights,
};
use crate::sheet::{Shape, TOP_ROWS, records};
use crate::upload::INTERPRETERS;
use crate::values::{self, CHILD_AGE, CHILDREN_MAX, Unread};
use crate::vocabulary::{self, meaning, means};
use crate::{DateOrder, LineError, Sheet, Upload, worksheets};

/// The columns that are read. `docs/hotel/groups.md` describes them.
const COLUMNS: [&str; 17] = [
    "name",
    "first_name",
    "last_name",
    "email",
    "phone",
    "check_in",
    "check_out",
    "last_night",
    "nights",
    "room_type",
    "room",
    "rooms",
    "adults",
    "guests",
    "children",
    "child_ages",
    "requests",
];
const DATES: [&str; 3] = ["check_in", "check_out", "last_night"];
/// A heading for the names is enough. Totals are rows too.
const SHAPE: Shape = Shape { known_min: 1, rows_max: 2 * ROOMING_LINES_MAX, ..Shape::BOOKINGS };
/// Guests can come so many days before the block, or stay longer.
const SHOULDER_DAYS: i32 = 7;
/// As for any reservation.
const REQUESTS_CHARS_MAX: usize = 1_000;

/// A rooming list, pasted or uploaded.
pub struct RoomingList<'a> {
    pub hotel: &'a Hotel,
    pub block: &'a Block,
    /// Headings and rows; or only names, one on each line.
    pub table: &'a Table,
    /// That of the errors.
    pub locale: Locale,
}

/// The result of a rooming list, or the result that it would have.
#[derive(Debug, Clone, Default)]
pub struct Outcome {
    /// The bookings of the valid lines, each with its line.
    pub bookings: Vec<(u64, BookForGuest)>,
    /// By line. If there is one, nothing was booked.
    pub errors: Vec<LineError>,
    /// Empty unless the list was booked.
    pub reservations: Vec<ReservationId>,
    /// The guesses and omissions, each with its lines unless it is about the whole list.
    pub notes: BTreeMap<String, Vec<u64>>,
    pub warnings: BTreeMap<String, Vec<u64>>,
    pub unread_columns: Vec<String>,
    /// It knows the [place](Sheet::place) of a line.
    pub sheet: Arc<Sheet>,
}

/// Turns the text of a list into rooms.
struct Reader {
    hotel: Hotel,
    zone: TimeZone,
    /// Those of the block.
    dates: StayDates,
    locale: Locale,
}

impl RoomingList<'_> {
    /// Checks all lines, and books them if none has an error.
    ///
    /// # Errors
    /// If the block takes no bookings of the caller, or `reservations` is unavailable.
    pub async fn run(&self, client: &Client, call: &Call, mode: Mode) -> Result<Outcome, Failure<Refusal>> {
        let hotel = self.hotel.id;
        let block = self.block.id;
        let (text, locale) = (self.table.text.clone(), self.locale);
        let zone = TimeZone::get(&self.hotel.time_zone).unwrap_or(TimeZone::UTC);
        let reader = Reader { hotel: self.hotel.clone(), zone, dates: self.block.dates(), locale };
        let mut upload = Upload::new(text.len(), locale, hotel, call.meter.as_ref());
        let read = upload.parse(&INTERPRETERS, move |deadline: &Deadline| reader.read(&text, deadline)).await;
        let (rows, mut outcome) =
            read.unwrap_or_else(|error| (Vec::new(), Outcome { errors: vec![error], ..Outcome::default() }));
        outcome.notes.extend(self.table.guess.clone().map(|guess| (guess, Vec::new())));
        let (numbers, lines): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
        let language = self.hotel.language.clone().unwrap_or_default();
        // The reply repeats the caller's own list, which is no disclosure. So it is masked, and the guests are put back.
        let guests: Vec<_> = lines.iter().map(|line| line.guest.clone()).collect();
        let priced = client.call(&call.masked(), PriceRoomingList { hotel, block, lines, language }).await?;
        let refused = |line, why: &Refusal| LineError::new(line, "", wording::for_staff(self.locale, why));
        for ((line, guest), booking) in numbers.into_iter().zip(guests).zip(priced.lines) {
            match booking {
                Ok(booking) => outcome.bookings.push((line, BookForGuest { guest, ..booking })),
                Err(why) => outcome.errors.push(refused(line, &why)),
            }
        }
        outcome.errors.sort_by_key(|error| error.line);
        // The retry of a list that was booked finds its own guests in the way. An empty list is refused, or gets the first reply.
        if mode == Mode::DryRun || (!outcome.errors.is_empty() && call.keyed.is_none()) {
            return Ok(outcome);
        }
        let valid = outcome.bookings.iter().filter(|_| outcome.errors.is_empty());
        let bookings = valid.map(|(_, booking)| booking.clone()).collect();
        match client.call(call, BookRoomingList { hotel, block, bookings }).await {
            Ok(booked) => (outcome.errors, outcome.reservations) = (Vec::new(), booked.reservations),
            Err(Failure::Refused(_)) if !outcome.errors.is_empty() => {}
            Err(Failure::Refused(Refusal::InLine { index, why })) => {
                let line = outcome.bookings.get(index as usize).map_or(1, |(line, _)| *line);
                outcome.errors.push(refused(line, &why));
            }
            Err(failure) => return Err(failure),
        }
        Ok(outcome)
    }
}

impl Reader {
    /// The lines that can be read, and an outcome with the errors of the others.
    fn read(&self, text: &str, deadline: &Deadline) -> Result<(Vec<(u64, RoomingLine)>, Outcome), LineError> {
        let layout = &self.layout(text, deadline)?;
        let (hotel, zone, today) = (&self.hotel, self.zone.clone(), self.dates.check_in());
        let to = &Destination { hotel, zone, today, companies: Vec::new(), rooms: Vec::new() };
        let mut summary = Summary::of(layout);
        let (mut lines, mut numbers) = (Vec::<(u64, RoomingLine)>::new(), Vec::<Option<String>>::new());
        for row in &layout.sheet.rows {
            let cells = &mut Cells { layout, to, row, rows: &[row], summary: &mut summary };
            let number = cells.text("room").filter(|text| is_room_number(hotel, text));
            let Some(line) = self.line(cells, number.is_some()) else { continue };
            let is_shared = number.is_some() || layout.is_further_guest(row);
            let mut earlier = lines.iter_mut().zip(&numbers).filter(|(_, its)| is_shared && **its == number);
            if let Some(((_, room), _)) =
                earlier.rfind(|((_, room), _)| !is_before(room, &line) && !is_before(&line, room))
            {
                share(cells, room, line);
            } else {
                lines.push((row.0, line));
                numbers.push(number);
            }
        }
        let Summary { errors, mut notes, warnings, .. } = summary;
        // A rooming list takes no answers.
        let errors = errors.into_iter().map(|error| LineError { question: None, ..error }).collect();
        notes.extend(layout.guesses().into_iter().map(|guess| (guess, Vec::new())));
        let (unread_columns, sheet) = (layout.unread_columns(), Arc::clone(&layout.sheet));
        Ok((lines, Outcome { errors, notes, warnings, unread_columns, sheet, ..Outcome::default() }))
    }

    fn layout(&self, text: &str, deadline: &Deadline) -> Result<Layout, LineError> {
        let sheet = match names(text, self.locale, deadline)? {
            Some(names) => names,
            None => worksheets::stacked(text, SHAPE, self.locale, deadline)?,
        };
        let beyond = sheet.rows.get(SHAPE.rows_max).map(|(line, _)| *line);
        // In the list of another program, notes are those of staff. Here they are the wishes of guests.
        let own = sheet.headings.iter().rev().filter_map(|heading| {
            let column = meaning("rooming", heading)?;
            let is_missing = !sheet.headings.iter().any(|other| means(other, &[column]));
            is_missing.then(|| (column.to_owned(), heading.clone()))
        });
        let choices = Choices { columns: own.collect(), ..Choices::default() };
        let mut layout = Layout::table(sheet, &COLUMNS, &choices, self.locale, deadline);
        if layout.heading("name").or(layout.heading("last_name")).is_none() {
            return Err(layout.error("", "rooming-list-headings", ""));
        }
        layout.leave_out(Layout::is_title_among_names);
        // `Contact` can have phone numbers or anything else.
        let is_phone = |text: String| text.contains(char::is_numeric) && !text.contains('@');
        if layout.positions.get("phone").is_some_and(|at| !layout.filled(*at).any(is_phone)) {
            layout.positions.remove("phone");
        }
        let rows = &layout.sheet.rows;
        let wrong = rows.get(ROOMING_LINES_MAX).map(|(line, _)| *line).or(beyond);
        if let Some(line) = wrong.or(rows.is_empty().then_some(layout.sheet.line)) {
            let why = InvalidField::RoomingLines { max: ROOMING_LINES_MAX as u32 };
            return Err(LineError::new(line, "", wording::for_staff(self.locale, &why)));
        }
        if let Some(position) = self.unread_dates(&layout) {
            return Err(layout.error("", "rooming-list-dates", &layout.sheet.headings[position]));
        }
        layout.date_order = self.date_order(&layout);
        Ok(layout)
    }

    fn is_near(&self, date: Date) -> bool {
        (self.dates.check_in().0 - SHOULDER_DAYS..=self.dates.check_out().0 + SHOULDER_DAYS).contains(&date.0)
    }

    /// An unread column that can be the arrival or the departure, where the block's date would be taken in its place.
    fn unread_dates(&self, layout: &Layout) -> Option<usize> {
        let read = DATES.iter().chain(&["nights"]).filter_map(|column| layout.heading(column)).count();
        let is_near = |text: &String| {
            DateOrder::ALL
                .into_iter()
                .filter_map(|order| values::date_in(text, order))
                .any(|date| self.is_near(date))
        };
        let has_dates =
            |at: usize| 2 * layout.filled(at).filter(is_near).count() >= layout.filled(at).count().max(1);
        (0..layout.sheet.headings.len()).find(|at| read < 2 && layout.is_free(*at) && has_dates(*at))
    }

    /// The only order in which dates such as `05/03/2027` exist, or else in which they are near the block. It changes no other date.
    fn date_order(&self, layout: &Layout) -> Option<DateOrder> {
        let positions = DATES.iter().filter_map(|column| layout.positions.get(column));
        let texts: Vec<_> = positions.flat_map(|at| layout.filled(*at)).collect();
        let only = |fits: &dyn Fn(Date) -> bool| {
            let reads = |text: &str, order| match values::date(text, None) {
                Err(Unread::Ambiguous) => values::date_in(text, order).is_some_and(fits),
                known => known.ok() == values::date_in(text, order),
            };
            let mut orders =
                DateOrder::ALL.into_iter().filter(|order| texts.iter().all(|text| reads(text, *order)));
            orders.next().filter(|_| orders.next().is_none())
        };
        only(&|_| true).or_else(|| only(&|date| self.is_near(date)))
    }

    /// Reads one line, or reports all its errors. Without a number, its cell `room` can have a room type.
    fn line(&self, cells: &mut Cells<'_>, has_number: bool) -> Option<RoomingLine> {
        let (layout, errors) = (cells.layout, cells.summary.errors.len());
        let name = values::full_name(["first_name", "name", "last_name"].map(|column| cells.text(column)));
        let (name, email) = (name.unwrap_or_default(), cells.text("email"));
        let phone = cells.text("phone").map(|phone| domain::phone::parse(&phone));
        let [check_in, check_out, last_night] = DATES.map(|column| cells.date(column));
        let [nights, rooms, adults, guests, children] =
            ["nights", "rooms", "adults", "guests", "children"].map(|column| cells.count(column));
        let (nights, children) = (nights.map(|count| count as i32), children.map(|count| count as usize));
        let check_out = check_out.or(last_night.map(|night| night.plus_days(1)));
        let before = |nights: i32| check_out.map_or(self.dates.check_in(), |to| to.plus_days(-nights));
        let check_in = check_in.or(nights.map(before));
        let check_out = check_out.or_else(|| Some(check_in?.plus_days(nights?)));
        let stay = check_in.zip(check_out).map(|(from, to)| StayDates::new(from, to));
        if let Some(Ok(stay)) = &stay {
            check_nights(cells, (stay.check_in(), stay.check_out()), 1, false);
        }
        let column = if has_number || layout.heading("room_type").is_some() { "room_type" } else { "room" };
        let room_type = cells.text(column).and_then(|name| cells.room_type(&name));
        let unknown_ages = || Some(vec![CHILD_AGE; children.unwrap_or(0)]);
        let ages = cells.text("child_ages").map_or_else(unknown_ages, |text| values::ages(&text, children));
        let ages = ages
            .filter(|ages| ages.len() <= CHILDREN_MAX && children.is_none_or(|count| count == ages.len()));
        let young = ages.as_ref().map_or(0, Vec::len) as u32;
        let adults = adults.inspect(|adults| check_guests(cells, *adults, young));
        let adults = adults.or(guests.map(|all| all.saturating_sub(young)));
        let requests = cells.text("requests").map(|text| text.replace(char::is_control, " "));
        let written_name = layout.positions.get("name").and_then(|at| cells.row.1.get(*at));
        for (column, key, is_valid) in [
            // Stray quotation marks make one cell of several guests.
            ("name", "open-quote", written_name.is_none_or(|text| !text.contains('\n'))),
            ("name", "invalid-name", check_name(&name).is_ok()),
            ("email", "invalid-email", email.as_deref().is_none_or(|text| check_email(text).is_ok())),
            ("phone", "rooming-list-phone", phone != Some(None)),
            ("check_out", "rooming-list-stay", !matches!(stay, Some(Err(_)))),
            ("rooms", "rooming-list-rooms", matches!(rooms, None | Some(1))),
            ("children", "rooming-list-children", ages.is_some()),
            ("adults", "rooming-list-adults", adults != Some(0)),
            (
                "requests",
                "rooming-list-requests",
                requests.iter().all(|text| text.chars().count() <= REQUESTS_CHARS_MAX),
            ),
        ] {
            if !is_valid {
                cells.fail::<()>(column, key, "");
            }
        }
        let guest =
            Guest { name, email: email.as_deref().map(domain::email::readable), phone: phone.flatten() };
        let line = RoomingLine { guest, check_in, check_out, room_type, adults, children: ages?, requests };
        (cells.summary.errors.len() == errors).then_some(line)
    }
}

/// `12`, `B204` or `Room 3`.
fn is_room_number(hotel: &Hotel, text: &str) -> bool {
    let is_part = |word: &String| word.contains(char::is_numeric) || means(word, &["room"]);
    text.contains(char::is_numeric)
        && vocabulary::split(text).iter().all(is_part)
        && values::room_type(hotel, text).is_none()
}

fn is_before(one: &RoomingLine, other: &RoomingLine) -> bool {
    one.check_out.zip(other.check_in).is_some_and(|(departure, arrival)| departure <= arrival)
}

/// Adds the guest of a line to the room of an earlier one.
fn share(cells: &mut Cells<'_>, room: &mut RoomingLine, line: RoomingLine) {
    let stay = (
        line.check_in.or(room.check_in),
        line.check_out.or(room.check_out),
        line.room_type.or(room.room_type),
    );
    if stay != (room.check_in, room.check_out, room.room_type) || !line.children.is_empty() {
        cells.fail::<()>("room", "rooming-list-shared", &room.guest.name);
    }
    cells.warn("warning-shared-room");
    room.guest.name = format!("{} & {}", room.guest.name, line.guest.name);
    // A line can count its own guest, or all in the room.
    room.adults = room.adults.max(line.adults).max(Some(room.guest.name.split(" & ").count() as u32));
    room.guest.email = room.guest.email.take().or(line.guest.email);
    room.guest.phone = room.guest.phone.take().or(line.guest.phone);
    room.requests =
        room.requests.take().into_iter().chain(line.requests).reduce(|one, other| format!("{one}; {other}"));
}

/// `Sam Sun` of `1. Sam Sun`.
fn without_number(line: &str) -> &str {
    let name =
        line.trim_start().trim_start_matches(|letter: char| letter.is_ascii_digit()).strip_prefix(['.', ')']);
    name.map(str::trim_start).filter(|name| name.starts_with(char::is_alphabetic)).unwrap_or(line)
}

/// A list that has only names, with or without a heading. `Smith, Ann` is one name.
fn names(text: &str, locale: Locale, deadline: &Deadline) -> Result<Option<Sheet>, LineError> {
    let text = &text.lines().map(without_number).collect::<Vec<_>>().join("\n");
    if text.contains(['\t', ';', '|']) || text.starts_with(worksheets::MARK) {
        return Ok(None);
    }
    let rows = records(text, b',', deadline).take(SHAPE.rows_max + TOP_ROWS + 1);
    let rows = rows.collect::<Result<Vec<_>, _>>().map_err(|flaw| flaw.in_words(locale))?;
    let mut top = rows.iter().take(TOP_ROWS).map(|(_, values)| values).enumerate();
    // Below the first line, one known word can be a name.
    let has_headings = top.clone().any(|(nth, values)| {
        values.len() > 1
            && values.iter().filter(|value| means(value, &COLUMNS)).count() > usize::from(nth > 0)
    });
    let heading = top.position(|(nth, values)| {
        matches!(&values[..], [only] if means(only, &["name", "last_name"]) && (nth == 0 || only.eq_ignore_ascii_case("name")))
    });
    let mut sheet = Sheet { headings: vec!["name".to_owned()], line: 1, ..Sheet::default() };
    let first = rows.first().map(|row| vocabulary::split(&row.1.join(" "))).unwrap_or_default();
    let is_title =
        first.chunks(1).chain(first.windows(2)).any(|part| meaning("list", &part.concat()).is_some());
    sheet.titles = rows.iter().take(heading.unwrap_or(is_title.into())).map(|(line, _)| *line).collect();
    let rows = rows.into_iter().skip(heading.map_or(sheet.titles.len(), |at| at + 1));
    sheet.rows = rows.map(|(line, values)| (line, vec![values.join(", ")])).collect();
    let is_more = |letter: char| heading.is_none() && (letter.is_ascii_digit() || letter == '@');
    let has_more = sheet.rows.iter().any(|row| row.1[0].contains(is_more) && !begins_with_total(row));
    Ok((!has_headings && !has_more).then_some(sheet))
}

#[cfg(test)]
mod tests;
