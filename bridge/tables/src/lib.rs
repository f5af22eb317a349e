// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! File formats behind the C ABI of `hanse_tables.h`, which states the contract of each exported function.
mod abi;
mod container;
mod decoder;
mod loaded_limits;
mod number_format;
mod ods_details;
mod ods_styles;
mod parquet_reader;
mod parquet_schema;
mod parquet_writer;
mod sheet_details;
mod workbook;
mod workbook_limits;
mod workbook_row;
mod xls_details;
mod xlsx_formulas;
mod xlsx_writer;
mod xml_scanner;
mod zip_reader;
