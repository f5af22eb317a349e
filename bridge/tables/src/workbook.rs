// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Streams the rows of one sheet of an .xlsx, .xls or .ods workbook.
use crate::abi::{Result, Status, Text, fail, free, guard};
use crate::container::{Container, MIB, UNPACKED_SIZE_MAX};
use crate::loaded_limits::{XLS_CELL_COUNT_MAX, check_loaded_size, check_xls};
use crate::number_format::NumberFormat;
use crate::ods_details::read_ods_details;
use crate::sheet_details::{BookDetails, SheetDetails};
use crate::workbook_limits::{Survey, check_workbook, too_large};
use crate::workbook_row::{Cell, Row};
use crate::xls_details::read_xls_details;
use crate::zip_reader::document_kind;
use calamine::{CellErrorType, Data, DataRef, Dimensions, Ods, Range, Reader, SheetType, SheetVisible, Style};
use calamine::{Xls, XlsError, XlsOptions, Xlsx, XlsxCellReader};
use std::cell::UnsafeCell;
use std::collections::BTreeMap;
use std::ffi::c_int;
use std::io::{BufReader, Read};
use std::rc::Rc;

/// Streaming needs memory only for one cell, and for the caller's buffers.
const SHEET_MEMORY_MAX: u64 = 192 * MIB;

type Input = BufReader<Container>;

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
    Xlsx { book: Box<Xlsx<Input>>, survey: Survey },
    Xls(Xls<Input>, BookDetails),
    Ods(Ods<Input>, BookDetails),
}

impl Book {
    fn open(mut container: Container) -> Result<Self> {
        let mut magic = [0; 2];
        container.clone().read_exact(&mut magic)?;
        if &magic != b"PK" {
            let details = read_xls_details(&check_xls(&container)?);
            let mut options = XlsOptions::default();
            options.max_cells = XLS_CELL_COUNT_MAX;
            return match Xls::new_with_options(container.reader(), options) {
                Err(XlsError::CellLimitExceeded { max, .. }) => too_large(&format!("it has more than {max} cells")),
                book => Ok(Book::Xls(book?, details)),
            };
        }
        let mut archive = container.open_archive()?;
        match document_kind(&archive) {
            Some("xlsx") => {
                let survey = check_workbook(&container, &mut archive)?;
                Ok(Book::Xlsx { book: Box::new(Xlsx::new(container.reader())?), survey })
            }
            Some("ods") => {
                check_workbook(&container, &mut archive)?;
                let details = read_ods_details(&mut archive)?;
                Ok(Book::Ods(Ods::new(container.reader())?, details))
            }
            Some(kind) => fail(Status::Unsupported, format!("it is {kind}; save it as .xlsx or CSV")),
            None => fail(Status::Unsupported, "it is a ZIP archive; unpack it first"),
        }
    }

    fn sheets(&self) -> &[calamine::Sheet] {
        match self {
            Book::Xlsx { book, .. } => book.sheets_metadata(),
            Book::Xls(book, _) => book.sheets_metadata(),
            Book::Ods(book, _) => book.sheets_metadata(),
        }
    }

    fn sheet_names(&self) -> Vec<String> {
        self.sheets().iter().map(|sheet| sheet.name.clone()).collect()
    }

    /// Returns the cells of a sheet and the workbook's number formats.
    fn cells(&mut self, name: &str, details: &SheetDetails) -> Result<(Cells<'_>, Rc<[NumberFormat]>)> {
        if self.sheets().iter().any(|sheet| sheet.name == name && sheet.typ != SheetType::WorkSheet) {
            return Ok((Cells::Loaded(Range::empty(), Dimensions::default(), 0), Rc::default()));
        }
        Ok(match self {
            Book::Xlsx { book, .. } => {
                let reader = Box::new(book.worksheet_cells_reader(name)?);
                let formats = formats_of_styles(reader.styles());
                (Cells::Streamed(reader), formats)
            }
            Book::Xls(book, all) => (Cells::load(book.worksheet_range(name)?, details)?, all.formats.clone()),
            Book::Ods(book, all) => (Cells::load(book.worksheet_range(name)?, details)?, all.formats.clone()),
        })
    }

    /// Moves the details of a sheet out of the workbook, so call it once per sheet.
    fn take_details(&mut self, index: usize) -> Result<SheetDetails> {
        let sheet = self.sheets()[index].clone();
        let take = |all: &mut BookDetails| all.sheets.get_mut(index).map(std::mem::take).unwrap_or_default();
        let mut details = SheetDetails::default();
        match self {
            _ if sheet.typ != SheetType::WorkSheet => {}
            Book::Xlsx { book, survey } => {
                if survey.may_span_rows {
                    details.add_merged_ranges(&book.merge_cells_by_sheet_name(&sheet.name)?);
                }
                if survey.formulas.may_be_uncomputed() {
                    details.uncomputed = survey.formulas.find_uncomputed(book.worksheet_cells_reader(&sheet.name)?)?;
                }
            }
            Book::Xls(book, all) => {
                details = take(all);
                details.add_merged_ranges(&book.merge_cells_by_sheet_name(&sheet.name)?);
            }
            Book::Ods(_, all) => details = take(all),
        }
        Ok(details)
    }
}

