//! Pages, mails and files in a pseudo-language, which replaces German. Text that is not translated keeps its ASCII letters.

mod crawler;
mod reader;
mod steps;

use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use contracts::reservations::{NewSaleLine, RecordSale};
use contracts::users::{RequestPasswordReset, Roles, SetRoles};
use gallery::{PASSWORD, Unconfigured};
use language::Language;
use test_support::read_mails;

use self::crawler::Crawler;
use self::reader::Reader;
use crate::browser::Browser;
use crate::invitations::{accept, invite, work_in_german};
use crate::site::Site;
use crate::steps::sign_in;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
const OWNER: &str = "rico@inn.example";
/// Set in the process that has the pseudo-language.
const IN_OWN_PROCESS: &str = "PSEUDO_LANGUAGE";

/// Also covers the mails and the branches that no sample causes.
#[test]
fn the_templates_of_mails_contain_no_text_of_their_own() {
    let mut reader = Reader::new();
    for service in ["payments", "reservations", "shared/guest-texts", "users"] {
        // The Markdown files are documents, not mails.
        let templates = sources(&format!("actors/{service}/templates")).into_iter();
        for (path, source) in templates.filter(|(path, _)| Path::new(path).extension() != Some("md".as_ref()))
        {
            let text =
                [("{#", "#}"), ("{%", "%}"), ("{{", "}}")].iter().fold(source, |text, (start, end)| {
                    text.split(start)
                        .map(|part| part.split_once(end).map_or(part, |(_, after)| after))
                        .collect()
                });
            reader.html(&path, &format!("<>{text}"));
        }
    }
    assert!(reader.found.is_empty(), "{:#?}", reader.found);
}

/// Makes the sample bookings at hotels that work in German. Returns the addresses at which the crawler starts.
async fn samples(site: &Site) -> Vec<String> {
    let hotels = [13, 0, 2, 4, 6, 8, 10, 11, 12, 14].map(gallery::hotel);
    for hotel in hotels {
        work_in_german(site, hotel).await;
    }
    let mut urls: Vec<_> = site.urls().await.into_iter().map(|(_, url)| url).collect();
    urls.extend(
        hotels
            .iter()
            .flat_map(|hotel| ["", "/bookings", "/invoices"].map(|page| format!("/desk/{hotel}{page}"))),
    );
    let inn = site.mailing_hotel().await;
    let bookings = [
        ("party", inn.two_rooms("de").await),
        ("family", inn.family("de").await),
        ("cancelled", inn.late_cancellation("de", "pm_card_chargeCustomerFail").await),
        ("unpaid", inn.unpaid("de").await),
        ("unconfirmed", inn.unconfirmed(40, "de").await),
    ];
    let mut unlinked = lines("unlinked.txt").join("\n").replace("{hotel}", &inn.id.to_string());
    for (name, booking) in bookings {
        let (id, key) = (booking.id.to_string(), site.tag(booking.id).await);
        urls.extend([format!("/bookings/{id}?key={key}"), format!("/desk/{}/bookings/{id}", inn.id)]);
        unlinked = unlinked.replace(&format!("{{{name}}}"), &id);
    }
    let (description, tax) = (Some("42".to_owned()), Some(domain::Percent::default()));
    let lines = vec![NewSaleLine { description, unit_amount: Some(500), tax, ..NewSaleLine::default() }];
    site.as_administrator(RecordSale { hotel: inn.id, lines, method: domain::HotelMethod::CardTerminal })
        .await;
    urls.extend(["", "/1"].map(|page| format!("/desk/{}/sales{page}", inn.id)));
    urls.extend(unlinked.lines().map(str::to_owned));
    urls
}

/// The entries of a list in this folder.
fn lines(name: &str) -> Vec<String> {
    let text = std::fs::read_to_string(format!("{ROOT}/tests/gallery/tests/languages/{name}")).unwrap();
    text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).map(str::to_owned).collect()
}

/// The paths and texts of all files below a folder of the project.
fn sources(folder: &str) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(Path::new(ROOT).join(folder)).unwrap().flatten() {
        let path = format!("{folder}/{}", entry.file_name().display());
        if entry.path().is_dir() {
            found.extend(sources(&path));
        } else {
            found.push((path, std::fs::read_to_string(entry.path()).unwrap()));
        }
    }
    found
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn every_page_mail_and_file_is_translated() {
        // The other tests of this process need real German.
        if std::env::var_os(IN_OWN_PROCESS).is_none() {
            let mut command = Command::new(std::env::current_exe().unwrap());
            command.args(["--exact", "languages::with_tools::every_page_mail_and_file_is_translated"]);
            let output = command.env(IN_OWN_PROCESS, "1").output().unwrap();
            let [report, errors] =
                [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
            assert!(report.contains("ok. 1 passed"), "{report}{errors}");
            return;
        }
        language::use_pseudo_language(Language::German);
        let beds24 = beds24_stand_in::Server::start("127.0.0.1:0").await.unwrap();
        let site = Site::with_channel_manager(beds24.api_url()).await;
        let installation = Arc::new(Unconfigured::new(site.token_reader()));
        let site = site.with(installation, "de");
        let earlier: Vec<_> = read_mails(site.mails()).into_iter().map(|mail| mail.id).collect();
        let (mut of_staff, mut of_guests): (Vec<_>, Vec<_>) =
            samples(&site).await.into_iter().partition(|url| {
                ["/desk", "/setup", "/operate", "/account"].iter().any(|start| url.starts_with(start))
            });

        let mut crawler = Crawler::new();
        let [mut guest, mut owner] = [(); 2].map(|()| Browser { language: "de", ..site.browser() });
        let invitation = owner.get(&invite(&site, OWNER).await.1).await;
        crawler.reader.html("/desk/join", &invitation.body);
        accept(&mut owner, &invitation, PASSWORD).await;
        let roles = Roles { administrator: true, ..Roles::default() };
        site.as_administrator(SetRoles { email: OWNER.into(), roles, kept_hotels: Vec::new(), expect: None })
            .await;
        site.as_ui(RequestPasswordReset { email: OWNER.into() }).await;
        let reset = read_mails(site.mails()).iter().find_map(|mail| mail.link("/reset-password?"));
        of_guests.push(reset.expect("a mail with the link"));
        of_guests.extend(steps::start_payments(&site, &mut crawler, &mut guest).await);
        crawler.crawl(&mut guest, &of_guests).await;
        owner.cookie = None;
        sign_in(&mut owner, OWNER, "/desk").await;
        of_staff.extend(steps::connect_portals(&site, &beds24, &mut owner).await);
        crawler.crawl(&mut owner, &of_staff).await;

        let mut mails = read_mails(site.mails());
        // The sample accounts are in English.
        mails.retain(|mail| !earlier.contains(&mail.id) && !mail.to.contains(gallery::STAFF_EMAIL));
        assert!(mails.len() > 30, "only {} mails were sent", mails.len());
        for mail in &mails {
            crawler.reader.text(&mail.id, &format!("{}\n{}", mail.subject, mail.text));
            crawler.reader.html(&mail.id, &mail.html);
            let document = mail.pdf().map(|file| test_support::pdf_text(&file.bytes));
            crawler.reader.text(&format!("the PDF of {}", mail.id), &document.unwrap_or_default());
        }
        let (found, missed) = (&crawler.reader.found, crawler.missed());
        assert!(
            found.is_empty() && missed.is_empty(),
            "not translated: {found:#?}\nnot visited: {missed:#?}"
        );
    }
}
