// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Unpacks a ZIP archive of business files. The caller chooses each path, so the names in the archive are only labels.
use crate::abi::{Result, Status, Text, fail, free, guard};
use crate::container::{Archive, Container};
use std::ffi::c_int;
use std::fs::File;
use std::io::Read;

/// XML statements repeat their tags, and compress better than workbooks.
const COMPRESSION_RATIO_MAX: u64 = 200;

struct Unzip {
    archive: Archive,
    names: Vec<String>,
    name_views: Vec<Text>,
}

/// Returns the kind of document that the archive is, or nothing for an archive of files.
pub fn document_kind(archive: &Archive) -> Option<&'static str> {
    let kinds = [
        ("xl/workbook.bin", "a binary Excel workbook (.xlsb)"),
        ("META-INF/manifest.xml", "ods"),
        ("word/document.xml", "a Word document"),
        ("Index/Document.iwa", "an Apple Numbers document"),
        ("[Content_Types].xml", "xlsx"),
        ("xl/workbook.xml", "xlsx"),
    ];
    kinds.into_iter().find(|(part, _)| archive.index_for_name(part).is_some()).map(|(_, kind)| kind)
}

impl Unzip {
    fn open(mut container: Container) -> Result<Option<Self>> {
        let archive = container.open_archive()?;
        if document_kind(&archive).is_some() {
            return Ok(None);
        }
        container.check_unpacked_size(&archive, COMPRESSION_RATIO_MAX)?;
        if archive.has_duplicate_names() {
            return fail(Status::Unsupported, "two of its files have the same name; unpack it first");
        }
        let names: Vec<String> = archive.file_names_raw().map(|name| String::from_utf8_lossy(name).into()).collect();
        let name_views = names.iter().map(|name| Text::new(name.as_bytes())).collect();
        Ok(Some(Unzip { archive, names, name_views }))
    }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_unzip_open(
    path: Text,
    unzip: *mut Option<Box<Unzip>>,
    names: &mut *const Text,
    count: &mut usize,
) -> c_int {
    guard(|| {
        let opened = Unzip::open(Container::open(path.path())?)?.map(Box::new);
        if let Some(opened) = &opened {
            *names = opened.name_views.as_ptr();
            *count = opened.names.len();
        }
        unzip.write(opened);
        Ok(())
    })
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_unzip_extract(unzip: &mut Unzip, index: usize, path: Text) -> c_int {
    guard(|| {
        if unzip.archive.by_index_data(index)?.encrypted() {
            return fail(Status::Unsupported, "it has a password; unpack it first");
        }
        let entry = unzip.archive.by_index(index)?;
        let size = entry.size();
        if std::io::copy(&mut entry.take(size + 1), &mut File::create(path.path())?)? != size {
            return fail(Status::Invalid, "its size is not what the archive declares");
        }
        Ok(())
    })
}

#[unsafe(no_mangle)]
extern "C" fn tables_unzip_free(unzip: Option<Box<Unzip>>) {
    free(unzip);
}
