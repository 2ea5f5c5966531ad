//! A browser that was left signed in gets no identity documents and the contact details of few people, yet its shift goes on.

use serde_json::{Value, json};
use test_support::{Answer, Caller, Stay, TestServer, WallClock, day};

use crate::journeys::sign_in::{Person, Session, register, submit, verify};
use crate::journeys::{escaped, text};

/// More than a person reads from lists without a recent sign-in.
pub const GUESTS: usize = 30;
/// The start of each passport's number.
pub const PASSPORT: &str = "QX9000";

/// A hotel with [`GUESTS`] registered guests, and a member of staff whose sign-in is no longer recent. The details of each guest
/// end in the same three digits.
pub struct LeftSignedIn {
    pub server: TestServer,
    pub hotel: String,
    pub reservations: Vec<String>,
    pub guests: Vec<String>,
    /// Of all guests, who stay for one night.
    pub arrival: String,
    /// The person's token in an app.
    pub app: Caller,
    person: Person,
    cookie: String,
    _clock: WallClock,
}

impl LeftSignedIn {
    /// `role` is one at the hotel, or `administrator`.
    pub async fn new(role: &str) -> Self {
        let clock = WallClock::right();
        let mut inn = test_support::hotel("river", "Hotel Rzeka", 40);
        inn["guest_register"] = json!({"asks_document": true});
        let mut server = TestServer::plan().hotels(vec![inn]).variables(clock.variables()).open().await;
        let hotel = server.hotel_id("river").await;
        let admin = server.admin().await;
        let mut reservations = Vec::new();
        for number in 100..100 + GUESTS {
            reservations.push(book(&admin, &hotel, number).await);
        }
        let listed = admin.get(&format!("/v1/hotels/{hotel}/guests?limit=100")).await.expect(200).json();
        let guests = listed["items"].as_array().unwrap().iter().map(|one| text(&one["id"]).to_owned());
        let guests: Vec<String> = guests.collect();
        assert_eq!(guests.len(), GUESTS);

        let person = register(&server, "staff@inn.example").await;
        verify(&server, &person).await;
        let scope = if role == "administrator" {
            server.operate(&["user", "grant", &person.email, "--administrator"]).done();
            contracts::scope::of_administrators().join(" ")
        } else {
            server.operate(&["user", "grant", &person.email, "--hotel", &hotel, "--role", role]).done();
            [&contracts::scope::OF_GUESTS[..], &contracts::scope::OF_HOTEL].concat().join(" ")
        };
        let mut session = Session::begin(&server, &person, &scope).await;
        let mut cookie = String::new();
        let form = [("email", person.email.as_str()), ("password", person.password.as_str())];
        submit(&server, &mut cookie, ["/sign-in"; 2], &form).await;
        server.stop();
        clock.shift("+11m");
        server.start().await;
        let app = session.refreshed(&server).await;
        Self { server, hotel, reservations, guests, arrival: day(2), app, person, cookie, _clock: clock }
    }

    /// Opens an address in the browser.
    pub async fn open(&mut self, address: &str) -> Answer {
        let answer = self.server.anyone().get(address).header("cookie", &self.cookie).await;
        if let Some((cookie, _)) = answer.header("set-cookie").split_once(';') {
            cookie.clone_into(&mut self.cookie);
        }
        answer
    }

    /// Opens a page of the hotel's desk.
    async fn desk(&mut self, rest: &str) -> Answer {
        let address = format!("/desk/{}{rest}", self.hotel);
        self.open(&address).await
    }

    /// Signs in again on the page to which an answer leads, and returns the address after that.
    async fn sign_in_again(&mut self, asked: &Answer) -> String {
        let location = asked.header("location");
        let next = crate::journeys::sign_in::field(&self.open(location).await.text(), "next");
        let form = [("email", &*self.person.email), ("password", &*self.person.password), ("next", &*next)];
        submit(&self.server, &mut self.cookie, [location, "/sign-in"], &form).await
    }

