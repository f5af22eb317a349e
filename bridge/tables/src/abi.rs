// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Errors, borrowed memory and the panic guard of the C ABI.
use std::cell::RefCell;
use std::ffi::{OsStr, c_int};
use std::os::unix::ffi::OsStrExt;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

pub enum Status {
    Io = 1,
    Invalid,
    TooLarge,
    Unsupported,
    NotFound,
}

pub struct Error(pub Status, pub String);
pub type Result<T> = std::result::Result<T, Error>;

impl<E: std::error::Error + 'static> From<E> for Error {
    fn from(error: E) -> Self {
        let system_error = std::iter::successors(Some(&error as &dyn std::error::Error), |cause| (*cause).source())
            .filter_map(|cause| match cause.downcast_ref() {
                Some(rust_xlsxwriter::XlsxError::IoError(inner)) => Some(inner), // It is not listed as a source.
                _ => cause.downcast_ref::<std::io::Error>(),
            })
            .find(|cause| cause.raw_os_error().is_some());
        match system_error {
            Some(cause) => Error(Status::Io, cause.to_string()),
            None => Error(Status::Invalid, error.to_string()),
        }
    }
}

pub fn fail<T>(status: Status, message: impl Into<String>) -> Result<T> {
    Err(Error(status, message.into()))
}

#[repr(C)]
#[derive(Clone, Copy)]
pub struct Text {
    data: *const u8,
    size: usize,
}

impl Text {
    pub fn new(bytes: &[u8]) -> Self {
        Text { data: bytes.as_ptr(), size: bytes.len() }
    }

    pub unsafe fn bytes(&self) -> &[u8] {
        slice(self.data, self.size)
    }

    pub unsafe fn str(&self) -> Result<&str> {
        Ok(std::str::from_utf8(self.bytes())?)
    }

    pub unsafe fn path(&self) -> &Path {
        Path::new(OsStr::from_bytes(self.bytes()))
    }
}

/// Accepts a null pointer for an empty slice.
pub unsafe fn slice<'a, T>(data: *const T, count: usize) -> &'a [T] {
    if count == 0 {
        return &[];
    }
    std::slice::from_raw_parts(data, count)
}

thread_local! {
    static MESSAGE: RefCell<String> = const { RefCell::new(String::new()) };
    static CAUSE: RefCell<Option<Error>> = const { RefCell::new(None) };
}

/// Makes the current exported function fail with this error, even if a library wraps or ignores the returned one.
pub fn abort_read(error: Error) -> std::io::Error {
    CAUSE.set(Some(error));
    std::io::Error::other("aborted")
}

/// Runs the body of an exported function and returns its status.
pub fn guard(body: impl FnOnce() -> Result<()>) -> c_int {
    let result = catch_unwind(AssertUnwindSafe(body)).unwrap_or_else(|_| fail(Status::Invalid, "unexpected data"));
    match CAUSE.take().map_or(result, Err) {
        Ok(()) => 0,
        Err(Error(status, message)) => {
            MESSAGE.set(message);
            status as c_int
        }
    }
}

pub fn free<T>(handle: Option<Box<T>>) {
    let _ = catch_unwind(AssertUnwindSafe(|| drop(handle)));
}

#[unsafe(no_mangle)]
extern "C" fn tables_error() -> Text {
    MESSAGE.with_borrow(|message| Text::new(message.as_bytes()))
}
