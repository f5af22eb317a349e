// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! What calamine's cells lack: merged ranges, formulas without a stored result, and number formats.
use crate::number_format::NumberFormat;
use calamine::Dimensions;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A row and a column, from 0.
pub type Position = (u32, u32);

/// Maps cells to values. Equal values below each other share an entry, so a uniform column needs constant memory.
#[derive(Default)]
pub struct CellMap<T> {
    /// Maps a column and a first row to the last row and the value.
    runs: BTreeMap<(u32, u32), (u32, T)>,
}

impl<T: Copy + PartialEq> CellMap<T> {
    pub fn insert(&mut self, cells: Dimensions, value: T) {
        for column in cells.start.1..=cells.end.1 {
            match self.runs.range_mut((column, 0)..(column, cells.start.0)).next_back() {
                Some((_, run)) if *run == (cells.start.0 - 1, value) => run.0 = cells.end.0,
                _ => _ = self.runs.insert((column, cells.start.0), (cells.end.0, value)),
            }
        }
    }

    pub fn insert_cell(&mut self, position: Position, value: T) {
        self.insert(Dimensions { start: position, end: position }, value);
    }

    pub fn get(&self, (row, column): Position) -> Option<T> {
        if self.runs.is_empty() {
            return None;
        }
        let (_, &(last_row, value)) = self.runs.range((column, 0)..=(column, row)).next_back()?;
        (row <= last_row).then_some(value)
    }

    /// Returns the first and the last cell of each run.
    pub fn corners(&self) -> impl Iterator<Item = Position> + '_ {
        self.runs.iter().flat_map(|(&(column, first_row), &(last_row, _))| [(first_row, column), (last_row, column)])
    }
}

#[derive(Default)]
pub struct SheetDetails {
    /// Maps the top left cell of each range that spans several rows to its last row.
    pub merged: BTreeMap<Position, u32>,
    pub uncomputed: CellMap<()>,
    /// Indexes into the workbook's formats. It is empty for .xlsx, whose cells have the index.
    pub formats: CellMap<usize>,
}

impl SheetDetails {
    pub fn add_merged_ranges(&mut self, ranges: &[Dimensions]) {
        let tall = ranges.iter().filter(|range| range.end.0 > range.start.0);
        self.merged.extend(tall.map(|range| (range.start, range.end.0)));
    }
}

/// The details of an .xls or .ods workbook, which is loaded whole.
#[derive(Default)]
pub struct BookDetails {
    pub formats: Rc<[NumberFormat]>,
    /// In the order of calamine's list of sheets.
    pub sheets: Vec<SheetDetails>,
}
