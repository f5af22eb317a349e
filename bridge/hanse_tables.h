/* SPDX-License-Identifier: Apache-2.0
 * Copyright the Hanse authors
 * File formats for src/apps/tabular: text encodings, workbooks, ZIP archives, XML and Parquet.
 *
 * Functions that return int return a TABLES_* status, and catch panics. Use a handle from one thread at a time.
 * Returned data belongs to the handle and is valid until the next call with that handle. */
#ifndef HANSE_TABLES_H
#define HANSE_TABLES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

enum { TABLES_OK, TABLES_IO, TABLES_INVALID, TABLES_TOO_LARGE, TABLES_UNSUPPORTED, TABLES_NOT_FOUND };

typedef struct {
  const char* data;
  size_t size;
} tables_text;

/* Returns the message of this thread's latest failure. */
tables_text tables_error(void);

/* Converts text to UTF-8 and removes a byte-order mark. `label` is a WHATWG encoding name. */
typedef struct HanseDecoder HanseDecoder;
int tables_decoder_create(tables_text label, HanseDecoder** decoder);
/* After TABLES_INVALID, `output` has the text before the invalid sequence. */
int tables_decoder_decode(HanseDecoder* decoder, tables_text input, bool is_last, tables_text* output);
void tables_decoder_free(HanseDecoder* decoder);
/* Returns "UTF-8", "gb18030" or "windows-1252", or an empty text if the sample is ambiguous. */
tables_text tables_guess_encoding(tables_text sample);

typedef struct {
  size_t start, size; /* in the row's text */
  size_t unit_size;   /* the unit follows the value in the row's text */
  uint8_t type;       /* a tabular::CellType */
  bool is_merged;
} tables_cell;

typedef struct {
  uint64_t number;
  const char* text;
  const tables_cell* cells;
  size_t cell_count; /* 0 at the end of the sheet */
} tables_row;

typedef struct {
  const tables_text* names;
  size_t count, selected;
  uint8_t format; /* 0 for .xlsx, 1 for .xls, 2 for .ods */
} tables_sheets;

typedef struct HanseWorkbook HanseWorkbook;
int tables_workbook_open(tables_text path, tables_text sheet, size_t row_size_max, HanseWorkbook** workbook,
                         tables_sheets* sheets);
int tables_workbook_next(HanseWorkbook* workbook, tables_row* row);
int tables_workbook_rewind(HanseWorkbook* workbook);
void tables_workbook_free(HanseWorkbook* workbook);

/* Reads a ZIP archive. `unzip` is null if the file is a document, such as a workbook. The names last until it is freed.
 */
typedef struct HanseUnzip HanseUnzip;
int tables_unzip_open(tables_text path, HanseUnzip** unzip, const tables_text** names, size_t* count);
int tables_unzip_extract(HanseUnzip* unzip, size_t index, tables_text path);
void tables_unzip_free(HanseUnzip* unzip);

typedef struct {
  tables_text name, attributes; /* in the input; the name has no prefix */
  size_t text_start, text_size; /* the decoded text before the tag, in tables_tags.text */
  size_t end;                   /* the offset in the input after the tag */
  bool is_end;                  /* <a/> is a start tag and an end tag */
} tables_tag;

typedef struct {
  const tables_tag* tags;
  size_t count;
  const char* text;
  size_t error_offset; /* in the input, after TABLES_INVALID */
} tables_tags;

/* Lists the complete tags at the start of the input, which must be UTF-8. A < that cannot start markup is text. */
typedef struct HanseXml HanseXml;
HanseXml* tables_xml_create(void);
int tables_xml_scan(HanseXml* xml, tables_text input, tables_tags* tags);
void tables_xml_free(HanseXml* xml);

enum { TABLES_TEXT, TABLES_NUMBER, TABLES_TIME };
typedef struct {
  tables_text text;
  uint8_t kind; /* A number is a plain decimal. A time that is not in ISO 8601's form is stored as text. */
} tables_value;

/* Writes a workbook. Rows go to the latest sheet, in ascending order; row 0 is the header. */
typedef struct HanseXlsx HanseXlsx;
int tables_xlsx_create(tables_text path, HanseXlsx** xlsx);
int tables_xlsx_add_sheet(HanseXlsx* xlsx, tables_text name, const tables_text* headers, const uint8_t* widths,
                          uint16_t count);
int tables_xlsx_write_row(HanseXlsx* xlsx, uint32_t row, const tables_value* values, uint16_t count);
int tables_xlsx_finish(HanseXlsx* xlsx);
void tables_xlsx_free(HanseXlsx* xlsx);

typedef struct {
  tables_text name;
  uint8_t type; /* a tabular::ParquetType */
} tables_column;

/* A view of tabular::ColumnValues. */
typedef struct {
  size_t row_count;
  const uint8_t* nulls;
  const int64_t* integers;
  tables_text bytes;
} tables_values;

typedef struct {
  const tables_column* columns;
  size_t column_count, row_group_count;
} tables_layout;

typedef struct HanseParquetWriter HanseParquetWriter;
int tables_parquet_create(tables_text path, const tables_column* columns, size_t count, HanseParquetWriter** writer);
int tables_parquet_write(HanseParquetWriter* writer, const tables_values* columns, size_t count);
int tables_parquet_finish(HanseParquetWriter* writer);
void tables_parquet_writer_free(HanseParquetWriter* writer);

typedef struct HanseParquetReader HanseParquetReader;
int tables_parquet_open(tables_text path, HanseParquetReader** reader, tables_layout* layout);
int tables_parquet_read(HanseParquetReader* reader, size_t row_group, size_t column, tables_values* values);
void tables_parquet_reader_free(HanseParquetReader* reader);

#ifdef __cplusplus
}
#endif
#endif
