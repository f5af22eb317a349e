// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The column types and values that the Parquet writer and reader share.
use crate::abi::{Result, Text};
use parquet::basic::{LogicalType, Repetition, TimeUnit, Type as Physical};
use parquet::schema::types::Type;

pub const DECIMAL_DIGITS: usize = 38;
pub const TYPE_COUNT: u8 = 7;

#[repr(C)]
pub struct Column {
    pub name: Text,
    pub kind: u8,
}

#[repr(C)]
pub struct Values {
    pub row_count: usize,
    pub nulls: *const u8,
    pub integers: *const i64,
    pub bytes: Text,
}

/// Returns the representation of a `tabular::ParquetType`.
pub fn types_of(kind: u8) -> (Physical, Option<LogicalType>) {
    match kind {
        0 => (Physical::BOOLEAN, None),
        1 => (Physical::INT64, None),
        2 => (Physical::INT64, Some(LogicalType::timestamp(true, TimeUnit::MILLIS))),
        3 => (Physical::BYTE_ARRAY, Some(LogicalType::String)),
        4 => (Physical::BYTE_ARRAY, Some(LogicalType::Json)),
        5 => (Physical::BYTE_ARRAY, None),
        _ => (Physical::FIXED_LEN_BYTE_ARRAY, Some(LogicalType::decimal(0, DECIMAL_DIGITS as i32))),
    }
}

pub fn field(name: &str, kind: u8) -> Result<Type> {
    let (physical, logical) = types_of(kind);
    let mut builder =
        Type::primitive_type_builder(name, physical).with_repetition(Repetition::OPTIONAL).with_logical_type(logical);
    if physical == Physical::FIXED_LEN_BYTE_ARRAY {
        builder = builder.with_length(16).with_precision(DECIMAL_DIGITS as i32).with_scale(0);
    }
    Ok(builder.build()?)
}
