// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The file from which the libraries read a workbook or a ZIP archive.
//!
//! They have no memory limits, but they read in small steps, so each read checks how far the process has grown.
use crate::abi::{Error, Result, Status, abort_read, fail};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, BufReader, Read, Seek, SeekFrom};
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::rc::Rc;
use zip::ZipArchive;

pub const MIB: u64 = 1 << 20;
pub const UNPACKED_SIZE_MAX: u64 = 4096 * MIB;
/// Below 512 MiB, so that no buffer doubles to 1 GiB.
const MEMORY_GROWTH_MAX: u64 = 448 * MIB;
const SIZE_WITH_ANY_RATIO: u64 = 32 * MIB;
const ENTRY_COUNT_MAX: usize = 10_000;
/// Deflate expands this many bytes to at most 33 MiB.
const CHECK_INTERVAL: usize = 32 << 10;

pub type Archive = ZipArchive<BufReader<Container>>;

#[derive(Clone)]
pub struct Container {
    file: Rc<File>,
    pub size: u64,
    position: u64,
    unchecked_size: usize,
    /// The resident memory from which growth is measured, and the allowed growth. Clones share them.
    budget: Rc<Cell<(u64, u64)>>,
    /// Bytes that replace those of the file, by offset.
    patches: Rc<BTreeMap<u64, u8>>,
}

/// Returns 0 without /proc, which leaves the limits on sizes.
fn resident_memory() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let kib = status.split_once("VmRSS:").and_then(|(_, rest)| rest.split_whitespace().next()?.parse::<u64>().ok());
    kib.unwrap_or(0) << 10
}

impl Container {
    pub fn open(path: &Path) -> Result<Self> {
        let file = Rc::new(File::open(path)?);
        let size = file.metadata()?.len();
        let budget = Rc::new(Cell::new((resident_memory(), MEMORY_GROWTH_MAX)));
        Ok(Container { file, size, position: 0, unchecked_size: 0, budget, patches: Rc::default() })
    }

    /// Lets the process grow by this much from now on.
    pub fn allow_growth(&self, size: u64) {
        self.budget.set((resident_memory(), size));
    }

    pub fn reader(&self) -> BufReader<Container> {
        BufReader::new(self.clone())
    }

    /// Opens the file as a ZIP archive. The zip crate rejects an entry whose two headers have different times, which
    /// real workbooks do, so later readers see the central directory's time in both.
    pub fn open_archive(&mut self) -> Result<Archive> {
        let archive = ZipArchive::new(self.reader())?;
        if archive.len() > ENTRY_COUNT_MAX {
            return fail(Status::TooLarge, format!("it has more than {ENTRY_COUNT_MAX} parts"));
        }
        let mut patches = BTreeMap::new();
        for index in 0..archive.len() {
            let entry = archive.by_index_data(index)?;
            let mut time = [0; 4];
            self.file.read_exact_at(&mut time, entry.central_header_start() + 12)?;
            let start = entry.header_start().min(self.size) + 10;
            patches.extend((start..).zip(time));
        }
        self.patches = Rc::new(patches);
        Ok(ZipArchive::new(self.reader())?)
    }

    /// Checks the sizes that the archive declares. The caller must not read beyond them.
    pub fn check_unpacked_size(&self, archive: &Archive, ratio_max: u64) -> Result<()> {
        let mut total = 0u64;
        for index in 0..archive.len() {
            total = total.saturating_add(archive.by_index_data(index)?.size());
        }
        if total > UNPACKED_SIZE_MAX {
            return fail(Status::TooLarge, "it unpacks to more than 4 GiB");
        }
        if total > SIZE_WITH_ANY_RATIO && total / ratio_max > self.size {
            return fail(Status::TooLarge, format!("it unpacks to more than {ratio_max} times its size"));
        }
        Ok(())
    }
}

impl Read for Container {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.unchecked_size >= CHECK_INTERVAL {
            let (start, growth_max) = self.budget.get();
            if resident_memory() > start + growth_max {
                let reason = format!("it needs more than {} MiB of memory", growth_max / MIB);
                return Err(abort_read(Error(Status::TooLarge, reason)));
            }
            self.unchecked_size = 0;
        }
        let wanted = buffer.len().min(CHECK_INTERVAL);
        let size = self.file.read_at(&mut buffer[..wanted], self.position)?;
        for (offset, byte) in self.patches.range(self.position..self.position + size as u64) {
            buffer[(offset - self.position) as usize] = *byte;
        }
        self.position += size as u64;
        self.unchecked_size += size;
        Ok(size)
    }
}

impl Seek for Container {
    fn seek(&mut self, target: SeekFrom) -> io::Result<u64> {
        let position = match target {
            SeekFrom::Start(offset) => Some(offset),
            SeekFrom::End(offset) => self.size.checked_add_signed(offset),
            SeekFrom::Current(offset) => self.position.checked_add_signed(offset),
        };
        self.position = position.filter(|&at| i64::try_from(at).is_ok()).ok_or(io::ErrorKind::InvalidInput)?;
        Ok(self.position)
    }
}
