// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Writes the ZIP container of a workbook.
use crate::abi::{Error, Status, Text, free, guard};
use std::ffi::c_int;
use std::fs::File;
use std::io::Write;
use zip::{CompressionMethod, ZipWriter, write::SimpleFileOptions};

struct Zip(Option<ZipWriter<File>>);

fn finished() -> Error {
    Error(Status::Invalid, "the file is already finished".into())
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_zip_create(path: Text, zip: *mut Box<Zip>) -> c_int {
    guard(|| {
        zip.write(Box::new(Zip(Some(ZipWriter::new(File::create(path.path())?)))));
        Ok(())
    })
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_zip_start_entry(zip: &mut Zip, name: Text) -> c_int {
    guard(|| {
        let options =
            SimpleFileOptions::default().compression_method(CompressionMethod::Deflated).compression_level(Some(2));
        Ok(zip.0.as_mut().ok_or_else(finished)?.start_file(name.str()?, options)?)
    })
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_zip_write(zip: &mut Zip, data: Text) -> c_int {
    guard(|| Ok(zip.0.as_mut().ok_or_else(finished)?.write_all(data.bytes())?))
}

#[unsafe(no_mangle)]
extern "C" fn tables_zip_finish(zip: &mut Zip) -> c_int {
    guard(|| {
        zip.0.take().ok_or_else(finished)?.finish()?;
        Ok(())
    })
}

#[unsafe(no_mangle)]
extern "C" fn tables_zip_free(zip: Option<Box<Zip>>) {
    free(zip);
}
