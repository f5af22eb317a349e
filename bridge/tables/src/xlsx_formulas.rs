// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Finds the formulas of an .xlsx sheet that have no stored result. calamine returns either a cell's formula or its style,
//! so this takes a pass of its own. `FormulaHints` spares that pass for a workbook that a spreadsheet has saved.
use crate::abi::Result;
use crate::sheet_details::CellMap;
use calamine::{DataRef, XlsxCellReader};
use memchr::{memchr_iter, memmem};
use std::io::{Read, Seek};

/// XlsxWriter stores 0 for a formula unless the program supplies the result. It writes the calculation engine of Excel
/// 2007 with a request to recalculate. Excel and LibreOffice replace this tag when they save.
const XLSXWRITER_SETTINGS: &[u8] = br#"<calcPr calcId="124519" fullCalcOnLoad="1""#;

/// What a search of the raw XML shows. It may suspect a formula wrongly, which only costs time.
#[derive(Clone, Copy, Default)]
pub struct FormulaHints {
    may_lack_result: bool,
    may_be_zero: bool,
    is_zero_a_placeholder: bool,
}

/// Takes what follows a `<`, and returns what follows the name if the tag has this name after any prefix.
fn strip_name(tag: &[u8], name: u8) -> Option<&[u8]> {
    let (whole_name, rest) = tag.split_at(tag.iter().position(|byte| b"/> \t\r\n".contains(byte))?);
    matches!(whole_name, [last] | [.., b':', last] if *last == name).then_some(rest)
}

impl FormulaHints {
    /// `chunk` must consist of whole tags. A cell that it cuts is suspected.
    pub fn add_chunk(&mut self, chunk: &[u8]) {
        self.is_zero_a_placeholder |= memmem::find(chunk, XLSXWRITER_SETTINGS).is_some();
        for at in memchr_iter(b'f', chunk) {
            if !matches!(chunk[..at].last(), Some(b'<' | b':'))
                || strip_name(&chunk[at..chunk.len().min(at + 2)], b'f').is_none()
            {
                continue;
            }
            let mut before = chunk[..at].rsplit(|&byte| byte == b'<').skip(1);
            let cell = before.next().unwrap_or_default();
            // Charts and extensions have formulas too, and this may be an end tag.
            if before.next().is_some() && strip_name(cell, b'c').is_none() {
                continue;
            }
            let result = chunk[at..].split(|&byte| byte == b'<').skip(1).take(2).find_map(|tag| strip_name(tag, b'v'));
            match result {
                Some(b">0") => self.may_be_zero = true,
                Some([b'>', b'!'..=u8::MAX, ..]) => {}
                Some(_) if cell.windows(7).any(|text| text == br#"t="str""#) => {}
                _ => self.may_lack_result = true,
            }
        }
    }

    pub fn may_be_uncomputed(self) -> bool {
        self.may_lack_result || (self.may_be_zero && self.is_zero_a_placeholder)
    }

    pub fn find_uncomputed(self, mut reader: XlsxCellReader<impl Read + Seek>) -> Result<CellMap<()>> {
        let mut uncomputed = CellMap::default();
        while let Some(cell) = reader.next_cell_with_formula_metadata()? {
            let has_result = match cell.value {
                DataRef::Empty => false,
                DataRef::Float(number) => number != 0.0 || !self.is_zero_a_placeholder,
                DataRef::DateTime(time) => time.as_f64() != 0.0 || !self.is_zero_a_placeholder,
                _ => true,
            };
            if cell.formula.is_some() && !has_result {
                uncomputed.insert_cell(cell.pos, ());
            }
        }
        Ok(uncomputed)
    }
}