fn formats_of_styles(styles: &[Style]) -> Rc<[NumberFormat]> {
    let mut parsed = BTreeMap::new();
    let format_of =
        |style: &Style| match style.number_format.as_ref().map(|format| (format.format_id, &format.format_code)) {
            // If the file omits these formats, their currency is the reader's, and calamine supplies an unquoted dollar.
            Some((Some(42 | 44), code)) if code.starts_with("_($* ") => NumberFormat::default(),
            Some((id, code)) => parsed.entry(id).or_insert_with(|| NumberFormat::parse(code)).clone(),
            None => NumberFormat::default(),
        };
    styles.iter().map(format_of).collect()
}

struct SheetCell<'a> {
    cell: calamine::Cell<DataRef<'a>>,
    /// An index into the workbook's formats.
    format: Option<usize>,
}

enum Cells<'a> {
    Streamed(Box<XlsxCellReader<'a, Input>>),
    /// The values of the sheet, the area to read, and the index of the next cell in that area.
    Loaded(Range<Data>, Dimensions, u32),
}

impl<'a> Cells<'a> {
    /// calamine's range ends with the last value, but uncomputed formulas can lie outside it.
    fn load(range: Range<Data>, details: &SheetDetails) -> Result<Self> {
        let mut corners = range.start().into_iter().chain(range.end()).chain(details.uncomputed.corners());
        let first = corners.next().unwrap_or_default();
        let area = corners.fold(Dimensions::new(first, first), |Dimensions { start, end }, (row, column)| {
            Dimensions::new((start.0.min(row), start.1.min(column)), (end.0.max(row), end.1.max(column)))
        });
        check_loaded_size(area.len().saturating_mul(size_of::<Data>() as u64))?;
        Ok(Cells::Loaded(range, area, 0))
    }

    fn next_cell(&mut self, details: &SheetDetails) -> Result<Option<SheetCell<'a>>> {
        let (range, area, index) = match self {
            Cells::Streamed(reader) => {
                let Some((cell, style)) = reader.next_cell_with_style_id()? else { return Ok(None) };
                return Ok(Some(SheetCell { cell, format: Some(style) }));
            }
            Cells::Loaded(range, area, index) => (range, area, index),
        };
        let width = area.end.1 - area.start.1 + 1;
        let position = (area.start.0 + *index / width, area.start.1 + *index % width);
        if position.0 > area.end.0 {
            return Ok(None);
        }
        *index += 1;
        let value = match range.get_value(position).cloned() {
            None | Some(Data::Empty) => DataRef::Empty,
            Some(Data::Int(value)) => DataRef::Int(value),
            Some(Data::Float(value)) => DataRef::Float(value),
            Some(Data::String(value)) => DataRef::String(value),
            Some(Data::Bool(value)) => DataRef::Bool(value),
            Some(Data::DateTime(value)) => DataRef::DateTime(value),
            Some(Data::DateTimeIso(value)) => DataRef::DateTimeIso(value),
            Some(Data::DurationIso(value)) => DataRef::DurationIso(value),
            Some(Data::Error(value)) => DataRef::Error(value),
        };
        Ok(Some(SheetCell { cell: calamine::Cell::new(position, value), format: details.formats.get(position) }))
    }
}

/// One pass over a sheet.
struct Pass<'a> {
    cells: Cells<'a>,
    formats: Rc<[NumberFormat]>,
    next: Option<SheetCell<'a>>,
    /// By column: the last row and the top cell of a merged range that has started.
    merged: BTreeMap<u32, (u32, SheetCell<'a>)>,
    output_size: u64,
}

impl<'a> Pass<'a> {
    fn new(book: &'a mut Book, sheet: &str, details: &SheetDetails) -> Result<Self> {
        let (cells, formats) = book.cells(sheet, details)?;
        let mut pass = Pass { cells, formats, next: None, merged: BTreeMap::new(), output_size: 0 };
        pass.advance(details)?;
        Ok(pass)
    }

    /// Moves to the next cell that has a value or an uncomputed formula.
    fn advance(&mut self, details: &SheetDetails) -> Result<()> {
        loop {
            self.next = self.cells.next_cell(details)?;
            let Some(SheetCell { cell, .. }) = &mut self.next else { return Ok(()) };
            if details.uncomputed.get(cell.get_position()).is_some() {
                let error = DataRef::Error(CellErrorType::Other("#UNCOMPUTED".into()));
                *cell = calamine::Cell::new(cell.get_position(), error);
            }
            match cell.get_value() {
                DataRef::Empty | DataRef::SharedString("") => {}
                DataRef::String(text) if text.is_empty() => {}
                _ => return Ok(()),
            }
        }
    }

