// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! Converts text to UTF-8 in chunks, which may end inside a character.
use crate::abi::{Status, Text, fail, free, guard};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{DecoderResult, Encoding};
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

#[unsafe(no_mangle)]
unsafe extern "C" fn tables_is_east_asian(sample: Text) -> bool {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(sample.bytes(), false);
    !detector.guess(None, Utf8Detection::Deny).is_single_byte()
}