    /// The entries of a kind whose actor begins with `actor`.
    async fn logged(&self, kind: &str, actor: &str) -> Vec<Value> {
        self.server.wait_until_outboxes_empty().await;
        let path = format!("/v1/security-log?limit=100&kind={kind}");
        let log = self.server.admin().await.get(&path).await.expect(200).json();
        let entries = log["items"].as_array().unwrap().iter();
        entries.filter(|entry| text(&entry["actor"]).starts_with(actor)).cloned().collect()
    }

    fn period(&self) -> String {
        format!("from={0}&to={0}", self.arrival)
    }
}

/// Books and registers one guest, and returns the id of the reservation.
async fn book(admin: &Caller, hotel: &str, number: usize) -> String {
    let offer = admin.offer(hotel, &Stay::from_day(2, 1), "Flexible").await;
    let guest = json!({
        "name": format!("Ola Nowak{number}"), "email": format!("quaxley{number}@guest.example"),
        "phone": format!("+48 600 100 {number}"),
    });
    let booking = json!({"offer": offer, "guest": guest, "payment_mode": "at_hotel"});
    let booked = admin.post(&format!("/v1/hotels/{hotel}/reservations"), &booking).await.expect(201).json();
    let id = text(&booked["id"]).to_owned();
    let home = json!({"address": format!("Quaxley Street {number}"), "city": "Gdańsk", "country": "PL"});
    let person = json!({
        "given_name": "Ola", "family_name": format!("Nowak{number}"), "born_on": "1980-05-01", "nationality": "PL",
        "home": home, "identity_document": {"kind": "passport", "number": format!("{PASSPORT}{number}")},
    });
    let form = format!("/v1/reservations/{id}/stays/{}_1/registration", id.replace("rsv_", "sty_"));
    admin.put(&form, &json!({"people": [person]})).await.expect(200);
    id
}

