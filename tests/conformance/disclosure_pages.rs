//! All pages of the desk, its files and all reading operations, by a caller with every scope whose sign-in is not recent. The routes
//! come from the router and the OpenAPI document, so a new one is covered as soon as it exists.

use std::collections::BTreeSet;

use regex::Regex;
use test_support::Answer;

use crate::conformance::operations::operations;
use crate::conformance::rows_read::pages::routes;
use crate::journeys::abuse::disclosure::{GUESTS, LeftSignedIn, PASSPORT};

/// The 20 people from lists, and the two whose own pages are opened: the booking's guest, and the guest's record.
const PEOPLE_MAX: usize = 22;

/// For each kind of contact detail, its pattern in a text without spaces, and the values that were seen.
struct Seen([(Regex, BTreeSet<String>); 3]);

impl Seen {
    fn new() -> Self {
        let patterns = ["quaxley[0-9]{3}@", "600100[0-9]{3}", "QuaxleyStreet[0-9]{3}"];
        Self(patterns.map(|pattern| (Regex::new(pattern).unwrap(), BTreeSet::new())))
    }

    fn add(&mut self, answer: &Answer) {
        let request = &answer.request_line;
        assert_ne!(answer.status, 500, "{request}");
        assert!(!answer.bytes.starts_with(b"PK"), "{request} is an archive");
        let is_pdf = answer.bytes.starts_with(b"%PDF-");
        let text = if is_pdf { test_support::pdf_text(&answer.bytes) } else { answer.text() };
        let text: String = text.split_whitespace().collect();
        assert!(!text.contains(PASSPORT), "{request} has the number of a passport");
        for (pattern, values) in &mut self.0 {
            values.extend(pattern.find_iter(&text).map(|found| found.as_str().to_owned()));
            assert!(values.len() <= PEOPLE_MAX, "after {request}, {} of {GUESTS}: {pattern}", values.len());
        }
    }
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_stale_sign_in_gets_no_document_and_few_contacts_from_any_page_file_or_operation() {
        let mut inn = LeftSignedIn::new("administrator").await;
        let mut seen = Seen::new();
        let (hotel, reservation, guest) =
            (inn.hotel.clone(), inn.reservations[0].clone(), inn.guests[0].clone());
        let arrival = inn.arrival.clone();

        // Other parameters name objects without a marked guest. Their pages are not found.
        let period = format!("?from={arrival}&to={arrival}&date={arrival}&q=ola");
        let files = ["", "&csv=1", "&file=all", "&file=csv", "&file=pdf", "&numbers=1"];
        let queries: Vec<_> =
            files.map(|file| format!("{period}{file}")).into_iter().chain([String::new()]).collect();
        let mut shown = 0;
        for route in routes() {
            let Some(route) = route.strip_prefix("GET ").filter(|route| route.starts_with("/desk")) else {
                continue;
            };
            let path = route
                .replace(":hotel", &hotel)
                .replace(":reservation", &reservation)
                .replace(":guest", &guest);
            let path = path.replace(":sheet", "guests");
            for query in &queries {
                let answer = inn.open(&format!("{path}{query}")).await;
                shown += usize::from(answer.status == 200 && query.is_empty());
                seen.add(&answer);
            }
        }
        assert!(shown > 30, "only {shown} pages were shown");

        let stay = format!("{}_1", reservation.replace("rsv_", "sty_"));
        let ids: [(&str, &str); 4] = [
            ("{hotel_id}", &hotel),
            ("{reservation_id}", &reservation),
            ("{guest_id}", &guest),
            ("{stay_id}", &stay),
        ];
        let parameters: [(&str, &str); 4] =
            [("from", &arrival), ("to", &arrival), ("date", &arrival), ("limit", "100")];
        let mut refused = BTreeSet::new();
        for operation in
            operations().iter().filter(|one| one.method.is_safe() && one.path.starts_with("/v1/"))
        {
            let path = ids.iter().fold(operation.path.to_owned(), |path, (name, id)| path.replace(name, id));
            if path.contains('{')
                || operation.documented["responses"].to_string().contains("text/event-stream")
            {
                continue;
            }
            let own = parameters.iter().filter(|(name, _)| operation.parameter(name).is_some());
            let query: Vec<_> = own.map(|(name, value)| format!("{name}={value}")).collect();
            let answer = inn.app.get(&format!("{path}?{}", query.join("&"))).await;
            if answer.status == 403 && answer.text().contains("/problems/stale-sign-in") {
                refused.insert(operation.name);
            }
            seen.add(&answer);
        }
        for name in [
            "listGuests",
            "listRegister",
            "getRegisterCsv",
            "listHotelReservations",
            "getHotelReservationsCsv",
            "getEmergencyList",
            "getBooksArchive",
        ] {
            assert!(refused.contains(name), "{name} is not among {refused:?}");
        }
        assert!(seen.0.iter().all(|(_, values)| !values.is_empty()), "the markers of one guest are shown");
    }
}
