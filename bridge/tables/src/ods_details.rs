// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Reads the details of an .ods workbook, in the pass that checks its size.
use crate::abi::Result;
use crate::container::Archive;
use crate::loaded_limits::{check_ods, check_ods_encryption, visit_xml};
use crate::number_format::NumberFormat;
use crate::ods_styles::{OdsStyles, attribute};
use crate::sheet_details::{BookDetails, SheetDetails};
use calamine::Dimensions;
use quick_xml::events::{BytesStart, Event};
use std::collections::HashMap;
use std::ops::Range;

const ROW_COUNT_MAX: u32 = 1 << 20;
const COLUMN_COUNT_MAX: u32 = 1 << 14;

/// Returns the rows or columns after `previous` that a tag stands for, within the limit that calamine applies too.
fn advance(previous: &Range<u32>, repeats: &str, count_max: u32) -> Range<u32> {
    previous.end..u64::from(previous.end).saturating_add(repeats.parse().unwrap_or(1)).min(count_max.into()) as u32
}

#[derive(Default)]
struct Table {
    details: SheetDetails,
    /// The end of each group of columns, and its default cell style.
    column_styles: Vec<(u32, String)>,
    row_style: String,
    rows: Range<u32>,
    columns: Range<u32>,
    /// The open cell, if it is a formula that has shown no result so far.
    formula: Option<Dimensions>,
}

#[derive(Default)]
struct Collector {
    styles: OdsStyles,
    formats: Vec<NumberFormat>,
    /// Maps a cell style and a currency to an index into `formats`, unless the format is plain.
    format_indexes: HashMap<(String, String), Option<usize>>,
    sheets: Vec<SheetDetails>,
    table: Table,
    /// Above 1 within a table that is embedded in a sheet.
    table_depth: u32,
}

impl Collector {
    fn add_number(&mut self, cells: Dimensions, own_style: &str, currency: &str) {
        let Table { details, column_styles, row_style, .. } = &mut self.table;
        for column in cells.start.1..=cells.end.1 {
            let group = column_styles.get(column_styles.partition_point(|(end, _)| *end <= column));
            let candidates = [own_style, row_style, group.map_or("", |(_, style)| style)];
            let style = candidates.into_iter().find(|style| !style.is_empty()).unwrap_or("Default");
            let index = self.format_indexes.entry((style.into(), currency.into())).or_insert_with(|| {
                let format = self.styles.format_of(style, currency);
                let index = (!format.is_plain()).then_some(self.formats.len());
                self.formats.extend(index.map(|_| format));
                index
            });
            if let Some(index) = *index {
                details.formats.insert(Dimensions::new((cells.start.0, column), (cells.end.0, column)), index);
            }
        }
    }

    fn add_cell(&mut self, tag: &BytesStart) -> Result<()> {
        let [mut repeats, mut span, mut style, mut currency] = Default::default();
        let (mut is_number, mut has_type, mut has_value, mut has_formula) = (false, false, false, false);
        for attribute in tag.attributes().with_checks(false) {
            let attribute = attribute?;
            is_number |= attribute.key.0 == "office:value";
            match attribute.key.0 {
                "table:number-columns-repeated" => repeats = attribute.value,
                "table:number-rows-spanned" => span = attribute.value,
                "table:style-name" => style = attribute.value,
                "office:currency" => currency = attribute.value,
                "office:value-type" => has_type = true,
                "table:formula" => has_formula = true,
                key => has_value |= key.ends_with("value"),
            }
        }
        let table = &mut self.table;
        table.columns = advance(&table.columns, &repeats, COLUMN_COUNT_MAX);
        // `check_ods` bounds the repeats only of cells that have content.
        if !(has_type || has_value || has_formula) || table.rows.is_empty() || table.columns.is_empty() {
            return Ok(());
        }
        let cells =
            Dimensions::new((table.rows.start, table.columns.start), (table.rows.end - 1, table.columns.end - 1));
        table.formula = (has_formula && !has_value).then_some(cells);
        if let Ok(span @ 2..) = span.parse::<u32>() {
            let last_row = cells.start.0.saturating_add(span - 1);
            table.details.merged.extend(table.columns.clone().map(|column| ((cells.start.0, column), last_row)));
        }
        if is_number {
            self.add_number(cells, &style, &currency);
        }
        Ok(())
    }

    fn add_event(&mut self, event: &Event) -> Result<()> {
        let table = &mut self.table;
        match event {
            Event::Start(tag) if tag.name().0 == "table:table" => self.table_depth += 1,
            Event::End(tag) if tag.name().0 == "table:table" => {
                self.table_depth -= 1;
                if self.table_depth == 0 {
                    self.sheets.push(std::mem::take(table).details);
                }
            }
            _ if self.table_depth != 1 => {}
            Event::Start(tag) => match tag.name().0 {
                "table:table-column" => {
                    let previous = 0..table.column_styles.last().map_or(0, |(end, _)| *end);
                    let end =
                        advance(&previous, &attribute(tag, "table:number-columns-repeated")?, COLUMN_COUNT_MAX).end;
                    table.column_styles.push((end, attribute(tag, "table:default-cell-style-name")?));
                }
                "table:table-row" => {
                    table.rows = advance(&table.rows, &attribute(tag, "table:number-rows-repeated")?, ROW_COUNT_MAX);
                    table.row_style = attribute(tag, "table:default-cell-style-name")?;
                    table.columns = 0..0;
                }
                "table:table-cell" | "table:covered-table-cell" => self.add_cell(tag)?,
                // LibreOffice stores an empty result as an empty paragraph.
                "text:p" => table.formula = None,
                _ => {}
            },
            Event::End(tag) if tag.name().0.ends_with("table-cell") => {
                if let Some(cells) = table.formula.take() {
                    table.details.uncomputed.insert(cells, ());
                }
            }
            _ => {}
        }
        self.styles.add_event(event)
    }
}

/// Fails if the workbook is encrypted or too large.
pub fn read_ods_details(archive: &mut Archive) -> Result<BookDetails> {
    let mut collector = Collector::default();
    check_ods_encryption(archive)?;
    if let Ok(styles) = archive.by_name("styles.xml") {
        visit_xml(styles, |event| collector.styles.add_event(event))?;
    }
    check_ods(archive, |event| collector.add_event(event))?;
    Ok(BookDetails { formats: collector.formats.into(), sheets: collector.sheets })
}