    fn next_row_index(&self) -> Option<u32> {
        self.next.as_ref().map(|next| next.cell.get_position().0)
    }

    fn store(&self, SheetCell { cell, format }: &SheetCell, is_merged: bool, row: &mut Row) -> Result<()> {
        row.set(cell.get_position().1, cell.get_value(), format.and_then(|index| self.formats.get(index)), is_merged)
    }

    fn read_row(&mut self, index: u32, details: &SheetDetails, row: &mut Row) -> Result<()> {
        row.number = u64::from(index) + 1;
        self.merged.retain(|_, (last_row, _)| *last_row >= index);
        for (_, top) in self.merged.values() {
            self.store(top, true, row)?;
        }
        while let Some(next) = self.next.take_if(|next| next.cell.get_position().0 == index) {
            self.store(&next, false, row)?;
            if let Some(last_row) = details.merged.get(&next.cell.get_position()) {
                self.merged.insert(next.cell.get_position().1, (*last_row, next));
            }
            self.advance(details)?;
        }
        if self.next_row_index().is_some_and(|next| next < index) {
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
    details: SheetDetails,
    row: Row,
}

fn select_sheet(book: &mut Book, wanted: &str) -> Result<(usize, SheetDetails)> {
    let names = book.sheet_names();
    let list = names.join(", ");
    if !wanted.is_empty() {
        let by_name = names.iter().position(|name| name.to_lowercase() == wanted.to_lowercase());
        let by_trimmed_name = names.iter().position(|name| name.trim() == wanted);
        let by_position = wanted.parse::<usize>().ok().and_then(|position| position.checked_sub(1));
        return match by_name.or(by_trimmed_name).or(by_position) {
            Some(index) if index < names.len() => Ok((index, book.take_details(index)?)),
            _ => fail(Status::NotFound, format!("it has no sheet \"{wanted}\"; set `sheet` to one of: {list}")),
        };
    }
    let is_visible =
        |sheet: &calamine::Sheet| sheet.visible == SheetVisible::Visible && sheet.typ == SheetType::WorkSheet;
    let visible: Vec<usize> = (0..names.len()).filter(|&index| is_visible(&book.sheets()[index])).collect();
    // The search is bounded, because any number of sheets can refer to one large, empty part.
    for &index in visible.iter().take(16) {
        let details = book.take_details(index)?;
        if Pass::new(book, &names[index], &details)?.next.is_some() {
            return Ok((index, details));
        }
    }
    match visible.first() {
        Some(&index) => Ok((index, SheetDetails::default())),
        None => fail(Status::NotFound, format!("it has no visible worksheet; set `sheet` to one of: {list}")),
    }
}

impl Workbook {
    fn open(container: Container, sheet: &str, size_max: usize) -> Result<Self> {
        let mut book = Book::open(container.clone())?;
        container.allow_growth(SHEET_MEMORY_MAX);
        let (selected, details) = select_sheet(&mut book, sheet)?;
        let names = book.sheet_names();
        let (format, is_1904) = match &book {
            Book::Xlsx { book, .. } => (0, book.has_1904_epoch()),
            Book::Xls(book, _) => (1, book.has_1904_epoch()),
            Book::Ods(..) => (2, false),
        };
        container.allow_growth(SHEET_MEMORY_MAX);
        Ok(Workbook {
            pass: None,
            row: Row { size_max, is_1904, ..Row::default() },
            details,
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
        self.pass = Some(Pass::new(unsafe { &mut *self.book.get() }, &self.names[self.selected], &self.details)?);
        Ok(())
    }
}

#[unsafe(no_mangle)]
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

#[unsafe(no_mangle)]
extern "C" fn tables_workbook_next(workbook: &mut Workbook, view: &mut RowView) -> c_int {
    guard(|| {
        let Workbook { pass: Some(pass), details, row, .. } = workbook else {
            return fail(Status::Invalid, "the sheet is not open");
        };
        row.text.clear();
        row.cells.clear();
        while row.cells.is_empty() {
            let Some(index) = pass.next_row_index() else { break };
            pass.read_row(index, details, row)?;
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

#[unsafe(no_mangle)]
extern "C" fn tables_workbook_rewind(workbook: &mut Workbook) -> c_int {
    guard(|| workbook.rewind())
}

#[unsafe(no_mangle)]
extern "C" fn tables_workbook_free(workbook: Option<Box<Workbook>>) {
    free(workbook);
}
