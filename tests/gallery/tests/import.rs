//! The import of reservations at the desk.

use gallery::STAFF_EMAIL;
use poem::Request;
use poem::http::Method;

use crate::browser::{Browser, Seen, assert_well_formed};
use crate::desk_booking::open;
use crate::site::Site;
use crate::steps::sign_in;

const FILE: &str = "Arrivals in April
Book number;Booked by;Check-in;Check-out;Status;Price;Commission amount;Booker country;Unit type
71;Jo Roe;01/04/2025;03/04/2025;ok;200;30;Atlantis;Attic
71;Jo Roe;01/04/2025;03/04/2025;ok;300;45;;Family
Total;;;;;500";

/// Sends the file with the page's choices, and with `answers` by their subjects.
async fn send(
    browser: &mut Browser,
    path: &str,
    page: &Seen,
    answers: &[(&str, &str)],
    import: &str,
) -> Seen {
    let part = |name: &str, value: &str| {
        format!("--part\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
    };
    let mut body = part("csrf", &page.hidden("csrf")) + &part("file", FILE) + &part("import", import);
    for nth in (0..).take_while(|nth| page.has(&format!("answers.{nth}.subject"))) {
        let [subject, value] = ["subject", "value"].map(|name| format!("answers.{nth}.{name}"));
        let options = page.body.split_once(&value).unwrap().1.split_once("</select>").unwrap().0;
        let chosen = options.split_once("\" selected").and_then(|(before, _)| before.rsplit('"').next());
        let answer =
            answers.iter().find(|(asked, _)| *asked == page.hidden(&subject)).map(|(_, answer)| *answer);
        body +=
            &(part(&subject, &page.hidden(&subject)) + &part(&value, answer.or(chosen).unwrap_or_default()));
    }
    let request = Request::builder()
        .method(Method::POST)
        .uri_str(path)
        .content_type("multipart/form-data; boundary=part");
    let seen = browser.send(request, body + "--part--\r\n").await;
    let seen = if seen.status.is_redirection() { browser.follow(&seen).await } else { seen };
    assert_well_formed(&seen, path);
    seen
}

#[tokio::test]
async fn a_file_is_imported_once_its_questions_are_answered() {
    let site = Site::start().await;
    let (browser, path) = (&mut site.browser(), &format!("/desk/{}/import", gallery::hotel(0)));
    sign_in(browser, STAFF_EMAIL, path).await;
    let page = open(browser, path).await;
    let page = send(browser, path, &page, &[], "1").await;
    assert!(
        page.has("the day or the month") && page.has("Adults, if missing") && page.has("Lines 1, 5"),
        "{}",
        page.body
    );

    browser.language = "de";
    let page = send(browser, path, &page, &[("date_order:", "dmy"), ("defaults:adults", "2")], "1").await;
    assert!(
        page.has("keine Zimmerkategorie „Attic“") && page.has("„Atlantis“ ist unbekannt"),
        "{}",
        page.body
    );

    browser.language = "en-GB";
    let answers =
        [("values:room_type:Attic", "Double room under the roof"), ("values:country:Atlantis", "GR")];
    let preview = send(browser, path, &page, &answers, "").await;
    for text in ["an export of Booking.com", "Status “ok”", "3 Apr 2025", "Greece", "Import 1 reservation"]
    {
        assert!(preview.has(text), "{text}: {}", preview.body);
    }
    assert!(send(browser, path, &preview, &[], "1").await.has("1 reservation imported."));
    assert!(send(browser, path, &preview, &[], "").await.has("left as they are: 1"));

    // The portal's next message is about the same booking.
    let cancelled = contracts::channels::ChannelBooking { is_cancelled: true, ..crate::inbox::booking("71") };
    let id = crate::inbox::deliver(&site, cancelled).await.outcome.reservation.unwrap();
    let reservation = site.reservation(id).await;
    assert!(reservation.was_imported() && reservation.status() == contracts::reservations::Status::Cancelled);
}
