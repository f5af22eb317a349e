// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/text_input.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstring>

#include "base/check.hpp"

namespace hanse::tabular {

InputFile::InputFile(InputFile&& other) noexcept
    : descriptor_(std::exchange(other.descriptor_, -1)),
      name_(std::move(other.name_)),
      chunk_(std::move(other.chunk_)) {}

InputFile::~InputFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

Result<InputFile> InputFile::open(const std::string& path, std::string_view name) {
  InputFile file;
  file.name_ = printable(name);
  file.descriptor_ = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);  // a pipe would block otherwise
  struct stat status = {};
  if (file.descriptor_ < 0 || ::fstat(file.descriptor_, &status) != 0) {
    return fail(Code::io, "cannot read {}: {}", file.name_, std::strerror(errno));
  }
  if (S_ISDIR(status.st_mode)) return fail(Code::io, "cannot read {}: it is a directory", file.name_);
  if (!S_ISREG(status.st_mode)) {
    return fail(Code::io, "cannot read {}: it is a pipe or a device; save the data to a file first", file.name_);
  }
  return file;
}

Result<std::string_view> InputFile::read(std::uint64_t offset) {
  chunk_.resize(kChunkSize);
  for (;;) {
    const ssize_t size = ::pread(descriptor_, chunk_.data(), chunk_.size(), static_cast<off_t>(offset));
    if (size >= 0) return std::string_view(chunk_.data(), size);
    if (errno != EINTR) return fail(Code::io, "cannot read {}: {}", name_, std::strerror(errno));
  }
}

static DecoderPtr make_decoder(Encoding encoding) {
  HanseDecoder* decoder = nullptr;
  const int status = tables_decoder_create(to_bridge(name_of(encoding)), &decoder);
  CHECK(status == TABLES_OK);
  return {decoder, tables_decoder_free};
}

std::size_t count_line_breaks(std::string_view text) {
  std::size_t count = 0;
  char previous = 0;
  for (const char c : text) {
    if (c == '\r' || (c == '\n' && previous != '\r')) ++count;
    previous = c;
  }
  return count;
}

TextInput::TextInput(InputFile file, Encoding encoding, std::size_t row_size_max)
    : file_(std::move(file)), encoding_(encoding), row_size_max_(row_size_max), decoder_(make_decoder(encoding)) {}

std::string_view TextInput::window() const {
  std::string_view text = std::string_view(text_).substr(start_);
  if (!reaches_end_ && text.ends_with('\r')) text.remove_suffix(1);
  return text;
}

void TextInput::consume(std::size_t size, std::size_t line_breaks) {
  start_ += size;
  line_ += line_breaks;
}

Result<void> TextInput::extend() {
  text_.erase(0, std::exchange(start_, 0));
  if (is_invalid_) {
    return fail(Code::bad_encoding, "{}, line {}: the text is not valid {}; set `encoding`, or save the file as UTF-8",
                name(), line_ + count_line_breaks(text_), name_of(encoding_));
  }
  const std::size_t wanted = std::max(2 * text_.size(), kChunkSize);
  while (text_.size() < wanted && !reaches_end_ && !is_invalid_) {
    const std::string_view bytes = TRY(file_.read(offset_));
    tables_text output{};
    is_invalid_ = tables_decoder_decode(decoder_.get(), to_bridge(bytes), bytes.empty(), &output) != TABLES_OK;
    reaches_end_ = bytes.empty() && !is_invalid_;
    std::string_view text = from_bridge(output);
    if (offset_ == 0 && text.starts_with("\uFEFF")) text.remove_prefix(3);  // the decoder keeps the mark of GB18030
    text_ += text;
    offset_ += bytes.size();
  }
  if (reaches_end_ && text_.ends_with('\x1A')) text_.pop_back();  // the end-of-file mark of DOS and mainframe exports
  return {};
}

Result<std::optional<std::string_view>> TextInput::read_line() {
  for (;;) {
    const std::string_view text = window();
    const std::string_view line(text.begin(),
                                std::ranges::find_if(text, [](char c) { return c == '\n' || c == '\r'; }));
    TRY(check_row_size(line.size()));
    if (line.size() < text.size() || reaches_end_) {
      if (text.empty()) return std::nullopt;
      consume(std::min(text.size(), line.size() + (text.substr(line.size()).starts_with("\r\n") ? 2 : 1)), 1);
      return line;
    }
    TRY(extend());
  }
}

Result<void> TextInput::check_row_size(std::size_t size) const {
  if (size <= row_size_max_) return {};
  return fail(Code::too_large, "{}, line {}: the row is longer than {} bytes", name(), line_, row_size_max_);
}

void TextInput::rewind() {
  decoder_ = make_decoder(encoding_);
  text_.clear();
  start_ = 0;
  offset_ = 0;
  line_ = 1;
  reaches_end_ = false;
  is_invalid_ = false;
}

}  // namespace hanse::tabular
