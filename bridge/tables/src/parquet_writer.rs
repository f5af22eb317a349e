// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Writes a Parquet file one row group at a time.
use crate::abi::{Result, Status, Text, fail, free, guard, slice};
use crate::parquet_schema::{Column, DECIMAL_DIGITS, Values, field};
use bytes::Bytes;
use parquet::basic::{Compression, Type as Physical};
use parquet::data_type::{BoolType, ByteArrayType, DataType, FixedLenByteArray, FixedLenByteArrayType, Int64Type};
use parquet::file::properties::WriterProperties;
use parquet::file::writer::{SerializedColumnWriter, SerializedFileWriter};
use parquet::schema::types::Type;
use std::ffi::c_int;
use std::fs::File;
use std::sync::Arc;

type Writer = SerializedFileWriter<File>;

const BATCH_ROWS: usize = 1024;

fn parse_decimal(text: &[u8]) -> Result<Option<FixedLenByteArray>> {
    if text.strip_prefix(b"-").unwrap_or(text).len() > DECIMAL_DIGITS {
        return Ok(None);
    }
    Ok(Some(std::str::from_utf8(text)?.parse::<i128>()?.to_be_bytes().to_vec().into()))
}

fn write_values<T: DataType>(
    column: &mut SerializedColumnWriter,
    nulls: &[u8],
    value_at: impl Fn(usize) -> Result<Option<T::T>>,
) -> Result<()> {
    let mut values = Vec::new();
    let mut levels = Vec::new();
    for (row, &null) in nulls.iter().enumerate() {
        let value = if null == 0 { value_at(row)? } else { None };
        levels.push(i16::from(value.is_some()));
        values.extend(value);
        if levels.len() == BATCH_ROWS || row + 1 == nulls.len() {
            column.typed::<T>().write_batch(&values, Some(&levels), None)?;
            values.clear();
            levels.clear();
        }
    }
    Ok(())
}

unsafe fn write_column(column: &mut SerializedColumnWriter, physical: Physical, values: &Values) -> Result<()> {
    let nulls = slice(values.nulls, values.row_count);
    let integers = slice(values.integers, values.row_count);
    let bytes = values.bytes.bytes();
    let text = |row: usize| &bytes[if row == 0 { 0 } else { integers[row - 1] as usize }..integers[row] as usize];
    match physical {
        Physical::BOOLEAN => write_values::<BoolType>(column, nulls, |row| Ok(Some(integers[row] != 0))),
        Physical::INT64 => write_values::<Int64Type>(column, nulls, |row| Ok(Some(integers[row]))),
        // Each value is copied, because the statistics keep some until the file ends. A slice of one shared buffer
        // would keep the whole column in memory.
        Physical::BYTE_ARRAY => {
            write_values::<ByteArrayType>(column, nulls, |row| Ok(Some(Bytes::copy_from_slice(text(row)).into())))
        }
        _ => write_values::<FixedLenByteArrayType>(column, nulls, |row| parse_decimal(text(row))),
    }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_parquet_create(
    path: Text,
    columns: *const Column,
    count: usize,
    writer: *mut Box<Writer>,
) -> c_int {
    guard(|| {
        let mut fields = Vec::new();
        for column in slice(columns, count) {
            fields.push(Arc::new(field(column.name.str()?, column.kind)?));
        }
        let schema = Type::group_type_builder("schema").with_fields(fields).build()?;
        let properties = WriterProperties::builder().set_compression(Compression::SNAPPY).build();
        writer.write(Box::new(Writer::new(File::create(path.path())?, Arc::new(schema), Arc::new(properties))?));
        Ok(())
    })
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_parquet_write(writer: &mut Writer, columns: *const Values, count: usize) -> c_int {
    guard(|| {
        let columns = slice(columns, count);
        let schema = writer.schema_descr().columns().to_vec();
        if count != schema.len() || columns.iter().any(|column| column.row_count != columns[0].row_count) {
            return fail(Status::Invalid, "the row group does not match the columns");
        }
        if columns.iter().all(|column| column.row_count == 0) {
            return Ok(());
        }
        let mut group = writer.next_row_group()?;
        for (values, descriptor) in columns.iter().zip(schema) {
            let mut column = group.next_column()?.expect("the schema has this column");
            write_column(&mut column, descriptor.physical_type(), values)?;
            column.close()?;
        }
        group.close()?;
        Ok(())
    })
}

#[unsafe(no_mangle)]
extern "C" fn tables_parquet_finish(writer: &mut Writer) -> c_int {
    guard(|| {
        writer.finish()?;
        Ok(())
    })
}

#[unsafe(no_mangle)]
extern "C" fn tables_parquet_writer_free(writer: Option<Box<Writer>>) {
    free(writer);
}
