// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! File formats behind the C ABI of `hanse_tables.h`, which states the contract of each exported function.
mod abi;
mod container;
mod decoder;
mod loaded_limits;
mod parquet_reader;
mod parquet_schema;
mod parquet_writer;
mod workbook;
mod workbook_limits;
mod workbook_row;
mod xml_scanner;
mod zip_reader;
mod zip_writer;
