//! Rooming lists: the guests of a block, one room on each line. Organisers write them, so the reader is lenient about their form.

use contracts::reservations::{
    BookForGuest, BookRoomingList, Guest, InvalidField, PriceRoomingList, ROOMING_LINES_MAX, Refusal,
    RoomingLine,
};
use contracts::users::{check_email, check_name};
use domain::{BlockId, Hotel, ReservationId, StayDates};
use group::work::Deadline;
use group::{Call, Client, Failure};
use language::Locale;

use crate::import::Mode;
use crate::sheet::records;
use crate::upload::INTERPRETERS;
use crate::values::{CHILD_AGE, CHILDREN_MAX, date, room_type};
use crate::vocabulary::plain;
use crate::{LineError, Upload, formula};

/// Each column with its [plain] headings in the languages of the desk. Others are ignored. `docs/hotel/groups.md` describes them.
const COLUMNS: [(&str, &str); 11] = [
    (
        "name",
        "name guest guestname fullname participant gast gastname teilnehmer \
         nom nomcomplet client nombre nombrecompleto huesped nome nomecompleto nominativo ospite hospede",
    ),
    (
        "first_name",
        "firstname givenname forename vorname \
         prenom nomeproprio primeironome",
    ),
    (
        "last_name",
        "lastname surname familyname nachname familienname \
         nomdefamille apellido apellidos cognome apelido apelidos sobrenome",
    ),
    (
        "email",
        "email emailaddress mail emailadresse \
         courriel adresseemail correo correoelectronico correioeletronico",
    ),
    (
        "phone",
        "phone phonenumber telephone mobile telefon telefonnummer handy \
         portable telefono movil cellulare telefone telemovel celular",
    ),
    (
        "check_in",
        "checkin checkindate arrival arrivaldate from anreise anreisedatum ankunft von \
         arrivee datedarrivee llegada fechadellegada entrada arrivo datadiarrivo chegada datadechegada",
    ),
    (
        "check_out",
        "checkout checkoutdate departure departuredate to abreise abreisedatum bis \
         depart datededepart salida fechadesalida partenza datadipartenza partida saida datadesaida",
    ),
    (
        "room_type",
        "roomtype room category zimmertyp zimmerart zimmerkategorie kategorie zimmer \
         typedechambre chambre tipodehabitacion habitacion tipologia tipodicamera camera tipodequarto quarto",
    ),
    (
        "adults",
        "adults persons guests pax erwachsene personen \
         adultes personnes adultos personas adulti persone pessoas",
    ),
    (
        "children",
        "children kinder \
         enfants ninos bambini criancas",
    ),
    (
        "requests",
        "requests notes remarks comments wunsche bemerkung bemerkungen notizen \
         demandes remarques peticiones observaciones notas richieste note pedidos observacoes",
    ),
];

/// As for any reservation.
const REQUESTS_CHARS_MAX: usize = 1_000;

/// A rooming list, pasted or uploaded.
pub struct RoomingList<'a> {
    pub hotel: &'a Hotel,
    pub block: BlockId,
    /// Headings and rows that are separated by commas, semicolons or tabs; or only names, one on each line.
    pub text: &'a str,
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
}

