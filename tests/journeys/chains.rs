//! The script in the guide for accountants verifies the chains of invoices and closed days in a real download.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};
use test_support::{Caller, TestServer, day, eventually};

use crate::journeys::privacy::{EMAIL, NAME, advance, book, path};
use crate::journeys::text;

/// Copies an archive. In the files whose names contain a word, it replaces the first match of a pattern.
const TAMPER: &str = r#"
import re, sys, zipfile
source, target, word, pattern, replacement = sys.argv[1:]
changed = False
with zipfile.ZipFile(source) as old, zipfile.ZipFile(target, "w") as new:
    for name in old.namelist():
        data = old.read(name)
        if word in name:
            data = re.sub(pattern.encode(), replacement.encode(), data, count=1)
        changed |= data != old.read(name)
        new.writestr(name, data)
assert changed
"#;

struct Accountant {
    python: PathBuf,
    script: String,
    folder: PathBuf,
    caller: Caller,
    hotel: String,
}

impl Accountant {
    async fn download(&self, name: &str, from: i64, to: i64) -> PathBuf {
        let path = format!(
            "/v1/hotels/{}/books.zip?from={}&to={}&without_pdfs=true",
            self.hotel,
            day(from),
            day(to)
        );
        let file = self.folder.join(name);
        std::fs::write(&file, self.caller.get(&path).await.expect(200).bytes).unwrap();
        file
    }

    /// The output of the script, or its complaint.
    fn verify(&self, archives: &[&Path]) -> Result<String, String> {
        let ran =
            Command::new(&self.python).args(["-I", "-c", &self.script]).args(archives).output().unwrap();
        let text = |bytes| String::from_utf8(bytes).unwrap();
        if ran.status.success() { Ok(text(ran.stdout)) } else { Err(text(ran.stderr)) }
    }

    fn verify_tampered(&self, archive: &Path, edit: [&str; 3]) -> Result<String, String> {
        let copy = self.folder.join("tampered.zip");
        let ran = Command::new(&self.python).args(["-c", TAMPER]).args([archive, &copy]).args(edit).status();
        assert!(ran.unwrap().success(), "{edit:?} changes nothing");
        self.verify(&[&copy])
    }
}

