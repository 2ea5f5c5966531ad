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
use crate::import::{Choices, Layout, Mode};
use crate::sheet::{Flaw, Shape, TOP_ROWS, records};
use crate::upload::INTERPRETERS;
use crate::values::{self, CHILD_AGE, CHILDREN_MAX, Unread};
use crate::{DateOrder, LineError, Row, Sheet, Upload, vocabulary, worksheets};

/// The columns that are read. `docs/hotel/groups.md` describes them.
const COLUMNS: [&str; 16] = [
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
    "adults",
    "guests",
    "children",
    "child_ages",
    "requests",
];
/// A heading for the names is enough. Totals are rows too.
const SHAPE: Shape = Shape { known_min: 1, rows_max: 2 * ROOMING_LINES_MAX };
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
        let mut layout = self.layout(text, deadline)?;
        layout.date_order = self.date_order(&layout);
        let (mut lines, mut errors) = (Vec::new(), layout.errors.clone());
        for row in &layout.sheet.rows {
            match self.line(&layout, row) {
                Ok(read) => lines.push((row.0, read)),
                Err(found) => errors.extend(found),
            }
        }
        let unread_columns = layout.unread_columns();
        let notes =
            layout.guesses().into_iter().map(|guess| (guess, Vec::new())).chain(layout.notes).collect();
        let (warnings, sheet) = (layout.warnings, layout.sheet);
        Ok((lines, Outcome { errors, notes, warnings, unread_columns, sheet, ..Outcome::default() }))
    }

    fn layout(&self, text: &str, deadline: &Deadline) -> Result<Layout, LineError> {
        let sheet = match names(text, self.locale, deadline)? {
            Some(names) => names,
            None => worksheets::stacked(text, SHAPE, self.locale, deadline)?,
        };
        let beyond = sheet.rows.get(SHAPE.rows_max).map(|(line, _)| *line);
        // In the list of another program, notes are those of staff. Here they are the wishes of guests.
        let notes =
            sheet.headings.iter().find(|heading| vocabulary::meaning("rooming", heading) == Some("requests"));
        let has_requests = sheet.headings.iter().any(|heading| means(heading, &["requests"]));
        let columns = notes.filter(|_| !has_requests).map(|heading| ("requests".to_owned(), heading.clone()));
        let choices = Choices { columns: columns.into_iter().collect(), ..Choices::default() };
        let mut layout = Layout::table(sheet, &COLUMNS, &choices, self.locale, deadline);
        if layout.heading("name").or(layout.heading("last_name")).is_none() {
            return Err(self.error(layout.sheet.line, "", "rooming-list-headings"));
        }
        layout.leave_out(Layout::is_title_among_names);
        // `Room` can have types or numbers, and `Contact` phone numbers or anything else.
        let is_type =
            |text: &str| !text.contains(char::is_numeric) || values::room_type(&self.hotel, text).is_some();
        let has_types = layout.heading("room_type").is_some();
        keep_if(&mut layout, "room", |text| !has_types && is_type(text));
        keep_if(&mut layout, "phone", |text| text.contains(char::is_numeric) && !text.contains('@'));
        let rows = &layout.sheet.rows;
        let wrong = rows.get(ROOMING_LINES_MAX).map(|(line, _)| *line).or(beyond);
        if let Some(line) = wrong.or(rows.is_empty().then_some(layout.sheet.line)) {
            let why = InvalidField::RoomingLines { max: ROOMING_LINES_MAX as u32 };
            return Err(LineError::new(line, "", wording::for_staff(self.locale, &why)));
        }
        Ok(layout)
    }

    /// The only order in which dates such as `05/03/2027` exist, or else in which they are near the block.
    fn date_order(&self, layout: &Layout) -> Option<DateOrder> {
        let cells = layout.sheet.rows.iter().flat_map(|row| {
            ["check_in", "check_out", "last_night"].map(|column| layout.written(row, column))
        });
        let open: Vec<_> = cells.filter(|text| values::date(text, None) == Err(Unread::Ambiguous)).collect();
        let near =
            self.dates.check_in().plus_days(-SHOULDER_DAYS)..=self.dates.check_out().plus_days(SHOULDER_DAYS);
        let only = |fits: &dyn Fn(Date) -> bool| match DateOrder::ALL
            .map(|order| open.iter().all(|text| values::date_in(text, order).is_some_and(fits)))
        {
            [true, false] => Some(DateOrder::DayFirst),
            [false, true] => Some(DateOrder::MonthFirst),
            _ => None,
        };
        only(&|_| true).or_else(|| only(&|date| near.contains(&date)))
    }

    /// Reads one line, or finds all its errors.
    fn line(&self, layout: &Layout, row: &Row) -> Result<RoomingLine, Vec<LineError>> {
        let line = row.0;
        let value = |column: &str| Some(layout.written(row, column)).filter(|text| !text.is_empty());
        let mut errors = Vec::new();
        let mut require = |is_valid: bool, column: &'static str, key: &str| {
            errors.extend((!is_valid).then(|| self.error(line, column, key)));
        };
        let name = values::full_name(["first_name", "name", "last_name"].map(value)).unwrap_or_default();
        // Stray quotation marks make one cell of several guests.
        let cell = layout.heading("name").and_then(|heading| row.1.get(layout.sheet.position(heading)?));
        if cell.is_some_and(|cell| cell.contains('\n')) {
            return Err(vec![Flaw::OpenQuote(line).in_words(self.locale)]);
        }
        require(check_name(&name).is_ok(), "name", "rooming-list-name");
        let email = value("email");
        require(email.as_deref().is_none_or(|text| check_email(text).is_ok()), "email", "rooming-list-email");
        let phone = value("phone").map(|phone| domain::phone::parse(&phone));
        require(phone != Some(None), "phone", "rooming-list-phone");
        let [check_in, check_out, last_night] = ["check_in", "check_out", "last_night"].map(|column| {
            let read = |text: &str, order| values::local_date(text, order, &self.zone).ok();
            let day = value(column).map(|text| read(&text, None).or_else(|| read(&text, layout.date_order)));
            require(day != Some(None), column, "rooming-list-date");
            day.flatten()
        });
        let check_out = check_out.or(last_night.map(|night| night.plus_days(1)));
        let nights = value("nights").map(|text| values::count(&text).map(|nights| nights as i32));
        let (check_in, check_out) = match nights.flatten() {
            None => (check_in, check_out),
            Some(nights) => {
                let from =
                    check_in.or(check_out.map(|to| to.plus_days(-nights))).unwrap_or(self.dates.check_in());
                (Some(from), check_out.or(Some(from.plus_days(nights))))
            }
        };
        let length = check_in.zip(check_out).map(|(from, to)| to.0 - from.0);
        require(
            nights.is_none_or(|nights| nights.is_some() && nights == length),
            "nights",
            "rooming-list-nights",
        );
        let is_stay = check_in.zip(check_out).is_none_or(|(from, to)| StayDates::new(from, to).is_ok());
        require(is_stay, "check_out", "rooming-list-stay");
        let kind = value("room_type").or_else(|| value("room"));
        let kind = kind.map(|wanted| values::room_type(&self.hotel, &wanted).map(|known| known.id));
        require(kind != Some(None), "room_type", "rooming-list-room-type");
        let count = value("children").map(|text| values::count(&text).map(|count| count as usize));
        let children = match (value("child_ages"), count) {
            (Some(text), _) => values::ages(&text, count.flatten()),
            (None, None) => Some(Vec::new()),
            (None, Some(count)) => count.map(|count| vec![CHILD_AGE; count]),
        };
        let children = children
            .filter(|ages| ages.len() <= CHILDREN_MAX && count.is_none_or(|count| count == Some(ages.len())));
        require(children.is_some(), "children", "rooming-list-children");
        let children = children.unwrap_or_default();
        let grown = |text: String| values::count(&text)?.checked_sub(children.len() as u32);
        let (adults, of_guests) =
            (value("adults").map(|text| values::count(&text)), value("guests").map(grown));
        // With children, the organiser may or may not have counted them.
        let agrees = adults.zip(of_guests).is_none_or(|(one, other)| one == other || !children.is_empty());
        require(agrees, "guests", "rooming-list-guests");
        let adults = adults.or(of_guests);
        require(adults.is_none_or(|adults| adults > Some(0)), "adults", "rooming-list-adults");
        let requests = value("requests").map(|text| text.replace(char::is_control, " "));
        let is_short = requests.as_ref().is_none_or(|text| text.chars().count() <= REQUESTS_CHARS_MAX);
        require(is_short, "requests", "rooming-list-requests");
        if !errors.is_empty() {
            return Err(errors);
        }
        Ok(RoomingLine {
            guest: Guest {
                name,
                email: email.as_deref().map(domain::email::readable),
                phone: phone.flatten(),
            },
            check_in,
            check_out,
            room_type: kind.flatten(),
            adults: adults.flatten(),
            children,
            requests,
        })
    }

    fn error(&self, line: u64, column: &'static str, key: &str) -> LineError {
        LineError::new(line, column, wording::messages().text(self.locale, key, &[]))
    }
}

