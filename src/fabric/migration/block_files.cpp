// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/block_files.hpp"

#include <algorithm>
#include <filesystem>

#include "base/check.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

constexpr std::uint64_t kRecordBytesMax = 1U << 30;

bool consume_bytes(std::string_view& rest, std::string& out) {
  const auto size = consume_varint(rest);
  if (!size || *size > rest.size()) return false;
  out = rest.substr(0, *size);
  rest.remove_prefix(*size);
  return true;
}

bool consume_list(std::string_view& rest, std::vector<std::string>& out) {
  const auto count = consume_varint(rest);
  if (!count) return false;
  for (std::uint64_t i = 0; i < *count; ++i)
    if (!consume_bytes(rest, out.emplace_back())) return false;
  return true;
}

void append_sized(std::string& out, std::string_view bytes) {
  protobuf::append_varint(out, bytes.size());
  out += bytes;
}

void append_list(std::string& out, const std::vector<std::string>& list) {
  protobuf::append_varint(out, list.size());
  for (const std::string& one : list) append_sized(out, one);
}

}  // namespace

Result<Block> decode_block_record(std::string_view record) {
  Block block{.data = BlockData()};
  const auto number = consume_varint(record);
  if (!number || !consume_bytes(record, block.header.data_hash) || !consume_bytes(record, block.header.previous_hash) ||
      !consume_list(record, block.data->envelopes) || !consume_list(record, block.metadata.slots))
    return fail(Code::bad_encoding, "the record is not a block");
  block.header.number = *number;
  return block;
}

std::string encode_block_record(const Block& block) {
  std::string record;
  protobuf::append_varint(record, block.header.number);
  append_sized(record, block.header.data_hash);
  append_sized(record, block.header.previous_hash);
  append_list(record, block.data.value_or(BlockData()).envelopes);
  append_list(record, block.metadata.slots);
  return record;
}

std::string block_file_path(const std::string& directory, std::size_t index) {
  return fmt::format("{}/blockfile_{:06}", directory, index);
}

Result<BlockFiles> BlockFiles::open(const std::string& directory) {
  BlockFiles all;
  for (std::size_t index = 0;; ++index) {
    File file{block_file_path(directory, index)};
    std::error_code error;
    file.size = std::filesystem::file_size(file.path, error);
    if (error == std::errc::no_such_file_or_directory) break;
    if (error) return fail(Code::io, "cannot read {}: {}", file.path, error.message());
    all.end_.file_index = index;
    TRY(all.open_file(file));
    const auto length = all.read_length();
    if (!length) continue;
    file.first_block = TRY(all.read_record(*length)).header.number;
    if (!all.files_.empty() && file.first_block <= all.files_.back().first_block)
      return fail(Code::corrupt, "{} does not continue the previous block file", file.path);
    all.files_.push_back(std::move(file));
  }
  if (all.files_.empty()) return fail(Code::not_found, "{} has no blocks", directory);
  TRY(all.open_file(all.files_.back()));
  for (; const auto length = all.read_length(); ++all.next_) all.offset_ += *length;
  TRY(all.check_tail());
  all.height_ = all.next_;
  if (all.files_.back().path == block_file_path(directory, all.end_.file_index)) all.end_.offset = all.offset_;
  return all;
}

// What follows the last complete record must be zeros or a torn record, which is the start of the next block and no
// more. Anything else is a damaged length, and treating it as the end would silently lose the later blocks.
Result<void> BlockFiles::check_tail() {
  if (offset_ >= current_.size) return {};
  std::string tail(std::min(current_.size - offset_, kRecordBytesMax), 0);
  input_.clear();
  input_.seekg(static_cast<std::streamoff>(offset_));
  if (!input_.read(tail.data(), std::ssize(tail)))
    return fail(Code::io, "cannot read {} at offset {}", current_.path, offset_);
  tail.resize(tail.find_last_not_of('\0') + 1);
  std::string_view rest = tail;
  const auto length = consume_varint(rest);
  const std::string_view record = rest;
  const auto number = consume_varint(rest);
  if (!length || !number || (*length > 0 && *number == next_ && !decode_block_record(record))) return {};
  return fail(Code::corrupt, "{} has a damaged record at offset {}, after block {}", current_.path, offset_, next_ - 1);
}

Result<void> BlockFiles::open_file(const File& file) {
  current_ = file;
  offset_ = 0;
  next_ = file.first_block;
  input_ = std::ifstream(file.path, std::ios::binary);
  if (!input_) return fail(Code::io, "cannot read {}: {}", file.path, std::generic_category().message(errno));
  return {};
}

std::optional<std::uint64_t> BlockFiles::read_length() {
  std::array<char, 10> buffer{};
  input_.clear();
  input_.seekg(static_cast<std::streamoff>(offset_));
  input_.read(buffer.data(), buffer.size());
  std::string_view rest(buffer.data(), static_cast<std::size_t>(input_.gcount()));
  const auto length = consume_varint(rest);
  const std::uint64_t start = offset_ + static_cast<std::uint64_t>(rest.data() - buffer.data());
  // A power cut can leave zeros at the end of a file.
  if (!length || *length == 0 || start > current_.size || *length > current_.size - start) return std::nullopt;
  offset_ = start;
  return length;
}

Result<Block> BlockFiles::read_record(std::uint64_t length) {
  if (length > kRecordBytesMax) return fail(Code::corrupt, "{} has a record of more than 1 GiB", current_.path);
  std::string record(length, 0);
  input_.clear();
  input_.seekg(static_cast<std::streamoff>(offset_));
  if (!input_.read(record.data(), static_cast<std::streamsize>(length)))
    return fail(Code::io, "cannot read {} at offset {}", current_.path, offset_);
  auto block = decode_block_record(record);
  if (!block) return fail(Code::corrupt, "{} has a damaged block at offset {}", current_.path, offset_);
  offset_ += length;
  return block;
}

Result<Block> BlockFiles::read(std::uint64_t number) {
  CHECK(number >= first_block() && number < height_);
  const File& file = *std::prev(std::ranges::upper_bound(files_, number, {}, &File::first_block));
  if (file.path != current_.path || number < next_) TRY(open_file(file));
  while (const auto length = read_length()) {
    if (next_++ < number) {
      offset_ += *length;
      continue;
    }
    auto block = read_record(*length);
    if (!block || block->header.number == number) return block;
    break;
  }
  return fail(Code::corrupt, "{} lacks block {}; the file is damaged or truncated", file.path, number);
}

}  // namespace hanse::fabric