impl RoomingList<'_> {
    /// Checks all lines, and books them if none has an error.
    ///
    /// # Errors
    /// If the block takes no bookings of the caller, or `reservations` is unavailable.
    pub async fn run(&self, client: &Client, call: &Call, mode: Mode) -> Result<Outcome, Failure<Refusal>> {
        let hotel = self.hotel.id;
        let block = self.block;
        let (own, text, locale) = (self.hotel.clone(), self.text.to_owned(), self.locale);
        let mut upload = Upload::new(text.len(), locale, hotel, call.meter.as_ref());
        let step = move |deadline: &Deadline| {
            Ok(RoomingList { hotel: &own, block, text: &text, locale }.read(deadline))
        };
        let (rows, mut errors) =
            upload.parse(&INTERPRETERS, step).await.unwrap_or_else(|error| (Vec::new(), vec![error]));
        let (numbers, lines): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
        let language = self.hotel.language.clone().unwrap_or_default();
        // The reply repeats the caller's own list, which is no disclosure. So it is masked, and the guests are put back.
        let guests: Vec<_> = lines.iter().map(|line| line.guest.clone()).collect();
        let priced = client.call(&call.masked(), PriceRoomingList { hotel, block, lines, language }).await?;
        let refused = |line, why: &Refusal| LineError::new(line, "", wording::for_staff(self.locale, why));
        let mut bookings = Vec::new();
        for ((line, guest), booking) in numbers.into_iter().zip(guests).zip(priced.lines) {
            match booking {
                Ok(booking) => bookings.push((line, BookForGuest { guest, ..booking })),
                Err(why) => errors.push(refused(line, &why)),
            }
        }
        errors.sort_by_key(|error| error.line);
        let mut outcome = Outcome { bookings, errors, reservations: Vec::new() };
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

    /// The lines that can be read, and the errors of the others.
    fn read(&self, deadline: &Deadline) -> (Vec<(u64, RoomingLine)>, Vec<LineError>) {
        let first = self.text.lines().find(|line| !line.is_empty()).unwrap_or_default();
        let count = |delimiter: &u8| first.bytes().filter(|byte| byte == delimiter).count();
        let delimiter = b"\t;,".iter().copied().max_by_key(count).unwrap_or(b',');
        let mut rows: Vec<_> = match records(self.text, delimiter, self.locale, deadline).collect() {
            Ok(rows) => rows,
            Err(error) => return (Vec::new(), vec![error]),
        };
        let first = rows.first().map_or(1, |(line, _)| *line);
        let mut columns = rows.first().map(|(_, headings)| columns_of(headings)).unwrap_or_default();
        let has_only_names =
            !self.text.contains(|letter: char| letter.is_ascii_digit() || "\t;@".contains(letter));
        if columns.iter().any(|column| matches!(column, Some("name" | "last_name"))) {
            rows.remove(0);
        } else if has_only_names && columns.iter().all(Option::is_none) {
            columns = vec![Some("name")];
        } else {
            return (Vec::new(), vec![self.error(first, "", "rooming-list-headings")]);
        }
        if !(1..=ROOMING_LINES_MAX).contains(&rows.len()) {
            let why = InvalidField::RoomingLines { max: ROOMING_LINES_MAX as u32 };
            let line = rows.get(ROOMING_LINES_MAX).map_or(first, |(line, _)| *line);
            return (Vec::new(), vec![LineError::new(line, "", wording::for_staff(self.locale, &why))]);
        }
        let mut lines = Vec::new();
        let mut errors = Vec::new();
        for (line, mut values) in rows.into_iter().take_while(|_| !deadline.has_passed()) {
            // `Smith, Ann` is one name.
            if columns.len() == 1 {
                values = vec![values.join(", ")];
            }
            match self.line(line, &columns, &values) {
                Ok(read) => lines.push((line, read)),
                Err(found) => errors.extend(found),
            }
        }
        (lines, errors)
    }

    /// Reads one line, or finds all its errors.
    fn line(
        &self,
        line: u64,
        columns: &[Option<&str>],
        values: &[String],
    ) -> Result<RoomingLine, Vec<LineError>> {
        if values.iter().skip(columns.len()).any(|value| !value.is_empty()) {
            return Err(vec![self.error(line, "", "rooming-list-values")]);
        }
        let value = |column: &str| {
            let at = columns.iter().position(|known| *known == Some(column))?;
            values.get(at).filter(|value| !value.is_empty()).map(|value| formula::restored(value))
        };
        let mut errors = Vec::new();
        let mut require = |is_valid: bool, column: &'static str, key: &str| {
            errors.extend((!is_valid).then(|| self.error(line, column, key)));
        };
        // Beside a first name, German and French lists have the last name under `Name`.
        let name = [value("first_name"), value("last_name").or_else(|| value("name"))];
        let name = name.into_iter().flatten().collect::<Vec<_>>().join(" ");
        require(check_name(&name).is_ok(), "name", "rooming-list-name");
        let email = value("email");
        require(email.as_deref().is_none_or(|text| check_email(text).is_ok()), "email", "rooming-list-email");
        let phone = value("phone").map(|phone| domain::phone::parse(&phone));
        require(phone != Some(None), "phone", "rooming-list-phone");
        let [check_in, check_out] = ["check_in", "check_out"].map(|column| {
            let day = value(column).map(|text| date(&text, None).ok());
            require(day != Some(None), column, "rooming-list-date");
            day.flatten()
        });
        let is_stay = check_in.zip(check_out).is_none_or(|(from, to)| StayDates::new(from, to).is_ok());
        require(is_stay, "check_out", "rooming-list-stay");
        let kind = value("room_type").map(|wanted| room_type(self.hotel, &wanted).map(|known| known.id));
        require(kind != Some(None), "room_type", "rooming-list-room-type");
        let adults = value("adults").map(|text| text.parse::<u32>().ok().filter(|adults| *adults > 0));
        require(adults != Some(None), "adults", "rooming-list-adults");
        let children = value("children").map_or(Ok(0), |text| text.parse::<usize>());
        let children = children.ok().filter(|children| *children <= CHILDREN_MAX);
        require(children.is_some(), "children", "rooming-list-children");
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
            children: vec![CHILD_AGE; children.unwrap_or(0)],
            requests,
        })
    }

    fn error(&self, line: u64, column: &'static str, key: &str) -> LineError {
        LineError::new(line, column, wording::messages().text(self.locale, key, &[]))
    }
}

/// The column of each heading.
fn columns_of(headings: &[String]) -> Vec<Option<&'static str>> {
    let find = |heading: &str| {
        let found = COLUMNS.iter().find(|(_, known)| known.split(' ').any(|one| one == heading));
        found.map(|(column, _)| *column)
    };
    let has_last_name = headings.iter().any(|heading| find(&plain(heading)) == Some("last_name"));
    let column = |heading: &String| match plain(heading).as_str() {
        "nombre" | "nome" if has_last_name => Some("first_name"),
        other => find(other),
    };
    headings.iter().map(column).collect()
}

#[cfg(test)]
mod tests {
    use super::columns_of;

    #[test]
    fn rooming_lists_have_headings_in_the_languages_of_the_desk() {
        let read = |line: &str| columns_of(&line.split(", ").map(str::to_owned).collect::<Vec<_>>());
        let all = [
            "name",
            "email",
            "phone",
            "check_in",
            "check_out",
            "room_type",
            "adults",
            "children",
            "requests",
        ];
        for line in [
            "Nom, E-mail, Téléphone, Arrivée, Départ, Type de chambre, Adultes, Enfants, Demandes",
            "Nombre, Correo, Teléfono, Llegada, Salida, Tipo de habitación, Adultos, Niños, Peticiones",
            "Nome, E-mail, Telefono, Arrivo, Partenza, Tipologia, Adulti, Bambini, Richieste",
            "Nome, E-mail, Telefone, Chegada, Partida, Tipo de quarto, Adultos, Crianças, Pedidos",
        ] {
            assert_eq!(read(line), all.map(Some), "{line}");
        }
        for line in ["Prénom, Nom de famille", "Nombre, Apellidos", "Nome, Cognome", "Nome, Apelido"] {
            assert_eq!(read(line), [Some("first_name"), Some("last_name")], "{line}");
        }
    }
}
