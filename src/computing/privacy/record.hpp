// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The envelope of group-signature-lib's keys and signatures: Base64 of a JSON object whose members are plain texts. The
// reader is ours, because what it accepts is consensus and must not follow the version of a library.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "base/encoding/base64.hpp"
#include "base/result.hpp"

namespace hanse::privacy {

using Record = std::map<std::string, std::string, std::less<>>;

// RFC 4648 §4; the padding may be missing. `what` names the text in errors: too_large, bad_encoding.
Result<std::string> from_base64(std::string_view text, std::string_view what, std::size_t size_max);

std::string encode_record(const Record& record);
// Values must be digits or strings without escapes. Duplicate names are rejected, because parsers disagree on them.
Result<Record> decode_record(std::string_view text, std::string_view what, std::size_t size_max);

std::string_view member(const Record& record, std::string_view name);  // Returns an empty view if it is absent.

}  // namespace hanse::privacy
