//! Maps of hotels, drawn from their coordinates: an SVG in the colours of the page, which needs no tiles and no script. Where the
//! operator has a server of map tiles, these are beneath it.
//!
//! A map is drawn in two sizes, one for wide and one for narrow screens, because its labels do not scale with it.

mod labels;
mod projection;
mod tiles;

use gazetteer::Cities;
use serde::Serialize;

use crate::kit::dependencies::MapTiles;
use crate::kit::{Locale, text};
use labels::{Area, Labels, text_width};
use projection::{Point, Projection};
use tiles::Tile;

/// A hotel on a map.
#[derive(Debug, Clone)]
pub(crate) struct MapHotel {
    /// Connects it with its card in a list.
    pub key: String,
    pub href: String,
    pub name: String,
    pub latitude: f64,
    pub longitude: f64,
    /// A price or a name. Hotels without a label are drawn as dots, and the map need not contain them.
    pub label: Option<String>,
}

/// The city of a map.
#[derive(Debug, Clone)]
pub(crate) struct MapCity {
    pub id: u64,
    pub name: String,
    pub latitude: f64,
    pub longitude: f64,
}

/// A map in all sizes.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Drawing<'a> {
    sheets: Vec<Sheet>,
    /// Without tiles, and without other hotels to compare with, a map is an empty box. Pages leave it out.
    is_empty: bool,
    /// The server of the tiles, which has to be named.
    tiles: Option<&'a MapTiles>,
}

/// A map in one size, with all positions in pixels.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Sheet {
    /// The class that shows it on suitable screens.
    class: &'static str,
    width: i32,
    height: i32,
    tiles: Vec<Tile>,
    /// The centre of the city.
    centre: Point,
    /// Circles of distance around the centre.
    rings: Vec<Ring>,
    /// Names of the city and of places near it.
    names: Vec<Name>,
    dots: Vec<Dot>,
    pins: Vec<Pin>,
}

#[derive(Debug, Clone, Serialize)]
struct Ring {
    radius: i32,
    label: Option<Name>,
}

#[derive(Debug, Clone, Serialize)]
struct Name {
    at: Point,
    text: String,
    /// Whether it is the city of the map.
    own: bool,
}

impl Name {
    /// A name beside its position. `None` if there is no place for it.
    fn near(labels: &mut Labels, at: Point, text: &str, own: bool) -> Option<Self> {
        let bounds = labels.place_near(at, text_width(text, NAME_SIZE), 16.0)?;
        Some(Self { at: bounds.middle(), text: text.to_owned(), own })
    }
}

/// A hotel without a label.
#[derive(Debug, Clone, Serialize)]
struct Dot {
    at: Point,
    key: String,
    href: String,
    name: String,
}

/// A hotel with a label.
#[derive(Debug, Clone, Serialize)]
struct Pin {
    at: Point,
    key: String,
    href: String,
    name: String,
    label: String,
    #[serde(rename = "box")]
    bounds: Area,
    /// The middle of the label.
    middle: Point,
}

/// The sizes of maps: class, width and height.
const SIZES: [(&str, i32, i32); 2] = [("wide", 880, 380), ("narrow", 360, 300)];

/// Circles of distance, in metres.
const RINGS: [u32; 7] = [250, 500, 1_000, 2_000, 5_000, 10_000, 20_000];

/// The smallest and the greatest radius of a circle that is drawn, in pixels.
const RING_PIXELS: std::ops::Range<f64> = 70.0..700.0;

/// The most names of other places.
const PLACES: usize = 8;

/// Font sizes in pixels: those of the style sheet.
const LABEL_SIZE: f64 = 13.0;
const NAME_SIZE: f64 = 12.0;

/// Draws a map of some hotels of a city, in all sizes.
pub(crate) fn draw<'a>(
    locale: Locale,
    city: &MapCity,
    hotels: &[MapHotel],
    tiles: Option<&'a MapTiles>,
) -> Drawing<'a> {
    let sheets = SIZES.iter().map(|(class, width, height)| {
        let (projection, sheet) = sheet(locale, city, hotels, class, *width, *height);
        let tiles = tiles.map(|tiles| tiles::covering(tiles, &projection)).unwrap_or_default();
        Sheet { tiles, ..sheet }
    });
    Drawing { sheets: sheets.collect(), is_empty: tiles.is_none() && hotels.len() < 2, tiles }
}

