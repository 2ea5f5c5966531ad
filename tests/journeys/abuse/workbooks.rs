//! A small file cannot keep a server from the imports of others.

use std::io::{Cursor, Write};

use serde_json::json;
use test_support::{TestServer, day};

use crate::journeys::channels::client;
use crate::journeys::text;

/// About 17 kB, in which 16 worksheets name one part with four million empty elements.
fn workbook() -> Vec<u8> {
    let links = |kind: &str, name: &str| {
        format!(
            r#"<Relationships><Relationship Id="a" Type="/relationships/{kind}" Target="{name}.xml"/></Relationships>"#
        )
    };
    let sheets: Vec<_> = (0..16).map(|nth| format!(r#"<sheet name="List {nth}" r:id="a"/>"#)).collect();
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, xml) in [
        ("_rels/.rels", links("officeDocument", "xl/workbook")),
        ("xl/_rels/workbook.xml.rels", links("worksheet", "a")),
        ("xl/workbook.xml", format!("<workbook><sheets>{}</sheets></workbook>", sheets.concat())),
        ("xl/a.xml", format!("<worksheet><sheetData>{}</sheetData></worksheet>", "<a/>".repeat(4_000_000))),
    ] {
        archive.start_file(name, zip::write::SimpleFileOptions::default()).unwrap();
        archive.write_all(xml.as_bytes()).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

#[tokio::test]
async fn a_workbook_whose_sheets_repeat_one_part_is_refused_and_the_next_import_runs() {
    let server = TestServer::open().await;
    let river = server.hotel_id("river").await;
    let importer = client(&server, "imports:write", &river).await;
    let import = async |file: &[u8]| {
        let body = json!({"file": data_encoding::BASE64.encode(file)});
        importer.post(&format!("/v1/hotels/{river}/reservations/import"), &body).await.expect(200).json()
    };

    // A fast machine reaches the limit of bytes, and a slow one the deadline. Both have this answer.
    let refused = import(&workbook()).await;
    assert!(text(&refused["errors"][0]["detail"]).contains("too large"), "{refused}");

    // A process reads one file at a time, so this one is read only if the first has stopped.
    let headings = "reference,check_in,check_out,room_type,adults,total,status";
    let csv = format!("{headings}\nold-1,{},{},Double,1,200.00,confirmed\n", day(50), day(52));
    assert_eq!(import(csv.as_bytes()).await["created"], 1);
}