/// Staff invoice one stay, cancel that invoice and issue another. A second stay gets a simplified invoice at the close. Returns all four.
async fn issue(admin: &Caller, partner: &Caller, hotel: &str) -> [Value; 4] {
    let (written, _) = book(partner, hotel, 2, json!({})).await;
    let (simplified, _) = book(partner, hotel, 3, json!({})).await;
    for stay in [&written, &simplified] {
        let line = json!({"description": "Flowers for Quaxley", "amount": 1200, "tax_percent": 8});
        admin.post(&path(stay, "/folio/lines"), &line).await.expect(201);
        admin.settled(admin.pay(stay, "cash").await).await;
    }
    let buyer =
        json!({"name": NAME, "address": "Kai 1", "postcode": "20457", "city": "Köln", "country": "DE"});
    let (invoices, request) = (path(&written, "/invoices"), json!({"buyer": buyer}));
    let first = admin.post(&invoices, &request).await.expect(201).json();
    let note = format!("/v1/invoices/{}/credit-note", text(&first["id"]));
    let note = admin.post(&note, &json!({})).await.expect(201).json();
    let second = admin.post(&invoices, &request).await.expect(201).json();
    advance(admin, hotel, 8).await;
    let last = eventually("the simplified invoice", || async {
        admin.get(&path(&simplified, "/invoices")).await.expect(200).json()["items"].get(0).cloned()
    });
    [first, note, second, last.await]
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn the_script_in_the_guide_verifies_a_download_and_finds_changes() {
        let python = prerequisites::program("python3");
        let mut hotel = test_support::hotel("inn", "The Inn", 5);
        hotel["vat_id"] = "DE123456789".into();
        let server = TestServer::plan().hotels(vec![hotel]).open().await;
        let (admin, partner, hotel) =
            (server.admin().await, server.booker().await, server.hotel_id("inn").await);
        let guide = server.anyone().get("/docs/guides/books.md").await.expect(200).text();
        let script = guide.split("```python\n").nth(1).unwrap().split("```").next().unwrap().to_owned();
        assert!(script.lines().count() < 40, "the script has {} lines", script.lines().count());
        let (client, secret) = server.new_client("books:read", &[&hotel]).await;
        let caller = server.sign_in(&client, &secret).await;
        let accountant =
            Accountant { python, script, folder: server.path().to_owned(), caller, hotel: hotel.clone() };

        let issued = issue(&admin, &partner, &hotel).await;
        let [first, note, second, last] = issued.each_ref().map(|one| text(&one["number"]));
        let books = format!("/v1/hotels/{hotel}/books?from={}&to={}", day(7), day(7));
        let last_day = eventually("the days to close", || async {
            admin.get(&books).await.expect(200).json()["closed_days"].get(0).cloned()
        })
        .await;

        let whole = accountant.download("whole.zip", -2, 8).await;
        let verified = accountant.verify(&[&whole]).unwrap();
        let ends = [
            format!("The days end with {}, whose hash is {}\n", day(7), text(&last_day["hash"])),
            format!("The invoices end with {last}, whose hash is {}\n", text(&issued[3]["hash"])),
        ]
        .concat();
        assert!(verified.ends_with(&ends) && !verified.contains("anonymised"), "{verified}");
        assert_eq!(verified.matches(&"0".repeat(64)).count(), 2, "{verified}");

        let (early, late) =
            (accountant.download("early.zip", -2, 3).await, accountant.download("late.zip", 4, 8).await);
        assert!(accountant.verify(&[&early, &late]).unwrap().ends_with(&ends));
        let after_gap = accountant.download("gap.zip", 5, 7).await;
        let gap = format!("FAILED: {} does not follow {}\n", day(5), day(3));
        assert_eq!(accountant.verify(&[&early, &after_gap]), Err(gap));

        let line_with = |member: &str, value: &str| format!(r#".*"{member}":"{value}".*\n"#);
        let night = format!(r#"("date":"{}".*?"amount":)"#, day(2));
        let tampered = [
            (["invoices.txt", r#""total":"#, r#""total":1"#], format!("{first} was changed")),
            (["invoices.txt", "Zebulon", "Ann"], format!("the personal part of {first} was changed")),
            ([&format!("{note}.xml"), "Zebulon", "Ann"], format!("{note}.xml was changed")),
            ([&format!("{last}.md"), "Flowers", "Dinner"], format!("{last}.md was changed")),
            (["invoices.txt", &line_with("number", note), ""], format!("{second} does not follow {first}")),
            // The text of an invoice that is passed off as erased.
            (
                ["invoices.txt", r"\A([^\t]*\t[^\t]*\t)[^\t]*", r"\g<1>"],
                format!("{first}.md belongs to no link"),
            ),
            (["entries.jsonl", &night, r"\g<1>1"], format!("the entries of {} were changed", day(2))),
            (["entries.jsonl", r"\Z", "{}\n"], "some entries belong to no day".to_owned()),
            (
                ["days.txt", &format!(r#"({}","entries":)"#, day(5)), r"\g<1>1"],
                format!("{} was changed", day(5)),
            ),
            (["days.txt", &line_with("date", &day(5)), ""], format!("{} does not follow {}", day(6), day(4))),
        ]
        .map(|(edit, expected)| (accountant.verify_tampered(&whole, edit), expected));
        for (found, expected) in tampered {
            assert!(
                found.as_ref().is_err_and(|found| found.trim_end().ends_with(&expected)),
                "{expected}: {found:?}"
            );
        }

        // The full invoice is kept for ten years. The simplified one loses the description of the flowers at once.
        let pdf = |invoice: &Value| admin.get(&format!("/v1/invoices/{}/invoice.pdf", text(&invoice["id"])));
        let kept = pdf(&issued[0]).await.expect(200).bytes;
        admin.post("/v1/privacy/erasures", &json!({"email": EMAIL})).await.expect(200);
        let erased = accountant.download("erased.zip", -2, 8).await;
        let verified = accountant.verify(&[&erased]).unwrap();
        assert!(
            verified.ends_with(&ends) && verified.contains(&format!("{last} is anonymised")),
            "{verified}"
        );
        let found =
            accountant.verify_tampered(&erased, ["invoices.txt", r#"("sequence":4.*"total":)"#, r"\g<1>1"]);
        assert_eq!(found, Err(format!("FAILED: {last} was changed\n")));
        assert!(pdf(&issued[0]).await.expect(200).bytes == kept);
        let anonymised = test_support::pdf_text(&pdf(&issued[3]).await.expect(200).bytes);
        assert!(anonymised.contains(last) && !anonymised.contains("uaxley"), "{anonymised}");
        server.assert_invariants().await;
    }
}
