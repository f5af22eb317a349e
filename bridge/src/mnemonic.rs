// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
//! The functions of `hanse_bip39.h`.
use bip39::{Language, Mnemonic};
use std::borrow::Cow;
use std::slice::from_raw_parts;

unsafe fn text<'a>(data: *const u8, size: usize) -> Cow<'a, str> {
    String::from_utf8_lossy(if size == 0 { &[] } else { from_raw_parts(data, size) })
}

/// # Safety
/// The indices are in range, and `size` is writable.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_bip39_word(language: usize, index: usize, size: *mut usize) -> *const u8 {
    let word = Language::ALL[language].word_list()[index];
    *size = word.len();
    word.as_ptr()
}

/// # Safety
/// `entropy` points to `size` bytes, and `indices` to 24 elements.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_bip39_encode(entropy: *const u8, size: usize, indices: *mut u16) -> usize {
    let Ok(mnemonic) = Mnemonic::from_entropy(from_raw_parts(entropy, size)) else { return 0 };
    for (at, index) in mnemonic.word_indices().enumerate() {
        *indices.add(at) = index as u16;
    }
    mnemonic.word_count()
}

/// # Safety
/// `data` points to `size` bytes, and `out` to `capacity` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_bip39_normalize(data: *const u8, size: usize, out: *mut u8, capacity: usize) -> usize {
    let mut normalized = text(data, size);
    Mnemonic::normalize_utf8_cow(&mut normalized);
    if normalized.len() <= capacity {
        out.copy_from_nonoverlapping(normalized.as_ptr(), normalized.len());
    }
    normalized.len()
}

/// # Safety
/// `language` is in range, each text has the given size, and `seed` points to 64 bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn bridge_bip39_seed(
    language: usize,
    words: *const u8,
    words_size: usize,
    passphrase: *const u8,
    passphrase_size: usize,
    seed: *mut [u8; 64],
) -> i32 {
    let Ok(mnemonic) = Mnemonic::parse_in_normalized(Language::ALL[language], &text(words, words_size)) else {
        return 0;
    };
    *seed = mnemonic.to_seed_normalized(&text(passphrase, passphrase_size));
    1
}
