// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Finds the unit of a number: the literal text that its number format shows with it.
use std::cmp::Ordering;
use std::rc::Rc;

/// Stands for the digits in the text that a section shows.
pub const DIGITS: char = '\0';
/// Excel's limit on the length of a format, in characters.
pub const FORMAT_LENGTH_MAX: usize = 255;

/// A comparison such as `>=0`: the orderings that satisfy it, and the bound.
#[derive(Clone, Copy)]
pub struct Condition(&'static [Ordering], f64);

impl Condition {
    pub fn parse(text: &str) -> Option<Self> {
        use Ordering::{Equal, Greater, Less};
        let (operator, bound) = text.split_at(text.find(|c| !"<=>!".contains(c))?);
        let orderings: &[Ordering] = match operator {
            "<" => &[Less],
            "<=" => &[Less, Equal],
            "=" => &[Equal],
            ">=" => &[Equal, Greater],
            ">" => &[Greater],
            "<>" | "!=" => &[Less, Greater],
            _ => return None,
        };
        Some(Condition(orderings, bound.trim().parse().ok()?))
    }

    fn accepts(self, value: f64) -> bool {
        value.partial_cmp(&self.1).is_some_and(|ordering| self.0.contains(&ordering))
    }
}

#[derive(Clone)]
struct Section {
    condition: Option<Condition>,
    /// The units of a negative value, of zero and of a positive value. They differ only in a contradicting sign.
    units: [String; 3],
}

/// The first section whose condition accepts a value applies to it. Styles that have the same format share it.
#[derive(Clone, Default)]
pub struct NumberFormat(Rc<Vec<Section>>);

/// In Swiss and German usage, a dash after the decimal separator replaces the cents, and is no sign.
fn without_dash_for_cents(text: &str) -> String {
    [".-", ".\\-", ".\u{2013}", ".\\\u{2013}", ",-"].iter().fold(text.into(), |text, dash| text.replace(dash, ""))
}

/// Splits an Excel format code into the condition and the shown text of each section for numbers.
fn split_sections(code: &str) -> Vec<(Option<Condition>, String)> {
    let code: String = code.chars().take(FORMAT_LENGTH_MAX).collect();
    let mut sections = Vec::new();
    let (mut condition, mut shown, mut is_for_text) = (None, String::new(), false);
    let mut rest = code.chars();
    while let Some(character) = rest.next() {
        match character {
            ';' => sections.push((condition.take(), std::mem::take(&mut shown))),
            '"' => shown.extend(rest.by_ref().take_while(|&c| c != '"')),
            '\\' => shown.extend(rest.next()),
            '_' | '*' => shown.extend(rest.next().map(|_| ' ')),
            '[' => {
                let content: String = rest.by_ref().take_while(|&c| c != ']').collect();
                match content.strip_prefix('$').and_then(|currency| currency.split('-').next()) {
                    Some(symbol) => shown.extend([" ", symbol, " "]),
                    None => condition = Condition::parse(&content).or(condition),
                }
            }
            '@' => is_for_text = true,
            '0'..='9' | '#' | '?' | '.' | ',' | '/' => shown.push(DIGITS),
            'E' | 'e' if rest.as_str().starts_with(['+', '-']) => shown.extend(rest.next().map(|_| DIGITS)),
            'G' | 'g' if rest.as_str().to_ascii_lowercase().starts_with("eneral") => {
                shown.extend(rest.nth(5).map(|_| DIGITS));
            }
            _ => shown.push(character),
        }
    }
    if !is_for_text {
        sections.push((condition, shown));
    }
    sections.truncate(3);
    sections
}

impl NumberFormat {
    /// Parses a format code of .xlsx or .xls.
    pub fn parse(code: &str) -> Self {
        let sections = split_sections(&without_dash_for_cents(code));
        let defaults: &[&str] = match sections.len() {
            2 => &[">=0"],
            3 => &[">0", "<0"],
            _ => &[],
        };
        let mut format = NumberFormat::default();
        for (index, (condition, shown)) in sections.iter().enumerate() {
            format.add_section(condition.or_else(|| Condition::parse(defaults.get(index)?)), shown);
        }
        format
    }

    /// `shown` is the section's literal text, with `DIGITS` in place of the number.
    pub fn add_section(&mut self, condition: Option<Condition>, shown: &str) {
        const MINUS: [char; 3] = ['-', '\u{2212}', '\u{2013}'];
        let shown = without_dash_for_cents(shown);
        // The parentheses in `0" (USD)"` do not enclose the number, so they are no sign.
        let mut has_minus = shown.split(DIGITS).any(|run| run.matches('(').count() != run.matches(')').count());
        let mut pieces = Vec::new();
        for word in shown.split(|c: char| c.is_whitespace() || c == DIGITS || "()%+".contains(c)) {
            let piece = word.trim_matches(MINUS);
            has_minus |= piece.len() < word.len();
            if !piece.is_empty() {
                pieces.push(piece);
            }
        }
        let join = |sign: Option<&str>| pieces.iter().copied().chain(sign).collect::<Vec<_>>().join(" ");
        let has_plus = shown.contains('+') && !has_minus;
        let units = [join(has_plus.then_some("+")), join(None), join(has_minus.then_some("-"))];
        Rc::make_mut(&mut self.0).push(Section { condition, units });
    }

    pub fn unit_of(&self, value: f64) -> &str {
        let section = self.0.iter().find(|section| section.condition.is_none_or(|condition| condition.accepts(value)));
        section.map_or("", |section| &section.units[usize::from(value >= 0.0) + usize::from(value > 0.0)])
    }

    /// Returns true if no section has literal text or a sign.
    pub fn is_plain(&self) -> bool {
        self.0.iter().flat_map(|section| &section.units).all(String::is_empty)
    }
}
