// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads secrets from files, standard input or the terminal. They never come from arguments, which other users can see.
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse::key_tools {

constexpr const char* kStandardStream = "-";

struct SecretInput {
  std::string origin;  // names the source in errors
  std::string content;
};

// Reads a file, or standard input if `file` is "-". Without a file, it prompts at the terminal without echo. Text is
// decoded with decode_text(), and DER is returned unchanged. Errors: io, too_large, bad_encoding, bad_config.
Result<SecretInput> read_secret(const std::string& file, const std::string& prompt);

struct PassphraseSource {
  std::string file;
  bool should_prompt = false;
};

// Returns an empty string if neither source is set. A new passphrase is typed twice. Errors: those of read_secret().
Result<std::string> read_passphrase(const PassphraseSource& source, bool is_new);

// Creates a file that only its owner can read. Errors: in_use (the file exists), io.
Result<void> write_new_secret(const std::string& file, std::string_view content);

}  // namespace hanse::key_tools
