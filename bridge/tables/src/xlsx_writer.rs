// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Streams a workbook into its file. No cell is ever a formula.
use crate::abi::{Result, Text, free, guard, slice};
use rust_xlsxwriter::{ExcelDateTime, Format, IgnoreError, Workbook, Worksheet};
use std::{borrow::Cow, ffi::c_int, fs::File, io::BufWriter};

/// In UTF-16 code units.
const CELL_LENGTH_MAX: usize = 32_767;
const TEXT_FORMAT: &str = "@";
const NUMBER: u8 = 1;
const TIME: u8 = 2;

#[repr(C)]
struct Value {
    text: Text,
    kind: u8,
}

fn fit_text(bytes: &[u8]) -> Cow<'_, str> {
    let text = String::from_utf8_lossy(bytes);
    if text.len() <= CELL_LENGTH_MAX || text.encode_utf16().count() <= CELL_LENGTH_MAX {
        return text;
    }
    let start: Vec<u16> = text.encode_utf16().take(CELL_LENGTH_MAX - 1).collect();
    char::decode_utf16(start).flatten().chain(['…']).collect()
}

fn write_cell(sheet: &mut Worksheet, row: u32, column: u16, text: &str, kind: u8) -> Result<()> {
    let local_time = text.get(..19).unwrap_or(text);
    if kind == NUMBER {
        let decimals = text.split_once('.').map_or(0, |(_, digits)| digits.len());
        let format = Format::new().set_num_format(format!("{:.decimals$}", 0.0));
        sheet.write_number_with_format(row, column, text.parse::<f64>()?, &format)?;
    } else if kind == TIME
        && let Ok(time) = ExcelDateTime::parse_from_str(local_time)
    {
        let format = Format::new().set_num_format(if text.len() == 10 { "yyyy-mm-dd" } else { "yyyy-mm-dd hh:mm:ss" });
        sheet.write_datetime_with_format(row, column, time, &format)?;
    } else {
        sheet.write_string(row, column, text)?;
    }
    Ok(())
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_xlsx_create(path: Text, handle: *mut Box<Workbook>) -> c_int {
    guard(|| {
        let mut workbook = Box::new(Workbook::new());
        workbook.set_zip_compression_level(2).save_to_writer_start(BufWriter::new(File::create(path.path())?))?;
        handle.write(workbook);
        Ok(())
    })
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_xlsx_add_sheet(
    workbook: &mut Workbook,
    name: Text,
    headers: *const Text,
    widths: *const u8,
    count: u16,
) -> c_int {
    guard(|| {
        let sheet = workbook.add_worksheet_with_streaming()?.set_name(name.str()?)?.set_freeze_panes(1, 0)?;
        sheet.ignore_error_range(0, 0, 1_048_575, count.saturating_sub(1), IgnoreError::NumberStoredAsText)?;
        // The text format keeps a cell from becoming a formula when the user edits it.
        let format = Format::new().set_num_format(TEXT_FORMAT);
        for (column, width) in (0..).zip(slice(widths, count.into())) {
            sheet.set_column_width(column, *width)?.set_column_format(column, &format)?;
        }
        let format = format.set_bold();
        for (column, header) in (0..).zip(slice(headers, count.into())) {
            sheet.write_string_with_format(0, column, fit_text(header.bytes()), &format)?;
        }
        Ok(())
    })
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_xlsx_write_row(
    workbook: &mut Workbook,
    row: u32,
    values: *const Value,
    count: u16,
) -> c_int {
    guard(|| {
        let sheet = workbook.worksheets_mut().last_mut().expect("a sheet was added");
        for (column, value) in (0..).zip(slice(values, count.into())) {
            write_cell(sheet, row, column, &fit_text(value.text.bytes()), value.kind)?;
        }
        Ok(())
    })
}

#[unsafe(no_mangle)]
extern "C" fn tables_xlsx_finish(workbook: &mut Workbook) -> c_int {
    guard(|| Ok(workbook.save_to_writer_finish()?))
}

#[unsafe(no_mangle)]
extern "C" fn tables_xlsx_free(workbook: Option<Box<Workbook>>) {
    free(workbook);
}
