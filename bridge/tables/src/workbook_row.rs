// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Converts the cells of one row to the text forms of `tabular::CellType`.
use crate::abi::{Result, Status, fail};
use crate::number_format::NumberFormat;
use calamine::{DataRef, ExcelDateTime, ExcelDateTimeType};
use std::fmt::Write;

const COLUMN_COUNT_MAX: usize = 16_384;
const DAY_MS: u64 = 86_400_000;
const SERIAL_OF_1904: u64 = 1462;
const SERIAL_OF_10000: u64 = 2_958_466;

#[repr(u8)]
#[derive(Clone, Copy, Default)]
enum Kind {
    #[default]
    Empty,
    Text,
    Number,
    DateTime,
    Boolean,
    Error,
}

#[repr(C)]
#[derive(Clone, Copy, Default)]
pub struct Cell {
    start: usize,
    size: usize,
    unit_size: usize,
    kind: Kind,
    is_merged: bool,
}

#[derive(Default)]
pub struct Row {
    pub number: u64,
    pub text: String,
    pub cells: Vec<Cell>,
    pub size_max: usize,
    pub is_1904: bool,
}

/// Durations of a day or more, and values that are not valid dates, stay numbers.
fn write_date_time(out: &mut String, value: &ExcelDateTime, is_1904: bool) -> Result<Kind> {
    let serial = value.as_f64();
    // Round before splitting, so that a time just before midnight carries into the date.
    let total_ms = (serial * DAY_MS as f64).round() as u64;
    let has_date = total_ms >= DAY_MS;
    let days = total_ms / DAY_MS + if is_1904 { SERIAL_OF_1904 } else { 0 };
    if serial < 0.0 || serial.is_nan() || days >= SERIAL_OF_10000 || (value.is_duration() && has_date) {
        return write_number(out, serial);
    }
    let ms = total_ms % DAY_MS;
    if has_date {
        let (year, month, day, ..) =
            ExcelDateTime::new(days as f64, ExcelDateTimeType::DateTime, false).to_ymd_hms_milli();
        write!(out, "{year:04}-{month:02}-{day:02}")?;
        if ms == 0 {
            return Ok(Kind::DateTime);
        }
        out.push('T');
    }
    write!(out, "{:02}:{:02}:{:02}", ms / 3_600_000, ms / 60_000 % 60, ms / 1000 % 60)?;
    if !ms.is_multiple_of(1000) {
        write!(out, ".{:03}", ms % 1000)?;
    }
    Ok(Kind::DateTime)
}

fn write_number(out: &mut String, value: f64) -> Result<Kind> {
    write!(out, "{value}")?;
    Ok(if value.is_finite() { Kind::Number } else { Kind::Error })
}

fn write_value(out: &mut String, value: &DataRef, is_1904: bool) -> Result<Kind> {
    let (kind, text): (Kind, &str) = match value {
        DataRef::Float(number) => return write_number(out, *number),
        DataRef::DateTime(time) => return write_date_time(out, time, is_1904),
        DataRef::Int(number) => (Kind::Number, &number.to_string()),
        DataRef::SharedString(text) => (Kind::Text, text),
        DataRef::String(text) => (Kind::Text, text),
        // OpenDocument writes a time of day as PT09H30M15S.
        DataRef::DurationIso(text) => (Kind::Text, &text.trim_matches(['P', 'T', 'S']).replace(['H', 'M'], ":")),
        DataRef::DateTimeIso(text) => (Kind::DateTime, text.trim_end_matches('Z')),
        DataRef::Bool(value) => (Kind::Boolean, if *value { "true" } else { "false" }),
        DataRef::Error(error) => (Kind::Error, &error.to_string()),
        DataRef::Empty => (Kind::Empty, ""),
    };
    out.push_str(text);
    Ok(kind)
}

impl Row {
    /// Stores the value, unless it is empty.
    pub fn set(&mut self, column: u32, value: &DataRef, format: Option<&NumberFormat>, is_merged: bool) -> Result<()> {
        let column = column as usize;
        let start = self.text.len();
        let kind = write_value(&mut self.text, value, self.is_1904)?;
        let size = self.text.len() - start;
        if size == 0 {
            return Ok(());
        }
        let unit = match (format, value) {
            (Some(format), DataRef::Float(number)) => format.unit_of(*number),
            (Some(format), DataRef::Int(number)) => format.unit_of(*number as f64),
            _ => "",
        };
        self.text.push_str(unit);
        if self.text.len() > self.size_max {
            return fail(Status::TooLarge, format!("row {} is longer than {} bytes", self.number, self.size_max));
        }
        if column >= COLUMN_COUNT_MAX {
            return fail(Status::TooLarge, format!("row {} has more than {COLUMN_COUNT_MAX} columns", self.number));
        }
        if column >= self.cells.len() {
            self.cells.resize(column + 1, Cell::default());
        }
        self.cells[column] = Cell { start, size, unit_size: unit.len(), kind, is_merged };
        Ok(())
    }
}
