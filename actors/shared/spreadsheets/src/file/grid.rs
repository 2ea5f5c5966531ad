//! The cells of a worksheet, within a budget of memory.

use std::collections::BTreeMap;

use calamine::Data;

use crate::sheet::HEADINGS_MAX;
use crate::words::one_line;

pub(super) const WORKSHEETS_MAX: usize = 64;
/// The memory of a cell without its text.
pub(super) const CELL_BYTES: usize = 48;
/// Real workbooks grow about tenfold when they are unpacked.
const GROWTH_MAX: usize = 32;
const BUDGET_BYTES_MIN: usize = 16 << 20;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    Unreadable,
    TooLarge,
}

impl<E: std::error::Error> From<E> for Fault {
    fn from(_: E) -> Self {
        Self::Unreadable
    }
}

/// The bytes that may still be made from a file.
pub(super) struct Budget(pub usize);

impl Budget {
    pub fn of(file: &[u8]) -> Self {
        Self(file.len().saturating_mul(GROWTH_MAX).max(BUDGET_BYTES_MIN))
    }

    pub fn spend(&mut self, bytes: usize) -> Result<(), Fault> {
        self.0 = self.0.checked_sub(bytes).ok_or(Fault::TooLarge)?;
        Ok(())
    }
}

/// The cells that are not empty, by row and column.
#[derive(Default)]
pub(super) struct Grid(BTreeMap<(u32, u32), String>);

impl Grid {
    pub fn set(&mut self, position: (u32, u32), value: &Data, budget: &mut Budget) -> Result<(), Fault> {
        let text = match value {
            Data::Empty => return Ok(()),
            // A smaller number is a time of day.
            Data::DateTime(at) if (1.0..200_000.0).contains(&at.as_f64()) => {
                let (year, month, day, ..) = at.to_ymd_hms_milli();
                format!("{year:04}-{month:02}-{day:02}")
            }
            // Three decimals would look like thousands.
            Data::Float(number)
                if number.to_string().split('.').nth(1).is_some_and(|rest| rest.len() > 2) =>
            {
                format!("{number:.4}")
            }
            other => other.to_string(),
        };
        budget.spend(CELL_BYTES + text.len())?;
        if !text.trim().is_empty() {
            self.0.insert(position, one_line(&text));
        }
        Ok(())
    }

    /// Each row is on the line of its number.
    pub fn into_csv(self, budget: &mut Budget) -> Result<String, Fault> {
        let width = self.0.keys().map(|(_, column)| *column as usize + 1).max().unwrap_or(0);
        if width > HEADINGS_MAX {
            return Err(Fault::TooLarge);
        }
        let mut text = String::new();
        let mut lines = 0;
        let mut cells = self.0.into_iter().peekable();
        while let Some(&((row, _), _)) = cells.peek() {
            let mut values = vec![String::new(); width];
            let empty_lines = row as usize - lines;
            budget.spend(empty_lines + size_of_val(&values[..]))?;
            while let Some(((_, column), value)) = cells.next_if(|((other, _), _)| *other == row) {
                values[column as usize] = value;
            }
            text += &"\n".repeat(empty_lines);
            text += &crate::sheet::write([values].into_iter());
            lines = row as usize + 1;
        }
        Ok(text)
    }
}
