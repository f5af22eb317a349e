// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Splits XML or OFX's SGML into tags. It does not check their nesting, and never expands a declared entity.
use crate::abi::{Result, Status, Text, fail, free, guard};
use quick_xml::Reader;
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::Event;
use std::ffi::c_int;

#[repr(C)]
struct Tag {
    name: Text,
    attributes: Text,
    text_start: usize,
    text_size: usize,
    end: usize,
    is_end: bool,
}

#[repr(C)]
struct Tags {
    tags: *const Tag,
    count: usize,
    text: *const u8,
    error_offset: usize,
}

#[derive(Default)]
struct Scanner {
    tags: Vec<Tag>,
    text: String,
    /// The offset of the latest markup or text in the input.
    offset: usize,
}

/// Returns true if the input starts with a `<` that cannot start markup, as in "Fee < 5".
fn starts_with_bare_bracket(input: &str) -> bool {
    let Some(rest) = input.strip_prefix('<') else { return false };
    let name = rest.strip_prefix(['/', '?', '!']).unwrap_or(rest);
    !(name.starts_with(|c: char| c.is_alphabetic() || c == '_' || c == ':')
        || rest.starts_with("!--")
        || rest.starts_with("!["))
}

fn make_reader(input: &str) -> Reader<&[u8]> {
    let mut reader = Reader::from_str(input);
    let config = reader.config_mut();
    config.allow_dangling_amp = true;
    config.allow_unmatched_ends = true;
    config.check_end_names = false;
    reader
}

impl Scanner {
    /// `content` is what the angle brackets enclose, without slashes.
    fn add_tag(&mut self, content: &str, is_end: bool, end: usize) -> Result<()> {
        let bytes = content.as_bytes();
        if bytes.contains(&b'<') {
            return fail(Status::Invalid, "a value has a < that is not written as &lt;");
        }
        let (name, attributes) = bytes.split_at(bytes.iter().position(|&byte| byte <= b' ').unwrap_or(bytes.len()));
        let name = &name[name.iter().rposition(|&byte| byte == b':').map_or(0, |colon| colon + 1)..];
        let text_start = self.tags.last().map_or(0, |tag| tag.text_start + tag.text_size);
        self.tags.push(Tag {
            name: Text::new(name),
            attributes: Text::new(attributes),
            text_start,
            text_size: self.text.len() - text_start,
            end,
            is_end,
        });
        Ok(())
    }

    fn scan(&mut self, input: &str) -> Result<()> {
        self.tags.clear();
        self.text.clear();
        let (mut start, mut reader) = (0, make_reader(input));
        loop {
            self.offset = start + reader.buffer_position() as usize;
            let rest = input.get(self.offset..).unwrap_or_default();
            // A new reader would drop U+FEFF as a byte-order mark, and not count it.
            if starts_with_bare_bracket(rest) || rest.starts_with('\u{FEFF}') {
                start = self.offset + rest.chars().next().map_or(0, char::len_utf8);
                self.text.push_str(&input[self.offset..start]);
                reader = make_reader(&input[start..]);
                continue;
            }
            let event = reader.read_event();
            let end = start + reader.buffer_position() as usize;
            // The events of a string borrow from it. An error means that the input ends within markup.
            match event {
                Ok(Event::Start(tag)) => self.add_tag(&tag, false, end)?,
                Ok(Event::End(tag)) => self.add_tag(&tag, true, end)?,
                Ok(Event::Empty(tag)) => {
                    self.add_tag(&tag, false, end)?;
                    self.add_tag(&tag, true, end)?;
                }
                Ok(Event::Text(text)) => self.text.push_str(&text),
                Ok(Event::CData(text)) => self.text.push_str(&text),
                Ok(Event::GeneralRef(name)) => match (name.resolve_char_ref(), resolve_predefined_entity(&name)) {
                    (Ok(Some(character)), _) => self.text.push(character),
                    (_, Some(text)) => self.text.push_str(text),
                    _ => self.text.extend(["&", &name, ";"]),
                },
                Ok(Event::Eof) | Err(_) => return Ok(()),
                Ok(_) => {}
            }
        }
    }
}

#[unsafe(no_mangle)]
extern "C" fn tables_xml_create() -> Box<Scanner> {
    Box::default()
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_xml_scan(scanner: &mut Scanner, input: Text, tags: &mut Tags) -> c_int {
    guard(|| {
        let result = scanner.scan(input.str()?);
        *tags = Tags {
            tags: scanner.tags.as_ptr(),
            count: scanner.tags.len(),
            text: scanner.text.as_ptr(),
            error_offset: scanner.offset,
        };
        result
    })
}

#[unsafe(no_mangle)]
extern "C" fn tables_xml_free(scanner: Option<Box<Scanner>>) {
    free(scanner);
}
