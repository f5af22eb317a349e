// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Checks a workbook before calamine opens it. calamine has no limits, keeps shared strings and styles in memory, and
//! stops reading a sheet before its checksum. This pass unpacks everything, but parses no XML.
use crate::abi::{fail, Result, Status};
use memchr::{memchr_iter, memmem};
use std::fs::File;
use std::io::{BufRead, BufReader, Read};
use zip::ZipArchive;

const MIB: u64 = 1 << 20;
pub const UNPACKED_SIZE_MAX: u64 = 4096 * MIB;
const COMPRESSION_RATIO_MAX: u64 = 100;
const SIZE_WITH_ANY_RATIO: u64 = 32 * MIB;
const ENTRY_COUNT_MAX: usize = 10_000;
const MERGE_COUNT_MAX: usize = 2_000_000;
const CHUNK_SIZE: u64 = 64 << 10;

#[derive(Default)]
pub struct Merges {
    count: usize,
    /// If false, the caller can skip calamine's search for merged cells, which parses the whole sheet.
    pub may_span_rows: bool,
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

fn check_entry(name: &str, size: u64, mut entry: impl BufRead, merges: &mut Merges) -> Result<()> {
    let (size_max, tag_count_max) = limits_of(name);
    if size > size_max {
        return too_large(&format!("{name} unpacks to more than {} MiB", size_max / MIB));
    }
    let mut chunk = Vec::new();
    let mut unpacked = 0;
    let mut tag_count = 0;
    while entry.by_ref().take(CHUNK_SIZE).read_to_end(&mut chunk)? > 0 {
        if entry.by_ref().take(4 * MIB).read_until(b'>', &mut chunk)? as u64 == 4 * MIB && name.ends_with(".xml") {
            return too_large(&format!("{name} has a value of more than 4 MiB"));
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
                merges.count += 1;
                merges.may_span_rows |= !is_within_one_row(rest);
            }
        }
        if merges.count > MERGE_COUNT_MAX {
            return too_large(&format!("the workbook has more than {MERGE_COUNT_MAX} merged ranges"));
        }
        chunk.clear();
    }
    Ok(())
}

fn check_format(archive: &ZipArchive<BufReader<&File>>) -> Result<()> {
    let has = |name| archive.index_for_name(name).is_some();
    let format = if has("xl/workbook.bin") {
        "a binary Excel workbook (.xlsb)"
    } else if has("content.xml") {
        "an OpenDocument file"
    } else if has("word/document.xml") {
        "a Word document"
    } else if has("Index/Document.iwa") {
        "an Apple Numbers document"
    } else if has("[Content_Types].xml") || has("xl/workbook.xml") {
        return Ok(());
    } else {
        return fail(Status::Unsupported, "it is a ZIP archive; unpack it first");
    };
    fail(Status::Unsupported, format!("it is {format}; save it as .xlsx or CSV"))
}

pub fn check_workbook(file: &File) -> Result<Merges> {
    let mut archive = ZipArchive::new(BufReader::new(file))?;
    check_format(&archive)?;
    if archive.len() > ENTRY_COUNT_MAX {
        return too_large(&format!("the workbook has more than {ENTRY_COUNT_MAX} parts"));
    }
    let mut total = 0u64;
    for index in 0..archive.len() {
        total = total.saturating_add(archive.by_index_raw(index)?.size());
    }
    if total > UNPACKED_SIZE_MAX {
        return too_large("the workbook unpacks to more than 4 GiB");
    }
    if total > SIZE_WITH_ANY_RATIO && total / COMPRESSION_RATIO_MAX > file.metadata()?.len() {
        return too_large(&format!("the workbook unpacks to more than {COMPRESSION_RATIO_MAX} times its size"));
    }
    let mut merges = Merges::default();
    for index in 0..archive.len() {
        let entry = archive.by_index(index)?;
        let name = String::from_utf8_lossy(entry.name_raw()).into_owned();
        check_entry(&name, entry.size(), BufReader::new(entry), &mut merges)?;
    }
    Ok(merges)
}
