// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Reads the number formats of an .ods workbook. A cell names a cell style, which names a data style or inherits one.
//! A data style maps some values, usually those that are not negative, to other data styles.
use crate::abi::Result;
use crate::number_format::{Condition, DIGITS, FORMAT_LENGTH_MAX, NumberFormat};
use quick_xml::XmlVersion;
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::{BytesStart, Event};
use std::collections::HashMap;

/// Encloses a currency symbol in `DataStyle::shown`.
const SYMBOL: char = '\x01';
const PARENT_COUNT_MAX: usize = 16;
const MAP_COUNT_MAX: usize = 3;

/// Returns the decoded value of an attribute, or an empty string.
pub fn attribute(tag: &BytesStart, name: &str) -> Result<String> {
    let Some(attribute) = tag.try_get_attribute(name)? else { return Ok(String::new()) };
    Ok(attribute.normalized_value(XmlVersion::Implicit1_0)?.into_owned())
}

#[derive(Default)]
struct DataStyle {
    shown: String,
    maps: Vec<(Condition, String)>,
}

impl DataStyle {
    /// Returns the shown text with the currency's code, if there is one, in place of the symbol.
    fn shown_with(&self, currency: &str) -> String {
        let shown: String = self.shown.chars().take(FORMAT_LENGTH_MAX).collect();
        let currency: String = currency.chars().take(FORMAT_LENGTH_MAX).collect();
        let mut parts: Vec<&str> = shown.split(SYMBOL).collect();
        match parts.get_mut(1) {
            _ if currency.is_empty() => {}
            Some(symbol) => *symbol = &currency,
            None => parts.insert(0, &currency),
        }
        parts.join(" ")
    }
}

#[derive(Default)]
pub struct OdsStyles {
    /// Maps the name of a cell style to the names of its data style and its parent.
    cell_styles: HashMap<String, (String, String)>,
    data_styles: HashMap<String, DataStyle>,
    open_style: Option<(String, DataStyle)>,
    is_in_literal: bool,
}

impl OdsStyles {
    /// Handles an event of styles.xml or content.xml, in which empty elements must be expanded.
    pub fn add_event(&mut self, event: &Event) -> Result<()> {
        let is_data_style = |name: &str| name.starts_with("number:") && name.ends_with("-style");
        let Some((_, style)) = &mut self.open_style else {
            let Event::Start(tag) = event else { return Ok(()) };
            if is_data_style(tag.name().0) {
                self.open_style = Some((attribute(tag, "style:name")?, DataStyle::default()));
            } else if tag.name().0 == "style:style" && attribute(tag, "style:family")? == "table-cell" {
                let names = (attribute(tag, "style:data-style-name")?, attribute(tag, "style:parent-style-name")?);
                self.cell_styles.insert(attribute(tag, "style:name")?, names);
            }
            return Ok(());
        };
        match event {
            Event::Start(tag) => match tag.name().0 {
                "number:text" | "number:embedded-text" => self.is_in_literal = true,
                "number:currency-symbol" => {
                    self.is_in_literal = true;
                    style.shown.push(SYMBOL);
                }
                "number:number" | "number:scientific-number" | "number:fraction" => style.shown.push(DIGITS),
                "style:map" if style.maps.len() < MAP_COUNT_MAX => {
                    let condition = attribute(tag, "style:condition")?;
                    let condition = Condition::parse(condition.trim_start_matches("value()").trim_start());
                    style.maps.extend(condition.zip(Some(attribute(tag, "style:apply-style-name")?)));
                }
                _ => {}
            },
            Event::End(tag) if is_data_style(tag.name().0) => self.data_styles.extend(self.open_style.take()),
            Event::End(tag) => {
                self.is_in_literal = false;
                style.shown.extend((tag.name().0 == "number:currency-symbol").then_some(SYMBOL));
            }
            Event::Text(text) if self.is_in_literal => style.shown.push_str(text),
            Event::GeneralRef(name) if self.is_in_literal => {
                style.shown.extend(name.resolve_char_ref()?);
                style.shown.extend(resolve_predefined_entity(name));
            }
            _ => {}
        }
        Ok(())
    }

    /// `currency` is the cell's ISO code, or empty.
    pub fn format_of(&self, cell_style: &str, currency: &str) -> NumberFormat {
        let ancestors = std::iter::successors(self.cell_styles.get(cell_style), |names| self.cell_styles.get(&names.1));
        let style = ancestors.take(PARENT_COUNT_MAX).find_map(|names| self.data_styles.get(&names.0));
        let plain = DataStyle::default();
        let style = style.unwrap_or(&plain);
        let mut format = NumberFormat::default();
        for (condition, name) in &style.maps {
            format.add_section(Some(*condition), &self.data_styles.get(name).unwrap_or(&plain).shown_with(currency));
        }
        format.add_section(None, &style.shown_with(currency));
        format
    }
}
