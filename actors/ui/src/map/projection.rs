//! From degrees to pixels. Within a city, the earth is flat enough for one scale.

use serde::Serialize;

/// A position in pixels.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(super) struct Point {
    pub x: i32,
    pub y: i32,
}

const METRES_PER_DEGREE: f64 = 111_195.0;

/// The smallest width of a map, in metres: so that a single hotel is shown with its surroundings.
const WIDTH_METRES_MIN: f64 = 2_400.0;

/// The room for labels beside the outermost positions, in pixels.
const MARGIN: (f64, f64) = (52.0, 44.0);

pub(super) struct Projection {
    width: i32,
    height: i32,
    /// The position in the middle of the map, in degrees.
    middle: (f64, f64),
    pixels_per_metre: f64,
}

impl Projection {
    /// The largest scale at which all positions (degrees north and east) are on the map.
    pub fn of(positions: impl Iterator<Item = (f64, f64)>, width: i32, height: i32) -> Self {
        let mut south = f64::MAX;
        let mut west = f64::MAX;
        let mut north = f64::MIN;
        let mut east = f64::MIN;
        let mut first = None;
        for (latitude, longitude) in positions {
            let longitude = beside(*first.get_or_insert(longitude), longitude);
            (south, north) = (south.min(latitude), north.max(latitude));
            (west, east) = (west.min(longitude), east.max(longitude));
        }
        let middle = (f64::midpoint(south, north), f64::midpoint(west, east));
        let across = (east - west) * METRES_PER_DEGREE * middle.0.to_radians().cos();
        let along = (north - south) * METRES_PER_DEGREE;
        let inner = (f64::from(width) - 2.0 * MARGIN.0, f64::from(height) - 2.0 * MARGIN.1);
        let fitting = (inner.0 / across.max(1.0)).min(inner.1 / along.max(1.0));
        let pixels_per_metre = fitting.min(f64::from(width) / WIDTH_METRES_MIN);
        Self { width, height, middle, pixels_per_metre }
    }

    pub fn point(&self, (latitude, longitude): (f64, f64)) -> Point {
        let east = (beside(self.middle.1, longitude) - self.middle.1)
            * METRES_PER_DEGREE
            * self.middle.0.to_radians().cos();
        let north = (latitude - self.middle.0) * METRES_PER_DEGREE;
        Point {
            x: (f64::from(self.width) / 2.0 + east * self.pixels_per_metre).round() as i32,
            y: (f64::from(self.height) / 2.0 - north * self.pixels_per_metre).round() as i32,
        }
    }

    /// Whether a dot at this position is on the map as a whole.
    pub fn contains(&self, at: Point) -> bool {
        const DOT: i32 = 5;
        (DOT..=self.width - DOT).contains(&at.x) && (DOT..=self.height - DOT).contains(&at.y)
    }

    /// The north-western and the south-eastern corner of the map, in degrees.
    pub fn corners(&self) -> ((f64, f64), (f64, f64)) {
        let north = f64::from(self.height) / 2.0 / self.pixels_per_metre / METRES_PER_DEGREE;
        let east = f64::from(self.width) / 2.0 / self.pixels_per_metre / METRES_PER_DEGREE;
        let east = east / self.middle.0.to_radians().cos();
        let (latitude, longitude) = self.middle;
        ((latitude + north, longitude - east), (latitude - north, longitude + east))
    }

    /// The length of a distance.
    pub fn pixels(&self, metres: u32) -> f64 {
        f64::from(metres) * self.pixels_per_metre
    }

    /// No two positions on the map are farther apart.
    pub fn metres_max(&self) -> f64 {
        f64::from(self.width + self.height) / self.pixels_per_metre
    }
}

/// A longitude as the number that is nearest to another one: a map may span the date line.
fn beside(other: f64, longitude: f64) -> f64 {
    longitude - 360.0 * ((longitude - other) / 360.0).round()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_positions_are_on_the_map_with_north_above() {
        let positions = [(48.10, 11.50), (48.20, 11.60), (48.15, 11.70)];
        let map = Projection::of(positions.into_iter(), 880, 380);
        let points = positions.map(|position| map.point(position));
        assert!(points.iter().all(|at| map.contains(*at)), "{points:?}");
        assert!(points[0].y > points[1].y && points[0].x < points[1].x, "{points:?}");
        let near = Projection::of([(48.1, 11.5)].into_iter(), 880, 380);
        assert_eq!(near.point((48.1, 11.5)), Point { x: 440, y: 190 });
        assert!((near.pixels(1_200) - 440.0).abs() < 1.0);
    }
}
