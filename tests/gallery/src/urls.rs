//! URLs of every page and state.

use contracts::reservations::Status;

use crate::{Gallery, hotel};

impl Gallery {
    /// Makes a booking in each status, and returns the names and URLs of every page and state.
    pub async fn urls(&self) -> Vec<(String, String)> {
        let mut list: Vec<(String, String)> = [
            ("Home", "/"),
            ("Results", "/search?city=Paris"),
            ("Results, filters without result", "/search?city=Paris&stars=5&amenities=pets"),
            ("Results, no such city", "/search?city=Nowhere"),
            ("Results, dates reversed", "/search?city=Paris&check_in=2027-05-02&check_out=2027-05-01"),
            ("My bookings", "/bookings"),
            ("Sign in", "/sign-in"),
            ("Sign up", "/sign-up"),
            ("Password reset", "/password-reset"),
            ("New password, incomplete link", "/reset-password?token=x"),
            ("Verify", "/verify-email?token=x"),
            ("Account (sign in first)", "/account"),
            ("Two-step verification (sign in first)", "/account/two-step"),
            ("Terms", "/terms"),
            ("Not found", "/nowhere"),
        ]
        .map(|(name, path)| (name.to_owned(), path.to_owned()))
        .to_vec();
        for index in [0, 2, 4, 9, 14] {
            list.push((format!("Hotel {index}"), format!("/hotels/{}", hotel(index))));
        }
        list.push(("Hotel, too many guests".into(), format!("/hotels/{}?guests=9", hotel(0))));
        list.push(("Enquiry".into(), format!("/enquire/{}?rooms=12&adults=20&children=4,9", hotel(0))));
        list.push(("Enquiry, sent".into(), format!("/enquire/{}/sent", hotel(0))));
        let party = self.scattered_party().await;
        for (name, page) in [
            ("three rooms", ""),
            ("bill of one guest", "?payer=guest-1"),
            ("invoice", "/invoice"),
            ("change of one room", "/change?stay=1"),
            ("price", "/price"),
            ("move", "/move?stay=1"),
            ("early departure", "/departure?stay=1"),
            ("name of a room's guest", "/rooms/name?stay=1"),
            ("another room", "/rooms/add"),
            ("guest's details", "/guest"),
            ("email to the guest", "/message"),
        ] {
            let path = format!("/desk/{}/bookings/{}{page}", party.hotel, party.id);
            list.push((format!("Desk, booking: {name} (sign in as staff first)"), path));
        }
        for page in [
            "enquiries",
            "options",
            "deposits",
            "bank",
            "missing-invoices",
            "cash",
            "housekeeping",
            "breakfast",
        ] {
            list.push((
                format!("Desk, {page} (sign in as staff first)"),
                format!("/desk/{}/{page}", party.hotel),
            ));
        }
        let company = format!("companies/{}", self.company(party.hotel).await.id);
        for (name, page) in [
            ("companies", "companies".to_owned()),
            ("new company", "companies/new".to_owned()),
            ("open items", "receivables".to_owned()),
            ("company's invoice", format!("{company}/invoice")),
            ("company's payment", format!("{company}/payment")),
            ("company's settlement", format!("{company}/settlement")),
            ("company's refund", format!("{company}/refund")),
            ("company's write-off", format!("{company}/write-off")),
            ("company's statement", format!("{company}/statement")),
            ("company's commission", format!("{company}/commission")),
            ("company of a booking", format!("bookings/{}/company", party.id)),
            ("portal of a booking", format!("bookings/{}/portal", party.id)),
            ("company's account", company),
        ] {
            list.push((
                format!("Desk, {name} (sign in as staff first)"),
                format!("/desk/{}/{page}", party.hotel),
            ));
        }
        let guest = format!("guests/{}", party.booker.guest_id.expect("a confirmed booking has its guest"));
        for (name, page) in [
            ("bookings", "bookings"),
            ("guests", "guests"),
            ("search", "find?q=ada"),
            ("reports", "reports"),
            ("report by day", "reports?table=days"),
            // Whatever today is: wide dates, and one of them under the last bar.
            ("reports, 33 nights", "reports?from=2026-02-26&to=2026-03-30"),
            ("journal", "books"),
            ("trial balance", "books/trial-balance"),
            ("ledger of deposits", "books/deposits"),
            ("ledger of guests", "books/guests"),
            ("ledger of companies", "books/companies"),
            ("adjustments", "books/adjustments"),
            ("files for the accountant", "books/accountant"),
            ("security log", "security"),
            ("import", "import"),
            ("inbox", "channels"),
            ("emails to guests", "hotel/mails"),
            ("new guest", "guests/new"),
            ("Stripe account", "stripe"),
            ("channel manager", "channels/manager/code"),
            ("guest", guest.as_str()),
            ("merging guests", format!("{guest}/merge").as_str()),
        ] {
            list.push((
                format!("Desk, {name} (sign in as staff first)"),
                format!("/desk/{}/{page}", party.hotel),
            ));
        }
        let block = self.block().await;
        list.push(("Hotel, by the link of a block".into(), block.booking_path().replace("#rooms", "")));
        for (name, page) in
            [("blocks", String::new()), ("new block", "/new".into()), ("block", format!("/{}", block.id))]
        {
            list.push((
                format!("Desk, {name} (sign in as staff first)"),
                format!("/desk/{}/blocks{page}", block.hotel),
            ));
        }
        for status in Status::ALL {
            let id = self.book(status).await;
            let tag = self.tag(id).await;
            list.push((format!("Booking, {}", status.as_str()), format!("/bookings/{id}?key={tag}")));
            list.push((
                format!("Cancelling, {}", status.as_str()),
                format!("/bookings/{id}/cancel?key={tag}"),
            ));
            if status == Status::Confirmed {
                list.push(("Online check-in".into(), format!("/bookings/{id}/check-in?key={tag}")));
                list.push(("Email address of a booking".into(), format!("/bookings/{id}/email?key={tag}")));
            }
            if status == Status::Held {
                list.push(("Paying for a hold".into(), format!("/bookings/{id}/pay?key={tag}&card=refused")));
            }
        }
        let id = self.invoiced_stay().await.id;
        list.push((
            "Address for an invoice".into(),
            format!("/bookings/{id}/invoice-address?key={}", self.tag(id).await),
        ));
        list
    }
}