fn sheet(
    locale: Locale,
    city: &MapCity,
    hotels: &[MapHotel],
    class: &'static str,
    width: i32,
    height: i32,
) -> (Projection, Sheet) {
    let centre = (city.latitude, city.longitude);
    let labelled = hotels.iter().filter(|hotel| hotel.label.is_some());
    let shown = labelled.map(|hotel| (hotel.latitude, hotel.longitude)).chain([centre]);
    let projection = Projection::of(shown, width, height);
    let centre = projection.point(centre);
    let positions: Vec<Point> =
        hotels.iter().map(|hotel| projection.point((hotel.latitude, hotel.longitude))).collect();
    let mut labels = Labels::new(width, height);
    positions.iter().for_each(|at| labels.keep_visible(*at));
    // The first labels get the best places.
    let mut names: Vec<Name> = Name::near(&mut labels, centre, &city.name, true).into_iter().collect();
    let mut pins = Vec::new();
    let mut dots = Vec::new();
    for (hotel, at) in hotels.iter().zip(positions) {
        let label = hotel.label.as_ref().and_then(|label| {
            let bounds = labels.place_near(at, text_width(label, LABEL_SIZE) + 16.0, 24.0)?;
            Some((label.clone(), bounds))
        });
        let key = hotel.key.clone();
        let href = hotel.href.clone();
        let name = hotel.name.clone();
        match label {
            Some((label, bounds)) => {
                pins.push(Pin { at, key, href, name, label, bounds, middle: bounds.middle() });
            }
            None if projection.contains(at) => dots.push(Dot { at, key, href, name }),
            None => {}
        }
    }
    for (at, name) in places(locale, city, &projection) {
        names.extend(Name::near(&mut labels, at, &name, false));
    }
    let rings = RINGS.iter().filter(|metres| RING_PIXELS.contains(&projection.pixels(**metres)));
    let rings = rings.take(3).map(|metres| {
        let radius = projection.pixels(*metres) as i32;
        let text = kilometres(locale, *metres);
        let tops = [Point { x: centre.x, y: centre.y - radius }, Point { x: centre.x, y: centre.y + radius }];
        let label = tops.into_iter().find_map(|at| labels.place_at(at, text_width(&text, NAME_SIZE), 16.0));
        Ring { radius, label: label.map(|bounds| Name { at: bounds.middle(), text, own: false }) }
    });
    let rings = rings.collect();
    (projection, Sheet { class, width, height, tiles: Vec::new(), centre, rings, names, dots, pins })
}

/// The most populous other places on the map, with their positions.
fn places(locale: Locale, city: &MapCity, projection: &Projection) -> Vec<(Point, String)> {
    let around = Cities::new().within(city.latitude, city.longitude, projection.metres_max());
    let others = around.into_iter().filter(|place| u64::from(place.id) != city.id);
    let located = others.map(|place| (projection.point((place.latitude, place.longitude)), place));
    let visible = located.filter(|(at, _)| projection.contains(*at)).take(PLACES);
    let name = |id, name: &'static str| gazetteer::local_name(locale.language.code(), id).unwrap_or(name);
    visible.map(|(at, place)| (at, name(place.id.into(), place.name).to_owned())).collect()
}

fn kilometres(locale: Locale, metres: u32) -> String {
    if metres < 1_000 {
        text!(locale, "map-metres", distance = language::number(locale, metres.into(), 0))
    } else {
        text!(locale, "map-kilometres", distance = language::number(locale, (metres / 1_000).into(), 0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn munich() -> MapCity {
        MapCity { id: 2_867_714, name: "Munich".into(), latitude: 48.137, longitude: 11.575 }
    }

    fn hotels(count: u32, spread: f64) -> Vec<MapHotel> {
        let hotel = |number: u32| {
            let angle = f64::from(number) * 2.4;
            let far = f64::from(number).sqrt() * spread;
            MapHotel {
                key: format!("htl_{number}"),
                href: format!("/hotels/htl_{number}"),
                name: format!("Hotel {number}"),
                latitude: 48.137 + far * angle.sin(),
                longitude: 11.575 + far * angle.cos() * 1.5,
                label: Some(format!("€{}", 90 + number * 13)),
            }
        };
        (0..count).map(hotel).collect()
    }

    #[test]
    fn labels_never_cover_each_other_and_stay_on_the_map() {
        for (count, spread) in [(1, 0.01), (12, 0.01), (20, 0.000_1), (60, 0.004), (250, 0.02)] {
            for sheet in draw(Locale::DEFAULT, &munich(), &hotels(count, spread), None).sheets {
                assert_eq!(sheet.pins.len() + sheet.dots.len(), count as usize, "{}", sheet.class);
                for (index, pin) in sheet.pins.iter().enumerate() {
                    assert!(pin.bounds.is_within(sheet.width, sheet.height), "{pin:?}");
                    let covered = sheet.pins[..index].iter().find(|other| other.bounds.overlaps(&pin.bounds));
                    assert!(covered.is_none(), "{pin:?} covers {covered:?}");
                }
            }
        }
    }

    #[test]
    fn a_page_of_hotels_has_its_prices_and_the_centre() {
        for sheet in draw(Locale::DEFAULT, &munich(), &hotels(12, 0.01), None).sheets {
            assert_eq!(sheet.pins.len(), 12, "{}", sheet.class);
            assert!(!sheet.rings.is_empty(), "{}", sheet.class);
        }
    }

    #[test]
    fn dots_need_not_be_on_the_map() {
        let mut all = hotels(2, 0.005);
        let far = MapHotel { latitude: 49.5, label: None, ..all[0].clone() };
        let near = MapHotel { label: None, ..all[1].clone() };
        all.extend([far, near]);
        let sheet = &draw(Locale::DEFAULT, &munich(), &all, None).sheets[0];
        assert_eq!((sheet.pins.len(), sheet.dots.len()), (2, 1));
    }
}
