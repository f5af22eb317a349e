// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Splits XML or OFX's SGML into tags. It does not check their nesting, and never expands a declared entity.
use crate::abi::{fail, free, guard, Result, Status, Text};
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::Event;
use quick_xml::Reader;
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
}

#[derive(Default)]
struct Scanner {
    tags: Vec<Tag>,
    text: String,
}

impl Scanner {
    /// `content` is what the angle brackets enclose, without slashes.
    fn add_tag(&mut self, content: &str, is_end: bool, end: u64) -> Result<()> {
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
            end: end as usize,
            is_end,
        });
        Ok(())
    }

    fn scan(&mut self, input: &str) -> Result<()> {
        self.tags.clear();
        self.text.clear();
        let mut reader = Reader::from_str(input);
        let config = reader.config_mut();
        config.allow_dangling_amp = true;
        config.allow_unmatched_ends = true;
        config.check_end_names = false;
        // The events of a string borrow from it. An error means that the input ends within markup.
        loop {
            match reader.read_event() {
                Ok(Event::Start(tag)) => self.add_tag(&tag, false, reader.buffer_position())?,
                Ok(Event::End(tag)) => self.add_tag(&tag, true, reader.buffer_position())?,
                Ok(Event::Empty(tag)) => {
                    self.add_tag(&tag, false, reader.buffer_position())?;
                    self.add_tag(&tag, true, reader.buffer_position())?;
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

#[no_mangle]
extern "C" fn tables_xml_create() -> Box<Scanner> {
    Box::default()
}

#[no_mangle]
unsafe extern "C" fn tables_xml_scan(scanner: &mut Scanner, input: Text, tags: &mut Tags) -> c_int {
    guard(|| {
        scanner.scan(input.str()?)?;
        *tags = Tags { tags: scanner.tags.as_ptr(), count: scanner.tags.len(), text: scanner.text.as_ptr() };
        Ok(())
    })
}

#[no_mangle]
extern "C" fn tables_xml_free(scanner: Option<Box<Scanner>>) {
    free(scanner);
}
