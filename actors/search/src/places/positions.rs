//! Hotels by position.

use std::collections::BTreeMap;

use domain::HotelId;
use gazetteer::metres_between;

use super::AREA_HOTELS_MAX;

/// The shortest length of a degree of latitude, so that a range in degrees is never too small.
const METRES_PER_DEGREE_MIN: f64 = 110_570.0;

/// By latitude in millionths of a degree, and number.
#[derive(Debug, Default)]
pub(crate) struct Positions(BTreeMap<(i32, u32), ((f64, f64), HotelId)>);

impl Positions {
    pub(super) fn insert(&mut self, position: (f64, f64), id: HotelId, number: u32) {
        self.0.insert((millionths(position.0), number), (position, id));
    }

    pub(super) fn remove(&mut self, position: (f64, f64), number: u32) {
        self.0.remove(&(millionths(position.0), number));
    }

    pub(super) fn contains(&self, position: (f64, f64), number: u32) -> bool {
        self.0.contains_key(&(millionths(position.0), number))
    }

    /// The numbers of the nearest hotels within a distance of a point, the nearest first, and how many are within it.
    pub fn within(&self, centre: (f64, f64), metres_max: f64) -> (Vec<u32>, usize) {
        let north = metres_max / METRES_PER_DEGREE_MIN;
        // Near a pole, this admits every longitude.
        let east = north / (centre.0.abs() + north).min(90.0).to_radians().cos();
        let band = self
            .0
            .range((millionths(centre.0 - north) - 1, 0)..=(millionths(centre.0 + north) + 1, u32::MAX));
        let near = band.filter_map(|((_, number), (position, id))| {
            let apart = (position.1 - centre.1).abs();
            // The shorter way may cross the date line.
            let metres = (apart.min(360.0 - apart) <= east).then(|| metres_between(centre, *position))?;
            (metres <= metres_max).then_some((metres.round() as u32, *id, *number))
        });
        let mut near: Vec<_> = near.collect();
        let count = near.len();
        if count > AREA_HOTELS_MAX {
            near.select_nth_unstable(AREA_HOTELS_MAX);
            near.truncate(AREA_HOTELS_MAX);
        }
        near.sort_unstable();
        (near.into_iter().map(|(_, _, number)| number).collect(), count)
    }
}

fn millionths(degrees: f64) -> i32 {
    (degrees * 1e6) as i32
}