#[track_caller]
fn assert_asks_to_sign_in(answer: &Answer) {
    let location = answer.header("location");
    assert!(location.starts_with("/sign-in?again=1"), "{}: {}", answer.request_line, answer.status);
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn the_register_the_bookings_and_the_books_need_a_recent_sign_in_and_are_logged() {
        let mut inn = LeftSignedIn::new("manager").await;
        let period = inn.period();
        let register = format!("/register?{period}&csv=1");
        let bookings = format!("/bookings?{period}&csv=1");
        let books = format!("/books/accountant?from={0}&to={0}&file=all", day(0));
        for file in [register.as_str(), &bookings, &books, "/emergency-list.pdf"] {
            assert_asks_to_sign_in(&inn.desk(file).await);
        }
        for file in ["register.csv", "reservations.csv", "books.zip"] {
            let request = inn.app.get(&format!("/v1/hotels/{}/{file}?{period}", inn.hotel));
            request.await.problem(403, "stale-sign-in");
        }

        // The sign-in leads back to the page that offers the file.
        let asked = inn.desk(&register).await;
        assert_eq!(inn.sign_in_again(&asked).await, format!("/desk/{}/register?{period}", inn.hotel));
        assert_eq!(inn.desk(&bookings).await.expect(200).text().matches("@guest.example").count(), GUESTS);
        assert_eq!(inn.desk(&register).await.expect(200).text().matches(PASSPORT).count(), GUESTS);
        assert!(inn.desk(&books).await.expect(200).bytes.starts_with(b"PK"));
        for kind in ["contacts.read", "identity_documents.read", "hotel.exported"] {
            let entries = inn.logged(kind, "usr_").await;
            assert!(entries.len() == 1 && entries[0]["hotel_id"] == inn.hotel, "{kind}: {entries:?}");
        }
    }

    #[tokio::test]
    async fn paging_through_a_list_counts_as_many_people() {
        let inn = LeftSignedIn::new("receptionist").await;
        let first = format!("/v1/hotels/{}/guests?limit=5", inn.hotel);
        let mut address = first.clone();
        for _ in 0..4 {
            let page = inn.app.get(&address).await.expect(200).json();
            address = format!("{first}&cursor={}", escaped(text(&page["next_cursor"])));
        }
        inn.app.get(&address).await.problem(403, "stale-sign-in");
        // Single records can still be read.
        let last = format!("/v1/hotels/{}/guests/{}", inn.hotel, inn.guests[GUESTS - 1]);
        assert!(text(&inn.app.get(&last).await.expect(200).json()["email"]).starts_with("quaxley"));
    }

    #[tokio::test]
    async fn a_search_takes_no_position_that_the_browser_has_made_up() {
        let mut inn = LeftSignedIn::new("receptionist").await;
        let guest = inn.guests[0].clone();
        let page = inn.desk(&format!("/find?q=ola&after=0.255.{guest}.zzz")).await.expect(200).text();
        assert!(page.contains(&guest), "positions in the open would reveal the index's phone numbers");
    }

    #[tokio::test]
    async fn a_normal_shift_asks_for_no_sign_in() {
        let mut inn = LeftSignedIn::new("receptionist").await;
        let today = format!("?date={}", inn.arrival);
        for list in [today.as_str(), "/chart", "/bookings", "/guests", "/find?q=ola", "/options", "/deposits"]
        {
            assert!(!inn.desk(list).await.expect(200).text().contains("quaxley"), "{list}");
        }
        for (reservation, number) in inn.reservations.clone().into_iter().zip(100..) {
            let page = inn.desk(&format!("/bookings/{reservation}")).await.expect(200).text();
            assert!(page.contains(&format!("quaxley{number}@guest.example")), "{page}");
            let form = inn.desk(&format!("/bookings/{reservation}/registration")).await.expect(200).text();
            let has_own =
                form.contains(&format!("Quaxley Street {number}")) && form.contains(&format!("***{number}"));
            assert!(has_own && !form.contains(PASSPORT), "{form}");
        }
        for guest in inn.guests.clone() {
            inn.desk(&format!("/guests/{guest}")).await.expect(200);
        }
        let returning = format!("/new?guest_id={}", inn.guests[0]);
        assert!(inn.desk(&returning).await.expect(200).text().contains("value=\"quaxley"));

        // A form that is saved with its masked number keeps the number, and a masked address is refused.
        let id = &inn.reservations[0];
        let form = format!("/v1/reservations/{id}/stays/{}_1/registration", id.replace("rsv_", "sty_"));
        let read = inn.app.get(&form).await.expect(200).json();
        assert_eq!(read["people"][0]["identity_document"]["number"], "***100");
        inn.app.put(&form, &read).await.expect(200);
        let masked = json!({"name": "Ola Nowak", "email": "q***@guest.example"});
        let refused = inn.app.post(&format!("/v1/hotels/{}/guests", inn.hotel), &masked).await;
        assert!([400, 422].contains(&refused.status), "{}", refused.text());
        assert!(inn.logged("contacts.read", "usr_").await.is_empty());

        let sheet = format!("/bookings/{}/registration?numbers=1", inn.reservations[0]);
        let asked = inn.desk(&sheet).await;
        assert_asks_to_sign_in(&asked);
        let back = inn.sign_in_again(&asked).await;
        assert!(inn.open(&back).await.expect(200).text().contains(&format!("{PASSPORT}100")));
        assert_eq!(inn.logged("identity_documents.read", "usr_").await.len(), 1);
    }

    #[tokio::test]
    async fn the_bulk_reads_of_a_client_are_logged_once_a_day() {
        let inn = LeftSignedIn::new("receptionist").await;
        let (id, secret) = inn.server.new_client("reservations:read exports:read", &[&inn.hotel]).await;
        let client = inn.server.sign_in(&id, &secret).await;
        let property = format!("/v1/hotels/{}", inn.hotel);
        for _ in 0..3 {
            client.get(&format!("{property}/guests?limit=100")).await.expect(200);
            let register = client.get(&format!("{property}/register?{}", inn.period())).await.expect(200);
            assert!(register.text().contains(PASSPORT));
        }
        for kind in ["contacts.read", "identity_documents.read"] {
            let is_logged = || async { (!inn.logged(kind, &id).await.is_empty()).then_some(()) };
            test_support::eventually(kind, is_logged).await;
            assert_eq!(inn.logged(kind, &id).await.len(), 1, "{kind}");
        }
    }
}
