//! The name, logo and colour in the frame of the pages. On a server with one hotel, all pages have its brand. On others, the pages
//! about a hotel have it if the hotel has set a logo or a colour.

use std::sync::{Mutex, MutexGuard, PoisonError};

use contracts::search::{HotelDetails, Photo};
use domain::{Colour, Hotel, HotelId};
use protocol::Timestamp;
use serde::Serialize;

/// How long the brand of the server is cached, in milliseconds.
const CACHE_MILLIS: u64 = 2_000;

/// The backgrounds of `1-tokens.css` that have the least contrast with text: `--sunk`, light and dark.
const BACKGROUNDS: [Colour; 2] = [Colour([0xf1, 0xea, 0xdd]), Colour([0x20, 0x28, 0x2f])];

/// The brand of a page.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Brand {
    #[serde(skip)]
    pub hotel: HotelId,
    name: String,
    /// The target of the name in the header.
    href: String,
    logo: Option<Logo>,
    /// The path of the style sheet with its colour.
    css: Option<String>,
    #[serde(skip)]
    pub colour: Option<Colour>,
}

#[derive(Debug, Clone, Serialize)]
struct Logo {
    src: String,
    width: u16,
    height: u16,
}

impl Brand {
    pub fn new(hotel: &Hotel, logo: Option<&Photo>, href: String) -> Self {
        Self {
            hotel: hotel.id,
            name: hotel.name.clone(),
            href,
            logo: logo.map(|logo| Logo {
                src: logo.path(logo.width()),
                width: logo.width(),
                height: logo.height,
            }),
            css: hotel.colour.map(|colour| format!("/colours/{}.css", &colour.to_string()[1..])),
            colour: hotel.colour,
        }
    }
}

/// The brand of the server's only hotel, and when it was requested.
#[derive(Debug, Default)]
pub(crate) struct SiteBrand(Mutex<(Option<Brand>, Option<Timestamp>)>);

impl SiteBrand {
    pub fn get(&self) -> Option<Brand> {
        self.lock().0.clone()
    }

    /// Takes the answer to [`contracts::search::ListFewHotels`].
    pub fn set(&self, hotels: &[HotelDetails]) {
        self.lock().0 = match hotels {
            [only] => Some(Brand::new(&only.profile, only.logo.as_ref(), "/".to_owned())),
            _ => None,
        };
    }

    /// Whether this request has to renew the brand. Concurrent requests use the cached one.
    pub fn begin_renewal(&self, now: Timestamp) -> bool {
        let requested = &mut self.lock().1;
        let is_due = requested.is_none_or(|at| at.millis().abs_diff(now.millis()) >= CACHE_MILLIS);
        if is_due {
            *requested = Some(now);
        }
        is_due
    }

    fn lock(&self) -> MutexGuard<'_, (Option<Brand>, Option<Timestamp>)> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The style sheet of a colour. Any colour is accepted: its shades have enough contrast in both colour schemes.
pub(crate) fn style_sheet(colour: Colour) -> String {
    let [light, dark] = BACKGROUNDS;
    let scheme = |background: Colour, limit: Colour| {
        let wash = background.mix(colour, 10);
        let accent = colour.readable_on(wash).readable_on(background);
        let strong = accent.mix(limit, 20);
        format!(
            ":root {{ --accent: {accent}; --accent-strong: {strong}; --accent-wash: {wash}; --on-accent: {background}; }}"
        )
    };
    let light = scheme(light, Colour::BLACK);
    let dark = scheme(dark, Colour::WHITE);
    format!("@media screen {{ {light} }}\n@media screen and (prefers-color-scheme: dark) {{ {dark} }}\n")
}
