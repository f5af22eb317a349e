// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Streams the rows of one sheet of an .xlsx, .xls or .ods workbook.
use crate::abi::{fail, free, guard, Result, Status, Text};
use crate::container::{Container, MIB, UNPACKED_SIZE_MAX};
use crate::loaded_limits::{check_ods, check_xls, XLS_CELL_COUNT_MAX};
use crate::workbook_limits::{check_workbook, too_large};
use crate::workbook_row::{Cell, Row};
use crate::zip_reader::document_kind;
use calamine::{Data, DataRef, Ods, Range, Reader, SheetType, SheetVisible};
use calamine::{Xls, XlsError, XlsOptions, Xlsx, XlsxCellReader};
use std::cell::UnsafeCell;
use std::collections::BTreeMap;
use std::ffi::c_int;
use std::io::{BufReader, Read};
use std::rc::Rc;

/// Streaming needs memory only for one cell, and for the caller's buffers.
const SHEET_MEMORY_MAX: u64 = 192 * MIB;

type Input = BufReader<Container>;
/// Maps the top left cell of each range that spans several rows to its last row.
type MergedRanges = BTreeMap<(u32, u32), u32>;

#[repr(C)]
struct RowView {
    number: u64,
    text: *const u8,
    cells: *const Cell,
    cell_count: usize,
}

#[repr(C)]
struct Sheets {
    names: *const Text,
    count: usize,
    selected: usize,
    format: u8,
}

enum Book {
    Xlsx { book: Box<Xlsx<Input>>, has_tall_merges: bool },
    Xls(Xls<Input>),
    Ods(Ods<Input>),
}

impl Book {
    fn open(mut container: Container) -> Result<Self> {
        let mut magic = [0; 2];
        container.clone().read_exact(&mut magic)?;
        if &magic != b"PK" {
            check_xls(&container)?;
            let mut options = XlsOptions::default();
            options.max_cells = XLS_CELL_COUNT_MAX;
            return match Xls::new_with_options(container.reader(), options) {
                Err(XlsError::CellLimitExceeded { max, .. }) => too_large(&format!("it has more than {max} cells")),
                book => Ok(Book::Xls(book?)),
            };
        }
        let mut archive = container.open_archive()?;
        match document_kind(&archive) {
            Some("xlsx") => {
                let has_tall_merges = check_workbook(&container, &mut archive)?.may_span_rows;
                Ok(Book::Xlsx { book: Box::new(Xlsx::new(container.reader())?), has_tall_merges })
            }
            Some("ods") => {
                check_workbook(&container, &mut archive)?;
                check_ods(&mut archive)?;
                Ok(Book::Ods(Ods::new(container.reader())?))
            }
            Some(kind) => fail(Status::Unsupported, format!("it is {kind}; save it as .xlsx or CSV")),
            None => fail(Status::Unsupported, "it is a ZIP archive; unpack it first"),
        }
    }

    fn sheets(&self) -> &[calamine::Sheet] {
        match self {
            Book::Xlsx { book, .. } => book.sheets_metadata(),
            Book::Xls(book) => book.sheets_metadata(),
            Book::Ods(book) => book.sheets_metadata(),
        }
    }

    fn sheet_names(&self) -> Vec<String> {
        self.sheets().iter().map(|sheet| sheet.name.clone()).collect()
    }

    fn cells(&mut self, name: &str) -> Result<Cells<'_>> {
        if self.sheets().iter().any(|sheet| sheet.name == name && sheet.typ != SheetType::WorkSheet) {
            return Ok(Cells::Loaded(Range::empty(), 0));
        }
        Ok(match self {
            Book::Xlsx { book, .. } => Cells::Streamed(Box::new(book.worksheet_cells_reader(name)?)),
            Book::Xls(book) => Cells::Loaded(book.worksheet_range(name)?, 0),
            Book::Ods(book) => Cells::Loaded(book.worksheet_range(name)?, 0),
        })
    }

    fn merged_ranges(&mut self, index: usize) -> Result<MergedRanges> {
        let sheet = self.sheets()[index].clone();
        let ranges = match self {
            _ if sheet.typ != SheetType::WorkSheet => Vec::new(),
            Book::Xlsx { book, has_tall_merges: true } => book.merge_cells_by_sheet_name(&sheet.name)?,
            Book::Xls(book) => book.merge_cells_by_sheet_name(&sheet.name)?,
            _ => Vec::new(),
        };
        Ok(ranges.iter().filter(|range| range.end.0 > range.start.0).map(|range| (range.start, range.end.0)).collect())
    }
}

