//! A bookkeeper's bank statement at the desk.

use contracts::reservations::{BookingNumber, GetHotelTime};
use domain::{Date, ReservationId};
use gallery::STAFF_EMAIL;
use poem::Request;
use poem::http::Method;

use crate::browser::{Browser, Seen, assert_well_formed};
use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;
use crate::terms::{STAY, hotel_with_transfers};

async fn send(browser: &mut Browser, path: &str, page: &Seen, fields: &[(&str, &str)]) -> Seen {
    let part = |(name, value): &(&str, &str)| {
        format!("--part\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
    };
    let body =
        part(&("csrf", &page.hidden("csrf"))) + &fields.iter().map(part).collect::<String>() + "--part--\r\n";
    let request = Request::builder().method(Method::POST).uri_str(path);
    let answer = browser.send(request.content_type("multipart/form-data; boundary=part"), body).await;
    assert_well_formed(&answer, path);
    answer
}

/// The value of the first button with this name.
fn button<'a>(page: &'a Seen, name: &str) -> &'a str {
    &page.body.split_once(&format!("name=\"{name}\" value=\"")).expect(&page.body).1[..16]
}

#[tokio::test]
async fn a_statement_is_uploaded_decided_and_put_right() {
    let site = Site::start().await;
    let desk = format!("/desk/{}", hotel_with_transfers(&site).await);
    let (mut staff, path) = (site.browser(), format!("{desk}/bank"));
    sign_in(&mut staff, STAFF_EMAIL, &desk).await;
    let form = open(&mut staff, &format!("{desk}/new?{STAY}")).await;
    let typed = [("name", "Olga Overseas"), ("email", "olga@guest.example"), ("language", "en")];
    let booked = submit(&mut staff, &form.body, "/new", &typed).await;
    let time = site.as_partner(GetHotelTime { hotel: gallery::hotel(0) }).await;
    let day = Date((time.seconds() / 86_400) as i32);
    let id: ReservationId =
        booked.body[booked.body.find("rsv_").expect(&booked.body)..][..30].parse().unwrap();
    let number = BookingNumber::from(id).to_string();
    let paid = async || site.reservation(id).await.paid();
    let empty = open(&mut staff, &path).await;

    let foreign = "Date;Amount;Name;Own account\n2025-03-03;5;Ada;NL91ABNA0417164300";
    let refused = send(&mut staff, &path, &empty, &[("file", foreign)]).await;
    assert!(refused.has("Line 2: the statement is for the account NL91"), "{}", refused.body);

    let file = format!(
        "Date;Amount;Name;Reference\n{day};20,00;Olga;{number}\n{day};7,77;<b>Gran;Gift\n{day};-9;Bank;Fees"
    );
    let page = send(&mut staff, &path, &empty, &[("file", &file)]).await;
    for part in
        ["No new transfer was recorded. One match is left to check.", " short", "&lt;b&gt;Gran", "ignored: 1"]
    {
        assert!(page.has(part), "{part}: {}", page.body);
    }
    let accept = [("file", file.as_str()), ("accept", button(&page, "accept"))];
    assert!(send(&mut staff, &path, &page, &accept).await.has("One transfer was recorded."));
    let again = send(&mut staff, &path, &page, &accept).await;
    assert_eq!(paid().await, 2_000, "a double click");

    let recorded = [("file", file.as_str()), ("line", "2"), ("reference", "ZZZZ-2222")];
    let refused = send(&mut staff, &path, &page, &recorded).await;
    assert!(refused.has("Line 2 was not assigned.") && !refused.has("ZZZZ-2222"), "{}", refused.body);

    let undone = send(&mut staff, &path, &page, &[("file", &file), ("undo", button(&again, "undo"))]).await;
    assert!(undone.has("The payment was voided"), "{}", undone.body);
    let assigned =
        send(&mut staff, &path, &page, &[("file", &file), ("line", "3"), ("reference", &number)]).await;
    assert!(assigned.has("Record line 3"), "{}", assigned.body);
    let unknown = [("file", file.as_str()), ("line", "3"), ("reference", "ZZZZ-2222")];
    assert!(send(&mut staff, &path, &page, &unknown).await.has("Line 3 was not assigned."));
    assert_eq!(paid().await, 0);
}
