// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! calamine loads .xls and .ods workbooks whole, and copies shared or repeated values into each cell without reading
//! from the file. These passes therefore estimate the size of the cells from above, before calamine opens the file.
use crate::abi::{Result, Status, fail};
use crate::container::{Archive, Container, MIB};
use crate::workbook_limits::too_large;
use quick_xml::events::{BytesStart, Event};
use std::io::{BufReader, Read};

pub const XLS_CELL_COUNT_MAX: usize = 4_000_000;
const XLS_SIZE_MAX: u64 = 64 * MIB;
const ODS_SIZE_MAX: u64 = 512 * MIB;
const LOADED_SIZE_MAX: u64 = 384 * MIB;

pub fn check_loaded_size(size: u64) -> Result<()> {
    if size > LOADED_SIZE_MAX {
        return too_large(&format!("its cells need more than {} MiB of memory", LOADED_SIZE_MAX / MIB));
    }
    Ok(())
}

/// Reads a little-endian number. Missing bytes are zero.
pub fn number_at(bytes: &[u8], start: usize, size: usize) -> usize {
    bytes.iter().skip(start).take(size).rev().fold(0, |number, &byte| number << 8 | usize::from(byte))
}

/// Returns the type and the data of each BIFF record.
pub fn records(mut stream: &[u8]) -> impl Iterator<Item = (usize, &[u8])> {
    std::iter::from_fn(move || {
        let (record, rest) = stream.split_at_checked(4 + number_at(stream, 2, 2))?;
        stream = rest;
        Some((number_at(record, 0, 2), &record[4..]))
    })
}

/// Returns the length of each shared string ([MS-XLS] 2.5.293). `parts` are the SST record and its Continue records.
fn string_lengths<'a>(mut parts: impl Iterator<Item = &'a [u8]>) -> Vec<u16> {
    let skip = |bytes: &'a [u8], count: usize| bytes.get(count..).unwrap_or_default();
    let mut lengths = Vec::new();
    let mut data = skip(parts.next().unwrap_or_default(), 8);
    loop {
        if data.is_empty() {
            let Some(next) = parts.next() else { return lengths };
            data = next;
            continue;
        }
        let (mut characters, mut flags) = (number_at(data, 0, 2), number_at(data, 2, 1));
        lengths.push(characters as u16);
        let (runs_size, phonetic_size) = ((flags & 8) / 4, flags & 4);
        let mut extra = 4 * number_at(data, 3, runs_size) + number_at(data, 3 + runs_size, phonetic_size);
        data = skip(data, 3 + runs_size + phonetic_size);
        while characters << (flags & 1) > data.len() {
            characters -= data.len() >> (flags & 1);
            let Some(next) = parts.next() else { return lengths };
            (flags, data) = (number_at(next, 0, 1), skip(next, 1));
        }
        data = skip(data, characters << (flags & 1));
        while extra > data.len() {
            extra -= data.len();
            let Some(next) = parts.next() else { return lengths };
            data = next;
        }
        data = skip(data, extra);
    }
}

fn add_xls_sheet(sheet: &[u8], lengths: &[u16], size: &mut u64) -> Result<()> {
    let (mut depth, mut formula_count, mut shared_formula_size) = (0, 0, 0);
    for (kind, data) in records(sheet) {
        let mut cost = 64 + 2 * data.len();
        match kind {
            0x0809 => depth += 1,
            0x000A if depth <= 1 => break,
            0x000A => depth -= 1,
            0x00FD => cost += 3 * usize::from(lengths.get(number_at(data, 6, 4)).copied().unwrap_or(0)),
            0x00BD => cost += 8 * data.len(),
            // A formula becomes text, in which five bytes can stand for a long name.
            0x0006 => (cost, formula_count) = (cost + 64 * data.len().saturating_sub(20), formula_count + 1),
            0x04BC | 0x0221 => shared_formula_size = shared_formula_size.max(data.len() as u64),
            _ => {}
        }
        *size += cost as u64;
        check_loaded_size(*size)?;
    }
    *size += 64 * formula_count * shared_formula_size;
    check_loaded_size(*size)
}

/// Returns the stream of BIFF records.
pub fn check_xls(container: &Container) -> Result<Vec<u8>> {
    if container.size > XLS_SIZE_MAX {
        return too_large(&format!("an .xls file is limited to {} MiB", XLS_SIZE_MAX / MIB));
    }
    let mut file = cfb::CompoundFile::open(container.reader())?;
    let Ok(book) = file.open_stream("Workbook").or_else(|_| file.open_stream("Book")) else {
        return fail(Status::Unsupported, "it is an encrypted workbook or another Office document");
    };
    let mut stream = Vec::new();
    check_loaded_size(book.len().saturating_mul(4))?;
    book.take(XLS_SIZE_MAX).read_to_end(&mut stream)?;
    let (mut strings, mut sheets, mut is_in_strings, mut size) = (Vec::new(), Vec::new(), false, 0);
    for (kind, data) in records(&stream).take_while(|(kind, _)| *kind != 0x000A) {
        is_in_strings = kind == 0x00FC || (is_in_strings && kind == 0x003C);
        match kind {
            0x002F => return fail(Status::Unsupported, "it is an encrypted workbook; save it without a password"),
            0x00FC if !strings.is_empty() => return fail(Status::Invalid, "it has two tables of strings"),
            0x0085 => sheets.push(number_at(data, 0, 4)),
            _ if is_in_strings => strings.push(data),
            _ => {}
        }
        size += 64 + 3 * data.len() as u64;
        check_loaded_size(size)?;
    }
    let lengths = string_lengths(strings.into_iter());
    size += 48 * lengths.len() as u64 + 1024 * sheets.len() as u64;
    check_loaded_size(size)?;
    sheets.into_iter().try_for_each(|at| add_xls_sheet(stream.get(at..).unwrap_or_default(), &lengths, &mut size))?;
    Ok(stream)
}