enum Cells<'a> {
    Streamed(Box<XlsxCellReader<'a, Input>>),
    /// The sheet and the index of its next cell.
    Loaded(Range<Data>, usize),
}

impl<'a> Cells<'a> {
    fn next_cell(&mut self) -> Result<Option<calamine::Cell<DataRef<'a>>>> {
        let (range, index) = match self {
            Cells::Streamed(reader) => return Ok(reader.next_cell()?),
            Cells::Loaded(range, index) => (range, index),
        };
        let Some((top, left)) = range.start() else { return Ok(None) };
        let (row, column) = (*index / range.width(), *index % range.width());
        *index += 1;
        let value = match range.get((row, column)).cloned() {
            None => return Ok(None),
            Some(Data::Empty) => DataRef::Empty,
            Some(Data::Int(value)) => DataRef::Int(value),
            Some(Data::Float(value)) => DataRef::Float(value),
            Some(Data::String(value)) => DataRef::String(value),
            Some(Data::Bool(value)) => DataRef::Bool(value),
            Some(Data::DateTime(value)) => DataRef::DateTime(value),
            Some(Data::DateTimeIso(value)) => DataRef::DateTimeIso(value),
            Some(Data::DurationIso(value)) => DataRef::DurationIso(value),
            Some(Data::Error(value)) => DataRef::Error(value),
        };
        Ok(Some(calamine::Cell::new((top + row as u32, left + column as u32), value)))
    }
}

/// One pass over a sheet.
struct Pass<'a> {
    cells: Cells<'a>,
    next: Option<calamine::Cell<DataRef<'a>>>,
    /// By column: the last row and the value of a merged range that has started.
    merged: BTreeMap<u32, (u32, DataRef<'a>)>,
    output_size: u64,
}

impl<'a> Pass<'a> {
    fn new(book: &'a mut Book, sheet: &str) -> Result<Self> {
        let mut pass = Pass { cells: book.cells(sheet)?, next: None, merged: BTreeMap::new(), output_size: 0 };
        pass.advance()?;
        Ok(pass)
    }

    /// Moves to the next cell that has a value.
    fn advance(&mut self) -> Result<()> {
        loop {
            self.next = self.cells.next_cell()?;
            match self.next.as_ref().map(calamine::Cell::get_value) {
                Some(DataRef::Empty | DataRef::SharedString("")) => {}
                Some(DataRef::String(text)) if text.is_empty() => {}
                _ => return Ok(()),
            }
        }
    }

    fn read_row(&mut self, index: u32, ranges: &MergedRanges, row: &mut Row) -> Result<()> {
        row.number = u64::from(index) + 1;
        self.merged.retain(|_, (last_row, _)| *last_row >= index);
        for (column, (_, value)) in &self.merged {
            row.set(*column, value, true)?;
        }
        while let Some(cell) = self.next.take_if(|cell| cell.get_position().0 == index) {
            let column = cell.get_position().1;
            row.set(column, cell.get_value(), false)?;
            if let Some(last_row) = ranges.get(&(index, column)) {
                self.merged.insert(column, (*last_row, cell.get_value().clone()));
            }
            self.advance()?;
        }
        if self.next.as_ref().is_some_and(|cell| cell.get_position().0 < index) {
            return fail(Status::Invalid, format!("the rows after row {} are out of order", row.number));
        }
        // Shared strings and gaps let a small sheet describe far more data than it contains.
        self.output_size += (row.text.len() + 8 * row.cells.len()) as u64;
        if self.output_size > UNPACKED_SIZE_MAX {
            return too_large("the cells of the sheet expand to more than 4 GiB");
        }
        Ok(())
    }
}

struct Workbook {
    /// Borrows `book`, and is declared first so that it is dropped first.
    pass: Option<Pass<'static>>,
    /// Unlike a `Box`, an `Rc` may move while its content is borrowed.
    book: Rc<UnsafeCell<Book>>,
    names: Vec<String>,
    name_views: Vec<Text>,
    selected: usize,
    format: u8,
    ranges: MergedRanges,
    row: Row,
}

