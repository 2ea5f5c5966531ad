//! The figures that have been posted for a record. Its next write posts the difference to them, whichever release has derived them.

use std::collections::BTreeMap;

use contracts::reservations::Measure;
use domain::Date;
use serde::{Deserialize, Serialize};

use super::Dated;

/// [`Dated`] figures in a small form. The nights of a stay have the same measures, so each measure is stored once.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PostedFigures {
    measures: Vec<Measure>,
    /// For each date: the positions of its measures, with their sums.
    sums: Vec<(Date, Vec<(u32, i64)>)>,
}

impl PostedFigures {
    /// Equal figures give equal values.
    pub fn new(dated: &Dated) -> Self {
        let mut posted = Self::default();
        let mut positions: BTreeMap<&Measure, u32> = BTreeMap::new();
        for (date, figures) in dated.iter().filter(|(_, figures)| !figures.is_empty()) {
            let mut sums = Vec::with_capacity(figures.0.len());
            for (measure, amount) in &figures.0 {
                let position = positions.entry(measure).or_insert_with(|| {
                    posted.measures.push(measure.clone());
                    posted.measures.len() as u32 - 1
                });
                sums.push((*position, *amount));
            }
            posted.sums.push((*date, sums));
        }
        posted
    }

    pub fn dated(&self) -> Dated {
        let mut dated = Dated::new();
        self.add_to(&mut dated, 1);
        dated
    }

    /// Adds its figures, times `sign`.
    pub fn add_to(&self, dated: &mut Dated, sign: i64) {
        for (date, sums) in &self.sums {
            let figures = dated.entry(*date).or_default();
            for &(position, amount) in sums {
                figures.add(self.measures[position as usize].clone(), amount.wrapping_mul(sign));
            }
        }
    }
}
