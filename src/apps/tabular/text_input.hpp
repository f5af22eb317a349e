// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a file in chunks, either as bytes or converted to UTF-8.
#pragma once

#include "apps/tabular/bridge_status.hpp"
#include "apps/tabular/reader.hpp"

namespace hanse::tabular {

constexpr std::size_t kChunkSize = std::size_t{128} << 10;

class InputFile {
 public:
  // Rejects anything except a regular file. Errors: io.
  static Result<InputFile> open(const std::string& path, std::string_view name);
  InputFile(InputFile&& other) noexcept;
  ~InputFile();

  // Returns up to kChunkSize bytes, which are valid until the next call. They are empty only at the end. Errors: io.
  Result<std::string_view> read(std::uint64_t offset);
  const std::string& name() const { return name_; }  // printable

 private:
  InputFile() = default;
  int descriptor_ = -1;
  std::string name_;
  std::string chunk_;
};

using DecoderPtr = std::unique_ptr<HanseDecoder, void (*)(HanseDecoder*)>;

// Counts LF, CRLF and CR as one line break each.
std::size_t count_line_breaks(std::string_view text);

// A window on the decoded text. A parser consumes whole rows, and extends the window when a row is incomplete.
class TextInput {
 public:
  TextInput(InputFile file, Encoding encoding, std::size_t row_size_max);

  // The view is valid until extend() or rewind(). It never ends between a CR and its LF.
  std::string_view window() const;
  bool reaches_end() const { return reaches_end_; }
  std::uint64_t line() const { return line_; }  // of the window's first character
  const std::string& name() const { return file_.name(); }

  void consume(std::size_t size, std::size_t line_breaks);
  // At least doubles the window, so that parsing a long row repeatedly takes linear time. The window stops before an
  // invalid sequence, and the following call fails. Errors: io, bad_encoding.
  Result<void> extend();
  // Consumes a line and returns it without its line break, or returns nothing at the end. The view is valid until the
  // next call. Errors: io, bad_encoding, too_large.
  Result<std::optional<std::string_view>> read_line();
  // Errors: too_large.
  Result<void> check_row_size(std::size_t size) const;
  void rewind();

 private:
  InputFile file_;
  Encoding encoding_;
  std::size_t row_size_max_;
  DecoderPtr decoder_;
  std::string text_;
  std::size_t start_ = 0;
  std::uint64_t offset_ = 0;
  std::uint64_t line_ = 1;
  bool reaches_end_ = false;
  bool is_invalid_ = false;
};

}  // namespace hanse::tabular
