//! The colour and the logo of a document's sender.

use serde_json::Value;

use super::file::File;
use super::sheet::{Mark, Page};
use super::style::Ink;

/// The largest width and height of a logo, in points.
const LOGO_SIZE: (f32, f32) = (96.0, 42.0);

/// The colour of headings and rules, and the logo in the letterhead.
#[derive(Debug, Clone, Default)]
pub struct Brand {
    colour: Option<domain::Colour>,
    logo: Option<Logo>,
}

/// A JPEG file in RGB, and its size in pixels.
#[derive(Debug, Clone)]
struct Logo {
    jpeg: Vec<u8>,
    width: u16,
    height: u16,
}

impl Brand {
    /// Reads the member `brand` of a document's data; see [`guest_texts::brand`]. Invalid parts are left out.
    pub fn from_json(brand: &Value) -> Self {
        let pixels =
            |name: &str| u16::try_from(brand["logo"][name].as_u64()?).ok().filter(|pixels| *pixels > 0);
        let logo = || {
            let jpeg = data_encoding::BASE64.decode(brand["logo"]["jpeg"].as_str()?.as_bytes()).ok()?;
            jpeg.starts_with(b"\xff\xd8").then_some(Logo {
                jpeg,
                width: pixels("width")?,
                height: pixels("height")?,
            })
        };
        Self { colour: brand["colour"].as_str().and_then(|colour| colour.parse().ok()), logo: logo() }
    }

    /// The width and height of the logo on the page, in points.
    pub(super) fn logo_size(&self) -> Option<(f32, f32)> {
        let (width, height) =
            self.logo.as_ref().map(|logo| (f32::from(logo.width), f32::from(logo.height)))?;
        let scale = (LOGO_SIZE.0 / width).min(LOGO_SIZE.1 / height);
        Some((width * scale, height * scale))
    }

    /// Replaces the usual green.
    pub(super) fn recolour(&self, pages: &mut [Page]) {
        let Some(colour) = self.colour else { return };
        for mark in pages.iter_mut().flatten() {
            if let Mark::Text { ink: ink @ Ink::Green, .. } | Mark::Fill { ink: ink @ Ink::Green, .. } = mark
            {
                *ink = Ink::Own(colour.0);
            }
        }
    }

    /// Writes the logo, and returns its entry of the resources; empty without a logo.
    pub(super) fn write_logo(&self, file: &mut File) -> String {
        let Some(Logo { jpeg, width, height }) = &self.logo else { return String::new() };
        let entries = format!(
            "/Type /XObject /Subtype /Image /Width {width} /Height {height} /ColorSpace /DeviceRGB /BitsPerComponent 8 \
             /Filter /DCTDecode"
        );
        format!("/XObject << /Logo {} 0 R >> ", file.stored(&entries, jpeg))
    }
}
