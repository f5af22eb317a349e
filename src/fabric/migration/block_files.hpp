// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's block files: blockfile_000000 and so on, in one directory per channel. Each record is a varint length and a
// block in a layout of its own. The functions never write to the directory.
#pragma once
#include <fstream>

#include "fabric/wire/block.hpp"

namespace hanse::fabric {

// These convert a record without its length. Errors: bad_encoding.
Result<Block> decode_block_record(std::string_view record);
std::string encode_block_record(const Block& block);

std::string block_file_path(const std::string& directory, std::size_t index);

class BlockFiles {
 public:
  // Finds the first and the last complete block. Like Fabric, it ignores a torn record at the end of the last file.
  // Errors: not_found (the directory has no block), io, corrupt.
  static Result<BlockFiles> open(const std::string& directory);

  std::uint64_t first_block() const { return files_.front().first_block; }
  std::uint64_t height() const { return height_; }
  // Returns a block in [first_block(), height()). Reading in ascending order is fastest. Errors: io, corrupt.
  Result<Block> read(std::uint64_t number);

  struct Position {
    std::size_t file_index = 0;
    std::uint64_t offset = 0;
  };
  Position end() const { return end_; }  // Returns where Fabric would write the next block.

 private:
  struct File {
    std::string path;
    std::uint64_t size = 0, first_block = 0;
  };

  Result<void> open_file(const File& file);
  std::optional<std::uint64_t> read_length();  // Returns nothing at the end of the file and at a torn record.
  Result<void> check_tail();
  Result<Block> read_record(std::uint64_t length);

  std::vector<File> files_;
  std::uint64_t height_ = 0;
  Position end_;
  File current_;
  std::ifstream input_;
  std::uint64_t offset_ = 0;  // In `current_`.
  std::uint64_t next_ = 0;    // The number of the block at `offset_`.
};

}  // namespace hanse::fabric