/// What is known of an .ods workbook while its content is read. Only cells with a value extend a sheet.
#[derive(Default)]
struct OdsExtent {
    size: u64,
    rows: u64,
    row_repeats: u64,
    columns: u64,
    column_repeats: u64,
    width: u64,
    area: u64,
    has_value: bool,
}

impl OdsExtent {
    fn add_value(&mut self, value_size: u64) {
        const CELL_SIZE: u64 = 64; // a value and its copy, or a formula
        self.width = self.width.max(self.columns);
        let area = (self.rows * self.width).max(self.area);
        let copies = (2 * self.row_repeats * self.column_repeats).saturating_mul(value_size);
        self.size += (CELL_SIZE * (area - self.area)).saturating_add(copies).min(LOADED_SIZE_MAX + 1);
        self.area = area;
    }

    fn add_tag(&mut self, tag: &BytesStart) -> Result<()> {
        let (mut count, mut value_size) = (1, None);
        for attribute in tag.attributes().with_checks(false) {
            let attribute = attribute?;
            match attribute.key.0 {
                "table:number-rows-repeated" | "table:number-columns-repeated" | "text:c" => {
                    count = count.max(attribute.value.parse::<u64>()?.min(1 << 20));
                }
                key if key.contains("value") || key == "table:formula" => {
                    value_size = Some(value_size.unwrap_or(0) + attribute.value.len() as u64);
                }
                _ => {}
            }
        }
        match tag.name().0 {
            "table:table" => self.size += 1024,
            "table:table-row" => {
                (self.rows, self.row_repeats, self.columns) = (self.rows + count, count, 0);
                (self.size, self.column_repeats, self.has_value) = (self.size + 32, 0, false);
            }
            "table:table-cell" | "table:covered-table-cell" => {
                // calamine stores the empty cells before a row's last cell, even if that is empty too.
                self.size += 56 * self.column_repeats;
                self.column_repeats = count.min(1 << 14);
                self.columns = (self.columns + count).min(1 << 14);
                self.has_value = value_size.is_some();
                if let Some(size) = value_size {
                    self.add_value(size);
                }
            }
            "text:s" | "text:p" | "text:tab" | "text:line-break" if self.has_value => self.add_value(count),
            _ => {}
        }
        Ok(())
    }
}

/// Calls `visit` with each event. An empty element is a start and an end.
pub fn visit_xml(xml: impl Read, mut visit: impl FnMut(&Event) -> Result<()>) -> Result<()> {
    let mut reader = quick_xml::Reader::from_reader(BufReader::new(xml));
    reader.config_mut().expand_empty_elements = true;
    let mut buffer = Vec::new();
    loop {
        match reader.read_event_into(&mut buffer)? {
            Event::Eof => return Ok(()),
            event => visit(&event)?,
        }
        buffer.clear();
    }
}

pub fn check_ods_encryption(archive: &mut Archive) -> Result<()> {
    let mut manifest = Vec::new();
    archive.by_name("META-INF/manifest.xml")?.take(MIB).read_to_end(&mut manifest)?;
    if memchr::memmem::find(&manifest, b"encryption-data").is_some() {
        return fail(Status::Unsupported, "it is an encrypted workbook; save it without a password");
    }
    Ok(())
}

/// Passes each event of content.xml to `visit` once it is known to be within the limits.
pub fn check_ods(archive: &mut Archive, mut visit: impl FnMut(&Event) -> Result<()>) -> Result<()> {
    let content = archive.by_name("content.xml")?;
    if content.size() > ODS_SIZE_MAX {
        return too_large(&format!("content.xml unpacks to more than {} MiB", ODS_SIZE_MAX / MIB));
    }
    let mut extent = OdsExtent::default();
    visit_xml(content, |event| {
        match event {
            Event::Start(tag) => extent.add_tag(tag)?,
            Event::End(tag) if tag.name().0 == "table:table" => {
                extent = OdsExtent { size: extent.size, ..OdsExtent::default() };
            }
            Event::Text(text) if extent.has_value => extent.add_value(text.len() as u64),
            Event::GeneralRef(_) if extent.has_value => extent.add_value(4),
            _ => {}
        }
        check_loaded_size(extent.size)?;
        visit(event)
    })
}
