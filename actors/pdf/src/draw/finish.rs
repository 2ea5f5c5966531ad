//! Writes the finished pages as a small, reproducible file.
//!
//! The library writes only their contents. Its files are not compressed, contain the current time and neither links nor
//! embedded fonts, and number objects in an order that varies. User-supplied text is in compressed contents or hexadecimal
//! strings, never in the file's structure.

use super::embed::Fonts;
use super::file::{File, array, hexadecimal};
use super::head::Head;
use super::paint::{self, hundredths};
use super::sheet::{Mark, Page};
use super::standard;
use super::style::{PAGE_HEIGHT, PAGE_WIDTH};

/// The finished file.
pub(super) fn file(
    pages: &[Page],
    head: &Head,
    brand: &super::Brand,
    factur_x: Option<&str>,
) -> Result<Vec<u8>, String> {
    let mut fonts = Fonts::default();
    let mut file = File::new();
    let [catalogue, list, resources] = std::array::from_fn(|_| file.number());
    let mut numbers = Vec::with_capacity(pages.len());
    for page in pages {
        let content = paint::content(page, &mut fonts).map_err(|error| error.to_string())?;
        let content = file.stream("", &content)?;
        numbers.push(file.object(&format!(
            "<< /Type /Page /Parent {list} 0 R /MediaBox [ 0 0 {PAGE_WIDTH} {PAGE_HEIGHT} ] /Resources {resources} 0 R \
             /Contents {content} 0 R{} >>",
            links(page)
        )));
    }
    let mut names = String::new();
    for font in standard::FONTS {
        let uses = |mark: &Mark| matches!(mark, Mark::Text { font: used, face: None, .. } if *used == font);
        if pages.iter().flatten().any(uses) {
            names.push_str(&format!("/F{} {} 0 R ", font as usize, font.write(&mut file)));
        }
    }
    for (name, number) in fonts.write(&mut file)? {
        names.push_str(&format!("/{name} {number} 0 R "));
    }
    let logo = brand.write_logo(&mut file);
    file.write(resources, &format!("<< /Font << {names}>> {logo}>>"));
    let kids = array(numbers.iter().map(|number| format!("{number} 0 R")));
    file.write(list, &format!("<< /Type /Pages /Count {} /Kids {kids} >>", pages.len()));
    let language =
        head.language.chars().filter(|c| c.is_ascii_alphanumeric() || *c == '-').take(20).collect::<String>();
    let language = if language.is_empty() { "en" } else { &language };
    let archive =
        factur_x.map(|xml| super::factur_x::write(&mut file, head, xml)).transpose()?.unwrap_or_default();
    let catalog = format!(
        "<< /Type /Catalog /Pages {list} 0 R /Lang ({language}) /ViewerPreferences << /DisplayDocTitle true >> {archive}>>"
    );
    file.write(catalogue, &catalog);
    let information = file.object(&information(head));
    Ok(file.finish(catalogue, information))
}

/// The document properties that PDF readers display.
fn information(head: &Head) -> String {
    let mut entries = String::from("<< /Producer (Auberge)");
    for (name, value) in [("Title", &head.title), ("Author", &head.author), ("Subject", &head.subject)] {
        if !value.is_empty() {
            entries.push_str(&format!(" /{name} {}", hexadecimal(&super::parse::sanitised(value))));
        }
    }
    if let Ok(issued) = head.issued.parse::<jiff::Timestamp>() {
        let date = issued.strftime("D:%Y%m%d%H%M%SZ");
        entries.push_str(&format!(" /CreationDate ({date}) /ModDate ({date})"));
    }
    entries.push_str(" >>");
    entries
}

fn links(marks: &Page) -> String {
    let mut links = String::new();
    for mark in marks {
        if let Mark::Link { x, y, width, height, to } = mark {
            let left = hundredths(*x);
            let right = hundredths(x + width);
            let bottom = hundredths(PAGE_HEIGHT - y - height);
            let top = hundredths(PAGE_HEIGHT - y);
            let to: String = to.bytes().map(|byte| format!("{byte:02X}")).collect();
            links.push_str(&format!(
                "<< /Type /Annot /Subtype /Link /F 4 /Rect [ {left} {bottom} {right} {top} ] /Border [ 0 0 0 ] \
                 /A << /S /URI /URI <{to}> >> >> "
            ));
        }
    }
    if links.is_empty() { links } else { format!(" /Annots [ {links}]") }
}