fn means(heading: &str, columns: &[&str]) -> bool {
    vocabulary::columns(heading).iter().any(|(column, _)| columns.contains(column))
}

/// Leaves a column unread if it has values, and none of them fits.
fn keep_if(layout: &mut Layout, column: &str, fits: impl Fn(&str) -> bool) {
    let cells = layout.sheet.rows.iter().map(|row| layout.written(row, column));
    let cells: Vec<_> = cells.filter(|text| !text.is_empty()).collect();
    if !cells.is_empty() && !cells.iter().any(|text| fits(text)) {
        layout.positions.remove(column);
    }
}

/// A list that has only names, with or without a heading. `Smith, Ann` is one name.
fn names(text: &str, locale: Locale, deadline: &Deadline) -> Result<Option<Sheet>, LineError> {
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
    sheet.titles = rows.iter().take(heading.unwrap_or(0)).map(|(line, _)| *line).collect();
    let rows = rows.into_iter().skip(heading.map_or(0, |at| at + 1));
    sheet.rows = rows.map(|(line, values)| (line, vec![values.join(", ")])).collect();
    let has_more =
        heading.is_none() && text.contains(|letter: char| letter.is_ascii_digit() || letter == '@');
    Ok((!has_headings && !has_more).then_some(sheet))
}

#[cfg(test)]
mod tests;