fn select_sheet(book: &mut Book, wanted: &str) -> Result<usize> {
    let names = book.sheet_names();
    let list = names.join(", ");
    if !wanted.is_empty() {
        let by_name = names.iter().position(|name| name.to_lowercase() == wanted.to_lowercase());
        let by_trimmed_name = names.iter().position(|name| name.trim() == wanted);
        let by_position = wanted.parse::<usize>().ok().and_then(|position| position.checked_sub(1));
        return match by_name.or(by_trimmed_name).or(by_position) {
            Some(index) if index < names.len() => Ok(index),
            _ => fail(Status::NotFound, format!("it has no sheet \"{wanted}\"; set `sheet` to one of: {list}")),
        };
    }
    let is_visible =
        |sheet: &calamine::Sheet| sheet.visible == SheetVisible::Visible && sheet.typ == SheetType::WorkSheet;
    let visible: Vec<usize> = (0..names.len()).filter(|&index| is_visible(&book.sheets()[index])).collect();
    // The search is bounded, because any number of sheets can refer to one large, empty part.
    for &index in visible.iter().take(16) {
        if Pass::new(book, &names[index])?.next.is_some() {
            return Ok(index);
        }
    }
    match visible.first() {
        Some(&index) => Ok(index),
        None => fail(Status::NotFound, format!("it has no visible worksheet; set `sheet` to one of: {list}")),
    }
}

impl Workbook {
    fn open(container: Container, sheet: &str, size_max: usize) -> Result<Self> {
        let mut book = Book::open(container.clone())?;
        container.allow_growth(SHEET_MEMORY_MAX);
        let selected = select_sheet(&mut book, sheet)?;
        let names = book.sheet_names();
        let (format, is_1904) = match &book {
            Book::Xlsx { book, .. } => (0, book.has_1904_epoch()),
            Book::Xls(book) => (1, book.has_1904_epoch()),
            Book::Ods(_) => (2, false),
        };
        let ranges = book.merged_ranges(selected)?;
        container.allow_growth(SHEET_MEMORY_MAX);
        Ok(Workbook {
            pass: None,
            row: Row { size_max, is_1904, ..Row::default() },
            ranges,
            book: Rc::new(UnsafeCell::new(book)),
            name_views: names.iter().map(|name| Text::new(name.as_bytes())).collect(),
            names,
            selected,
            format,
        })
    }

    fn rewind(&mut self) -> Result<()> {
        self.pass = None;
        // SAFETY: only `pass` borrows the book. The old pass is gone, and the new one is dropped before the book.
        self.pass = Some(Pass::new(unsafe { &mut *self.book.get() }, &self.names[self.selected])?);
        Ok(())
    }
}

#[no_mangle]
unsafe extern "C" fn tables_workbook_open(
    path: Text,
    sheet: Text,
    row_size_max: usize,
    workbook: *mut Box<Workbook>,
    sheets: &mut Sheets,
) -> c_int {
    guard(|| {
        let mut opened = Box::new(Workbook::open(Container::open(path.path())?, sheet.str()?, row_size_max)?);
        opened.rewind()?;
        *sheets = Sheets {
            names: opened.name_views.as_ptr(),
            count: opened.names.len(),
            selected: opened.selected,
            format: opened.format,
        };
        workbook.write(opened);
        Ok(())
    })
}

#[no_mangle]
extern "C" fn tables_workbook_next(workbook: &mut Workbook, view: &mut RowView) -> c_int {
    guard(|| {
        let Workbook { pass: Some(pass), ranges, row, .. } = workbook else {
            return fail(Status::Invalid, "the sheet is not open");
        };
        row.text.clear();
        row.cells.clear();
        while row.cells.is_empty() {
            let Some(cell) = &pass.next else { break };
            pass.read_row(cell.get_position().0, ranges, row)?;
        }
        *view = RowView {
            number: row.number,
            text: row.text.as_ptr(),
            cells: row.cells.as_ptr(),
            cell_count: row.cells.len(),
        };
        Ok(())
    })
}

#[no_mangle]
extern "C" fn tables_workbook_rewind(workbook: &mut Workbook) -> c_int {
    guard(|| workbook.rewind())
}

#[no_mangle]
extern "C" fn tables_workbook_free(workbook: Option<Box<Workbook>>) {
    free(workbook);
}
