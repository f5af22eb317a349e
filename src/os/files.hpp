// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads small files whole, and writes them so that a crash leaves either the old or the new content. All functions
// block, and their errors name the path.
#pragma once

#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse {

constexpr std::size_t kSmallFileSizeMax = 4u << 20;
constexpr unsigned kSecretMode = 0600, kPublicMode = 0644;

// Returns the file's bytes. Errors: io, too_large.
Result<std::string> read_small_file(const std::string& path);
// Does the same with another limit. Do not read through std::istreambuf_iterator, which throws on a read error.
Result<std::string> read_whole_file(const std::string& path, std::size_t size_max = SIZE_MAX);
// Returns a file that people edit, normalised by decode_text(). Errors: io, too_large, bad_encoding.
Result<std::string> read_text_file(const std::string& path);

// Creates a temporary file with `mode`, syncs it, renames it over `path` and syncs the directory. Without `durable`
// nothing is synced, which suits files that mean nothing after a reboot. Errors: io.
Result<void> write_small_file(const std::string& path, std::string_view text, unsigned mode, bool durable = true);
// Writes all of `text` to an open file and syncs it. `path` is used only in the error. Errors: io.
Result<void> write_and_sync(int descriptor, std::string_view text, const std::string& path);
// Makes a file's content or a directory's entries durable. Errors: io.
Result<void> sync_path(const std::string& path);

}  // namespace hanse
