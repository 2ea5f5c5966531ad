//! Tiles of a map server, such as one of OpenStreetMap's data, beneath the drawn map.
//!
//! Tiles are in Web Mercator, the drawn map is not: each tile is fitted to the positions of its corners.

use std::f64::consts::{PI, TAU};

use serde::Serialize;

use super::projection::{Point, Projection};
use crate::kit::dependencies::MapTiles;

/// A tile on the map, with its position and size in pixels.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(super) struct Tile {
    src: String,
    at: Point,
    width: i32,
    height: i32,
}

/// The closest zoom that tile servers usually have.
const ZOOM_MAX: f64 = 19.0;

/// The metres of a pixel at the equator at zoom 0, with tiles of 256 pixels.
const METRES_PER_PIXEL: f64 = 156_543.03;

/// The tiles that cover the map.
pub(super) fn covering(tiles: &MapTiles, projection: &Projection) -> Vec<Tile> {
    let ((north, west), (south, east)) = projection.corners();
    // Rounded up: tiles are rather reduced than enlarged.
    let scale = METRES_PER_PIXEL * f64::midpoint(north, south).to_radians().cos() * projection.pixels(1);
    let zoom = scale.log2().ceil().clamp(0.0, ZOOM_MAX) as u32;
    let count = i64::from(2_u32.pow(zoom));
    let (left, top) = number(north, west, count);
    let (right, bottom) = number(south, east, count);
    let rows = top.max(0)..=bottom.min(count - 1);
    let places = rows.flat_map(|row| (left..=right).map(move |column| (column, row)));
    let tile = |(column, row): (i64, i64)| {
        let at = projection.point(corner(column, row, count));
        let end = projection.point(corner(column + 1, row + 1, count));
        // Beyond 180° east, the columns begin again.
        let numbers = [("{z}", i64::from(zoom)), ("{x}", column.rem_euclid(count)), ("{y}", row)];
        let src = numbers
            .iter()
            .fold(tiles.url.clone(), |url, (name, value)| url.replace(name, &value.to_string()));
        Tile { src, at, width: end.x - at.x, height: end.y - at.y }
    };
    places.map(tile).collect()
}

/// The column and row of the tile with a position, of `count` in each direction.
fn number(latitude: f64, longitude: f64, count: i64) -> (i64, i64) {
    let across = (longitude + 180.0) / 360.0;
    let down = 0.5 - latitude.to_radians().tan().asinh() / TAU;
    let of = |part: f64| (part * count as f64).floor() as i64;
    (of(across), of(down))
}

/// The north-western corner of a tile, in degrees.
fn corner(column: i64, row: i64, count: i64) -> (f64, f64) {
    let across = column as f64 / count as f64;
    let down = row as f64 / count as f64;
    ((PI * (1.0 - 2.0 * down)).sinh().atan().to_degrees(), across * 360.0 - 180.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tiles() -> MapTiles {
        let url = "https://tiles.example/{z}/{x}/{y}.png".to_owned();
        MapTiles { url, attribution: "© A map".to_owned(), attribution_url: None }
    }

    #[test]
    fn tiles_cover_the_map_without_gaps() {
        for middle in [(48.137, 11.575), (-33.87, 151.21), (64.15, -21.94), (0.3, 179.999)] {
            for (width, height) in [(880, 380), (360, 300)] {
                let found = covering(&tiles(), &Projection::of([middle].into_iter(), width, height));
                assert!(found.len() <= 60, "{} tiles at {middle:?}", found.len());
                let covers = |x, y| {
                    let inside = |tile: &&Tile| {
                        (tile.at.x..tile.at.x + tile.width).contains(&x)
                            && (tile.at.y..tile.at.y + tile.height).contains(&y)
                    };
                    found.iter().filter(inside).count()
                };
                for (x, y) in (0..width).step_by(7).flat_map(|x| (0..height).step_by(7).map(move |y| (x, y)))
                {
                    assert_eq!(covers(x, y), 1, "{middle:?} at {x}, {y}");
                }
                assert!(found.iter().all(|tile| (120..=257).contains(&tile.width)), "{found:?}");
            }
        }
    }

    #[test]
    fn a_tile_has_its_known_number() {
        // Marienplatz, by the numbers that OpenStreetMap documents.
        assert_eq!(number(48.137, 11.575, 1 << 15), (17_437, 11_371));
        let map = Projection::of([(48.137, 11.575)].into_iter(), 880, 380);
        let all = covering(&tiles(), &map);
        let middle = all.iter().find(|tile| {
            (tile.at.x..tile.at.x + tile.width).contains(&440)
                && (tile.at.y..tile.at.y + tile.height).contains(&190)
        });
        let src = &middle.unwrap().src;
        let count = 1 << src.split('/').nth(3).unwrap().parse::<u32>().unwrap();
        let (column, row) = number(48.137, 11.575, count);
        assert!(src.ends_with(&format!("/{column}/{row}.png")), "{src}");
    }
}
