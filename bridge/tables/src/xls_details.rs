// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Reads the details of an .xls workbook from its BIFF records.
use crate::loaded_limits::{number_at, records};
use crate::number_format::NumberFormat;
use crate::sheet_details::{BookDetails, SheetDetails};
use encoding_rs::{Encoding, UTF_16LE, WINDOWS_1252, mem::decode_latin1};
use std::collections::HashMap;

/// Decodes the code of a Format record ([MS-XLS] 2.4.126). Before BIFF8, it is in the workbook's code page.
fn format_code(data: &[u8], is_biff8: bool, code_page: &'static Encoding) -> String {
    let text = |start: usize, size: usize| data.iter().skip(start).take(size).copied().collect::<Vec<u8>>();
    if !is_biff8 {
        code_page.decode_without_bom_handling(&text(3, number_at(data, 2, 1))).0.into_owned()
    } else if number_at(data, 4, 1) & 1 == 0 {
        decode_latin1(&text(5, number_at(data, 2, 2))).into_owned()
    } else {
        UTF_16LE.decode_without_bom_handling(&text(5, 2 * number_at(data, 2, 2))).0.into_owned()
    }
}

/// `styles` has the index of each XF record's format, unless that is plain.
fn read_sheet(sheet: &[u8], styles: &[Option<usize>], is_from_xlwt: bool) -> SheetDetails {
    let mut details = SheetDetails::default();
    let mut depth = 0;
    for (kind, data) in records(sheet) {
        match kind {
            0x0809 => depth += 1,
            0x000A if depth <= 1 => break,
            0x000A => depth -= 1,
            _ => {}
        }
        let number_count = match kind {
            _ if depth > 1 => 0,                        // an embedded chart
            0x0006 | 0x0203 | 0x027E => 1,              // Formula, Number and RK
            0x00BD => data.len().saturating_sub(6) / 6, // MulRk
            _ => 0,
        };
        for index in 0..number_count {
            let position = (number_at(data, 0, 2) as u32, (number_at(data, 2, 2) + index) as u32);
            if let Some(&Some(format)) = styles.get(number_at(data, 4 + 6 * index, 2)) {
                details.formats.insert_cell(position, format);
            }
            if kind == 0x0006 && is_from_xlwt && data.get(6..14) == Some(&[3, 0, 0, 0, 0, 0, 0xFF, 0xFF]) {
                details.uncomputed.insert_cell(position, ());
            }
        }
    }
    details
}

/// `stream` must have passed `check_xls`, which bounds the number of cells.
pub fn read_xls_details(stream: &[u8]) -> BookDetails {
    let (mut is_biff8, mut code_page, mut is_from_xlwt) = (true, WINDOWS_1252, false);
    let (mut codes, mut format_ids, mut offsets) = (HashMap::new(), Vec::new(), Vec::new());
    for (kind, data) in records(stream).take_while(|(kind, _)| *kind != 0x000A) {
        match kind {
            0x0809 => is_biff8 = number_at(data, 0, 2) != 0x0500,
            0x0042 => code_page = codepage::to_encoding(number_at(data, 0, 2) as u16).unwrap_or(code_page),
            // xlwt stores the empty string for every formula. It also omits the length before the author's name, which
            // is "None" by default.
            0x005C => is_from_xlwt = data.starts_with(b"None "),
            0x041E => _ = codes.insert(number_at(data, 0, 2), format_code(data, is_biff8, code_page)),
            0x00E0 => format_ids.push(number_at(data, 2, 2)),
            0x0085 => offsets.push(number_at(data, 0, 4)),
            _ => {}
        }
    }
    let parsed = codes.iter().map(|(id, code)| (*id, NumberFormat::parse(code)));
    let (ids, formats): (Vec<_>, Vec<_>) = parsed.filter(|(_, format)| !format.is_plain()).unzip();
    let indexes: HashMap<usize, usize> = ids.into_iter().zip(0..).collect();
    let styles: Vec<_> = format_ids.iter().map(|id| indexes.get(id).copied()).collect();
    let sheets = offsets.iter().map(|&at| read_sheet(stream.get(at..).unwrap_or_default(), &styles, is_from_xlwt));
    BookDetails { formats: formats.into(), sheets: sheets.collect() }
}
