// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Checks a zipped workbook before calamine opens it. calamine has no limits, keeps shared strings and styles in memory, and
//! stops reading a sheet before its checksum. This pass unpacks everything, but parses no XML.
use crate::abi::{Result, Status, fail};
use crate::container::{Archive, Container, MIB, UNPACKED_SIZE_MAX};
use crate::xlsx_formulas::FormulaHints;
use memchr::{memchr_iter, memmem};
use std::io::{BufRead, BufReader, Read};

const COMPRESSION_RATIO_MAX: u64 = 100;
const MERGE_COUNT_MAX: usize = 2_000_000;
const CHUNK_SIZE: u64 = 64 << 10;
/// Enough to get from the end of a row to the end of a cell with a formula.
const CELL_TAG_COUNT: usize = 8;

#[derive(Default)]
pub struct Survey {
    merge_count: usize,
    /// If false, the caller can skip calamine's search for merged cells, which parses the whole sheet.
    pub may_span_rows: bool,
    pub formulas: FormulaHints,
}

pub fn too_large<T>(reason: &str) -> Result<T> {
    fail(Status::TooLarge, format!("{reason}; save the sheet as CSV"))
}

/// Returns the maximum size and number of XML tags of an entry.
fn limits_of(name: &str) -> (u64, usize) {
    let name = name.to_ascii_lowercase();
    if name.ends_with("sharedstrings.xml") {
        (512 * MIB, 32_000_000)
    } else if ["styles.xml", "workbook.xml", "theme1.xml"].iter().any(|end| name.ends_with(end)) {
        (32 * MIB, 500_000)
    } else {
        (UNPACKED_SIZE_MAX, usize::MAX)
    }
}

/// Returns true if the attributes start like ` ref="A1:D1"`.
fn is_within_one_row(attributes: &[u8]) -> bool {
    let Some(range) = attributes.strip_prefix(b" ref=\"") else { return false };
    let corners = range[..range.len().min(24)].split(|byte| b":\"".contains(byte));
    let mut rows = corners.map(|corner| corner.iter().skip_while(|byte| byte.is_ascii_alphabetic()));
    rows.next().zip(rows.next()).is_some_and(|(first, last)| first.eq(last))
}

fn check_entry(name: &str, size: u64, mut entry: impl BufRead, survey: &mut Survey) -> Result<()> {
    let (size_max, tag_count_max) = limits_of(name);
    if size > size_max {
        return too_large(&format!("{name} unpacks to more than {} MiB", size_max / MIB));
    }
    let mut chunk = Vec::new();
    let mut unpacked = 0;
    let mut tag_count = 0;
    while entry.by_ref().take(CHUNK_SIZE).read_to_end(&mut chunk)? > 0 {
        // End with a whole tag, and if possible with a whole cell.
        for _ in 0..CELL_TAG_COUNT {
            if entry.by_ref().take(4 * MIB).read_until(b'>', &mut chunk)? as u64 == 4 * MIB && name.ends_with(".xml") {
                return too_large(&format!("{name} has a value of more than 4 MiB"));
            }
            if chunk.ends_with(b"</c>") || chunk.ends_with(b":c>") {
                break;
            }
        }
        unpacked += chunk.len() as u64;
        if unpacked > size {
            return fail(Status::Invalid, format!("{name} is larger than the archive declares"));
        }
        tag_count += memchr_iter(b'<', &chunk).count();
        if tag_count > tag_count_max {
            return too_large(&format!("{name} has more than {tag_count_max} XML tags"));
        }
        for rest in memmem::find_iter(&chunk, "mergeCell").map(|at| &chunk[at + "mergeCell".len()..]) {
            if rest.first().is_some_and(u8::is_ascii_whitespace) {
                survey.merge_count += 1;
                survey.may_span_rows |= !is_within_one_row(rest);
            }
        }
        if survey.merge_count > MERGE_COUNT_MAX {
            return too_large(&format!("the workbook has more than {MERGE_COUNT_MAX} merged ranges"));
        }
        survey.formulas.add_chunk(&chunk);
        chunk.clear();
    }
    Ok(())
}

pub fn check_workbook(container: &Container, archive: &mut Archive) -> Result<Survey> {
    container.check_unpacked_size(archive, COMPRESSION_RATIO_MAX)?;
    let mut survey = Survey::default();
    for index in 0..archive.len() {
        let entry = archive.by_index(index)?;
        let name = String::from_utf8_lossy(entry.name_raw()).into_owned();
        check_entry(&name, entry.size(), BufReader::new(entry), &mut survey)?;
    }
    Ok(survey)
}
