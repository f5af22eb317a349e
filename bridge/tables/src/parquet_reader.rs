// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Reads the files of `parquet_writer`, one column of one row group at a time.
use crate::abi::{Result, Status, Text, fail, free, guard};
use crate::parquet_schema::{Column, TYPE_COUNT, Values, types_of};
use parquet::column::reader::{ColumnReader, ColumnReaderImpl};
use parquet::data_type::DataType;
use parquet::file::reader::{FileReader, SerializedFileReader};
use std::ffi::c_int;
use std::fs::File;
use std::io::Write;

#[repr(C)]
struct Layout {
    columns: *const Column,
    column_count: usize,
    row_group_count: usize,
}

#[derive(Default)]
struct Buffers {
    nulls: Vec<u8>,
    integers: Vec<i64>,
    bytes: Vec<u8>,
}

struct Reader {
    file: SerializedFileReader<File>,
    columns: Vec<Column>,
    buffers: Buffers,
}

/// `convert` appends a value's text, if any, and returns its entry for `integers`.
fn read_values<T: DataType>(
    mut column: ColumnReaderImpl<T>,
    convert: impl Fn(T::T, &mut Vec<u8>) -> Result<i64>,
) -> Result<Buffers> {
    let mut out = Buffers::default();
    let mut levels = Vec::new();
    let mut values = Vec::new();
    while column.read_records(1024, Some(&mut levels), None, &mut values)?.0 > 0 {
        let mut present = values.drain(..);
        for level in levels.drain(..) {
            let value = if level == 0 { None } else { present.next() };
            out.nulls.push(u8::from(value.is_none()));
            out.integers.push(match value {
                Some(value) => convert(value, &mut out.bytes)?,
                None => out.bytes.len() as i64,
            });
        }
    }
    Ok(out)
}

fn read_column(column: ColumnReader) -> Result<Buffers> {
    match column {
        ColumnReader::BoolColumnReader(column) => read_values(column, |value, _| Ok(i64::from(value))),
        ColumnReader::Int64ColumnReader(column) => read_values(column, |value, _| Ok(value)),
        ColumnReader::ByteArrayColumnReader(column) => read_values(column, |value, bytes| {
            bytes.extend_from_slice(value.data());
            Ok(bytes.len() as i64)
        }),
        ColumnReader::FixedLenByteArrayColumnReader(column) => read_values(column, |value, bytes| {
            write!(bytes, "{}", i128::from_be_bytes(value.data().try_into()?))?;
            Ok(bytes.len() as i64)
        }),
        _ => fail(Status::Unsupported, "unsupported column type"),
    }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_parquet_open(path: Text, reader: *mut Box<Reader>, layout: &mut Layout) -> c_int {
    guard(|| {
        let file = SerializedFileReader::new(File::open(path.path())?)?;
        let mut columns = Vec::new();
        for column in file.metadata().file_metadata().schema_descr().columns() {
            let types = (column.physical_type(), column.logical_type_ref().cloned());
            let is_flat = column.max_def_level() == 1 && column.max_rep_level() == 0;
            let Some(kind) = (0..TYPE_COUNT).find(|&kind| is_flat && types_of(kind) == types) else {
                return fail(
                    Status::Unsupported,
                    format!("column {} has a type that Hanse does not write", column.name()),
                );
            };
            columns.push(Column { name: Text::new(column.name().as_bytes()), kind });
        }
        *layout =
            Layout { columns: columns.as_ptr(), column_count: columns.len(), row_group_count: file.num_row_groups() };
        reader.write(Box::new(Reader { file, columns, buffers: Buffers::default() }));
        Ok(())
    })
}

#[unsafe(no_mangle)]
extern "C" fn tables_parquet_read(reader: &mut Reader, row_group: usize, column: usize, values: &mut Values) -> c_int {
    guard(|| {
        if row_group >= reader.file.num_row_groups() || column >= reader.columns.len() {
            return fail(Status::Invalid, "a row group or column is missing");
        }
        let group = reader.file.get_row_group(row_group)?;
        reader.buffers = read_column(group.get_column_reader(column)?)?;
        let Buffers { nulls, integers, bytes } = &reader.buffers;
        if nulls.len() as i64 != group.metadata().num_rows() {
            return fail(Status::Invalid, "a column has the wrong number of rows");
        }
        *values = Values {
            row_count: nulls.len(),
            nulls: nulls.as_ptr(),
            integers: integers.as_ptr(),
            bytes: Text::new(bytes),
        };
        Ok(())
    })
}

#[unsafe(no_mangle)]
extern "C" fn tables_parquet_reader_free(reader: Option<Box<Reader>>) {
    free(reader);
}
