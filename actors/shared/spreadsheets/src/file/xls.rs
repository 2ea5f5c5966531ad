//! Workbooks of Excel 97 to 2003, which Booking.com exports.
//!
//! calamine reads such a file at once. It copies a shared text into each of its cells, and spells out each formula, so one megabyte
//! could take gigabytes. It therefore gets a copy without formulas, in which no shared text is used twice.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Read, Write};

use calamine::{Reader, SheetVisible, Xls, XlsError, XlsOptions};
use cfb::CompoundFile;
use group::work::Deadline;

use super::grid::{Budget, CELL_BYTES, Fault, Grid, HIDDEN};
use crate::worksheets::WORKSHEETS_MAX;

// The types of records, as [MS-XLS] names them.
pub(super) const BOF: u16 = 0x0809;
pub(super) const BOUND_SHEET: u16 = 0x0085;
pub(super) const LABEL_SST: u16 = 0x00fd;
const FORMULA: u16 = 0x0006;
const LBL: u16 = 0x0018;
pub(super) const FORMAT: u16 = 0x041e;
pub(super) const XF: u16 = 0x00e0;
pub(super) const NUMBER: u16 = 0x0203;
const RK: u16 = 0x027e;
const MUL_RK: u16 = 0x00bd;
/// No record has this type.
const IGNORED: [u8; 2] = [0xff; 2];

/// The index of a worksheet, a row and a column.
type Place = (usize, (u32, u32));

/// The formats of numbers, which calamine does not tell.
#[derive(Default)]
struct Formats {
    codes: BTreeMap<u32, String>,
    /// The key of each style's code.
    styles: Vec<u32>,
    /// The style of each number.
    cells: BTreeMap<Place, u32>,
}

impl Formats {
    fn at(&self, place: Place) -> Option<&str> {
        match self.styles.get(*self.cells.get(&place)? as usize)? {
            9 | 10 => Some("0%"),
            key => self.codes.get(key).map(String::as_str),
        }
    }
}

/// The name and the CSV of each worksheet.
pub(super) fn read(
    file: &[u8],
    budget: &mut Budget,
    deadline: &Deadline,
) -> Result<Vec<(String, String)>, Fault> {
    let mut compound = CompoundFile::open(deadline.reader(file, Budget::of(file).0))?;
    let mut records = Vec::new();
    let stream = compound.open_stream("Workbook").or_else(|_| compound.open_stream("Book"))?;
    stream.take(file.len() as u64).read_to_end(&mut records)?;
    let mut formats = Formats::default();
    let repeats = simplify(&mut records, &mut formats).ok_or(Fault::Unreadable)?;
    let mut options = XlsOptions::default();
    options.max_cells = budget.0 / CELL_BYTES;
    let mut workbook = match Xls::new_with_options(Cursor::new(packed(&records)?), options) {
        Err(XlsError::CellLimitExceeded { .. }) => return Err(Fault::TooLarge),
        workbook => workbook?,
    };
    let sheets = workbook.sheets_metadata().to_vec();
    let mut ranges = Vec::new();
    if BTreeSet::from_iter(sheets.iter().map(|sheet| &sheet.name)).len() < sheets.len() {
        return Err(Fault::Unreadable);
    }
    for sheet in &sheets {
        ranges.push(workbook.worksheet_range(&sheet.name)?);
    }
    let mut read = Vec::new();
    for (index, sheet) in sheets.into_iter().enumerate() {
        if sheet.visible != SheetVisible::Visible {
            read.push((sheet.name, HIDDEN.to_owned()));
            continue;
        }
        let merged = workbook.merge_cells_by_sheet_name(&sheet.name)?;
        let mut grid = Grid::default();
        let (top, left) = ranges[index].start().unwrap_or_default();
        for (row, column, value) in ranges[index].used_cells() {
            let position = (top + row as u32, left + column as u32);
            grid.set(position, value, formats.at((index, position)).unwrap_or_default(), budget)?;
        }
        for ((_, position), first) in repeats.iter().filter(|((sheet, _), _)| *sheet == index) {
            let value = ranges.get(first.0).and_then(|range| range.get_value(first.1));
            grid.set(*position, value.ok_or(Fault::Unreadable)?, "", budget)?;
        }
        read.push((sheet.name, grid.into_csv(&merged, budget)?));
    }
    Ok(read)
}

/// Removes formulas, but not their results, and the cells that repeat a shared text. Returns these, each with the first cell of its text.
fn simplify(records: &mut [u8], formats: &mut Formats) -> Option<Vec<(Place, Place)>> {
    let number = |bytes: &[u8]| bytes.iter().rev().fold(0, |number, byte| number << 8 | u32::from(*byte));
    let mut starts = Vec::new();
    let mut begun = 0;
    let mut sheet = None;
    let mut firsts = BTreeMap::new();
    let mut repeats = Vec::new();
    let mut at = 0;
    while let Some(length) = records.get(at + 2..at + 4).map(number)
        && let Some(record) = records.get_mut(at..at + 4 + length as usize)
    {
        let (head, data) = record.split_at_mut(4);
        match number(&head[..2]) as u16 {
            BOUND_SHEET if starts.len() == WORKSHEETS_MAX => return None,
            BOUND_SHEET => starts.push(number(data.get(..4)?) as usize),
            BOF if starts.contains(&at) => {
                (begun, sheet) = (begun + 1, starts.iter().position(|start| *start == at));
            }
            XF => formats.styles.push(number(data.get(2..4)?)),
            FORMAT if data.len() > 5 => {
                let letters = data[5..].chunks(1 + usize::from(data[4] & 1)).map(number);
                formats.codes.insert(number(&data[..2]), letters.filter_map(char::from_u32).collect());
            }
            kind @ (NUMBER | RK | MUL_RK | FORMULA) => {
                let (row, left) = (number(data.get(..2)?), number(data.get(2..4)?));
                let cells =
                    data[4..].as_chunks::<6>().0.iter().take(if kind == MUL_RK { usize::MAX } else { 1 });
                for (column, cell) in (left..).zip(cells) {
                    // A chart repeats its numbers after the cells, from the first row on.
                    formats.cells.entry((sheet?, (row, column))).or_insert(number(&cell[..2]));
                }
                if kind == FORMULA {
                    data.get_mut(20..)?.fill(0);
                }
            }
            LBL => head[..2].copy_from_slice(&IGNORED),
            LABEL_SST => {
                let text = number(data.get(6..10)?);
                let place = (sheet?, (number(&data[..2]), number(&data[2..4])));
                if let Some(first) = firsts.get(&text) {
                    repeats.push((place, *first));
                    head[..2].copy_from_slice(&IGNORED);
                } else {
                    firsts.insert(text, place);
                }
            }
            _ => {}
        }
        at += record.len();
    }
    // A worksheet that begins inside a record has not been simplified.
    (begun == starts.len()).then_some(repeats)
}

/// A file with these records.
pub(super) fn packed(records: &[u8]) -> std::io::Result<Vec<u8>> {
    let mut compound = CompoundFile::create(Cursor::new(Vec::new()))?;
    let mut stream = compound.create_stream("Workbook")?;
    stream.write_all(records)?;
    stream.flush()?;
    drop(stream);
    Ok(compound.into_inner().into_inner())
}
