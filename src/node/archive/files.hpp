// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An archive on a disk: a folder of files, each named after its first and last block. Errors name the file.
#pragma once

#include <functional>

#include "node/archive/check.hpp"

namespace hanse::node::archive {

struct ListedFile {
  std::string path;
  BlockNumber first = 0, last = 0;  // as its name says
};

std::string file_name(BlockNumber first, BlockNumber last);

// By rising blocks, with gaps where files are missing. Errors: io, corrupt (a name without blocks, an overlap).
Result<std::vector<ListedFile>> list_files(const std::string& folder);
// Errors: also not_found, where there is none.
Result<std::vector<ListedFile>> list_some_files(const std::string& folder);

// The records up to the FileEnd, or until `visit` answers false or an error.
Result<void> read_file(const std::string& path, const std::function<Result<bool>(Record&)>& visit);

struct Summary {
  BlockNumber first = 0, last = 0;
  Hash parent_hash, last_hash;  // of the block before `first`, and of `last`
  std::uint64_t file_count = 0, transaction_count = 0, bytes = 0;
};

// Is shown each block that holds, before the rest of its file is read.
using BlockVisitor = std::function<Result<void>(const Block&, const CheckedBlock&)>;

Result<Summary> check_file(const Origin& origin, const ListedFile& file, Depth depth, const BlockVisitor& visit = {});

// One file of any name, or all files of a folder, which must follow one another.
Result<Summary> check_archive(const Origin& origin, const std::string& file_or_folder);

}  // namespace hanse::node::archive
