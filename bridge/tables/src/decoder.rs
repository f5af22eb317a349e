// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Guesses the encoding of text, and converts it to UTF-8 in chunks, which may end inside a character.
use crate::abi::{Status, Text, fail, free, guard};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{DecoderResult, Encoding, GB18030, UTF_8, WINDOWS_1252};
use std::ffi::c_int;

struct Decoder {
    inner: encoding_rs::Decoder,
    output: String,
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_decoder_create(label: Text, decoder: *mut Box<Decoder>) -> c_int {
    guard(|| {
        let Some(encoding) = Encoding::for_label(label.bytes()) else {
            return fail(Status::Unsupported, "unknown encoding");
        };
        decoder.write(Box::new(Decoder { inner: encoding.new_decoder_with_bom_removal(), output: String::new() }));
        Ok(())
    })
}

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_decoder_decode(
    decoder: &mut Decoder,
    input: Text,
    is_last: bool,
    output: &mut Text,
) -> c_int {
    guard(|| {
        let input = input.bytes();
        decoder.output.clear();
        decoder.output.reserve(decoder.inner.max_utf8_buffer_length_without_replacement(input.len()).unwrap_or(0));
        let (result, _) = decoder.inner.decode_to_string_without_replacement(input, &mut decoder.output, is_last);
        *output = Text::new(decoder.output.as_bytes());
        match result {
            DecoderResult::InputEmpty => Ok(()),
            _ => fail(Status::Invalid, "invalid byte sequence"),
        }
    })
}

#[unsafe(no_mangle)]
extern "C" fn tables_decoder_free(decoder: Option<Box<Decoder>>) {
    free(decoder);
}

/// Returns true if each run of bytes above ASCII may be GB2312, and none is inside a Latin word, as in "Größe".
fn may_be_gb2312(mut line: &[u8]) -> bool {
    loop {
        line = match line {
            [] => return true,
            [0..=0x7F, rest @ ..] => rest,
            [_, _, b'a'..=b'z', ..] => return false,
            [0xA1..=0xF7, 0xA1..=0xFE, rest @ ..] => rest,
            _ => return false,
        };
    }
}

fn guess_line(line: &[u8]) -> Option<&'static Encoding> {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(line, true);
    match detector.guess(None, Utf8Detection::Allow).name() {
        "UTF-8" => Some(UTF_8),
        // A short Western text may pass for any Latin code page, and a no-break space with a euro sign for IBM866.
        // So may a single Chinese word.
        "windows-1250" | "windows-1252" | "windows-1254" | "windows-1257" | "windows-1258" | "ISO-8859-2"
        | "ISO-8859-4" | "ISO-8859-13" | "IBM866" => (!may_be_gb2312(line)).then_some(WINDOWS_1252),
        _ => Some(GB18030),
    }
}

/// One invalid byte makes chardetng rule an encoding out, so the lines vote. A tie goes to the stricter encoding.
#[unsafe(no_mangle)]
unsafe extern "C" fn tables_guess_encoding(sample: Text) -> Text {
    let lines = sample.bytes().split(|byte| b"\r\n".contains(byte)).filter(|line| !line.is_ascii());
    let votes: Vec<_> = lines.take(200).map(guess_line).collect();
    let count = |encoding: &&Encoding| votes.iter().filter(|vote| **vote == Some(*encoding)).count();
    let winner = [WINDOWS_1252, GB18030, UTF_8].into_iter().max_by_key(count).unwrap_or(UTF_8);
    let is_ambiguous = !votes.is_empty() && count(&winner) == 0;
    Text::new(if is_ambiguous { b"" } else { winner.name().as_bytes() })
}
