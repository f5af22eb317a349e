// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Streams the rows of one sheet of an xlsx workbook.
use crate::abi::{fail, free, guard, Result, Status, Text};
use crate::workbook_limits::{check_workbook, too_large, UNPACKED_SIZE_MAX};
use crate::workbook_row::{Cell, Row};
use calamine::{DataRef, Reader, SheetType, SheetVisible, Xlsx, XlsxCellReader};
use std::cell::UnsafeCell;
use std::collections::BTreeMap;
use std::ffi::c_int;
use std::fs::File;
use std::io::{BufReader, Seek};
use std::rc::Rc;

type Book = Xlsx<BufReader<File>>;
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
}

/// One pass over a sheet.
struct Pass<'a> {
    cells: XlsxCellReader<'a, BufReader<File>>,
    next: Option<calamine::Cell<DataRef<'a>>>,
    /// By column: the last row and the value of a merged range that has started.
    merged: BTreeMap<u32, (u32, DataRef<'a>)>,
    output_size: u64,
}

impl<'a> Pass<'a> {
    fn new(book: &'a mut Book, sheet: &str) -> Result<Self> {
        let mut pass =
            Pass { cells: book.worksheet_cells_reader(sheet)?, next: None, merged: BTreeMap::new(), output_size: 0 };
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
    let visible: Vec<usize> = (0..names.len()).filter(|&index| is_visible(&book.sheets_metadata()[index])).collect();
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
    fn open(mut file: File, sheet: &str, size_max: usize) -> Result<Self> {
        let merges = check_workbook(&file)?;
        file.rewind()?;
        let mut book = Book::new(BufReader::new(file))?;
        let selected = select_sheet(&mut book, sheet)?;
        let names = book.sheet_names();
        let ranges = if merges.may_span_rows { book.merge_cells_by_sheet_name(&names[selected])? } else { Vec::new() };
        Ok(Workbook {
            pass: None,
            row: Row { size_max, is_1904: book.has_1904_epoch(), ..Row::default() },
            book: Rc::new(UnsafeCell::new(book)),
            name_views: names.iter().map(|name| Text::new(name.as_bytes())).collect(),
            names,
            selected,
            ranges: ranges
                .iter()
                .filter(|range| range.end.0 > range.start.0)
                .map(|range| (range.start, range.end.0))
                .collect(),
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
        let mut opened = Box::new(Workbook::open(File::open(path.path())?, sheet.str()?, row_size_max)?);
        opened.rewind()?;
        *sheets = Sheets { names: opened.name_views.as_ptr(), count: opened.names.len(), selected: opened.selected };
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
