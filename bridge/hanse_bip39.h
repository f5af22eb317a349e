/* SPDX-License-Identifier: Apache-2.0
 * Copyright the Hanse authors
 * BIP-39 mnemonics, through the crate bip39. Text is UTF-8. A language is an index below BRIDGE_BIP39_LANGUAGES, in the
 * order English, simplified Chinese, traditional Chinese, Czech, French, Italian, Japanese, Korean, Portuguese,
 * Spanish. */
#ifndef HANSE_BIP39_H
#define HANSE_BIP39_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

enum { BRIDGE_BIP39_LANGUAGES = 10, BRIDGE_BIP39_WORDS = 2048 };

/* Returns a word of a language's list, which is static and not terminated. `index` is below BRIDGE_BIP39_WORDS. */
const char* bridge_bip39_word(size_t language, size_t index, size_t* size);

/* Writes the word indices for 16 to 32 bytes of entropy, and returns their number, or 0 for an invalid size. */
size_t bridge_bip39_encode(const uint8_t* entropy, size_t size, uint16_t indices[24]);

/* Writes the NFKD form of `text` if it fits in `capacity`, and returns its size. Invalid UTF-8 becomes U+FFFD. */
size_t bridge_bip39_normalize(const char* text, size_t size, char* out, size_t capacity);

/* Writes the seed and returns 1, or returns 0 if the mnemonic is invalid. Both texts must be in NFKD form. */
int bridge_bip39_seed(size_t language, const char* words, size_t words_size, const char* passphrase,
                      size_t passphrase_size, uint8_t seed[64]);

#ifdef __cplusplus
}
#endif

#endif
