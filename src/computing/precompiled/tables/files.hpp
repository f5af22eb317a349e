// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The tree of paths that FISCO BCOS calls BFS: folders, and links to contracts. Roots and system contracts are constants;
// what was made is a row `files` by path, and each folder keeps its names in order (ordered_keys.hpp).
#pragma once

#include "computing/precompiled/contract.hpp"

namespace hanse::precompiled {

constexpr std::string_view kFileTable = "files";

enum class FileType : std::uint8_t { folder = 0, link = 1, contract = 2 };

struct File {
  FileType type = FileType::folder;
  std::optional<Address> address;  // of a link, or of a WebAssembly contract that was deployed at the path
  std::string abi;
  static void fields(auto& self, auto&& field) { field(1, self.type), field(2, self.address), field(3, self.abi); }
};

// "/apps//a/" → "/apps/a". None: too long or deep, or a name that may not be; "." and ".." are none.
std::optional<std::string> canonical_path(std::string_view path);

// Paths are canonical from here on.
Result<std::optional<File>> file_at(Call& call, const std::string& path);
Result<void> replace_file(Call& call, const std::string& path, const File& file);  // which is there
// Where nothing is, with the folders above it. False: something above is no folder.
Result<bool> add_file(Call& call, const std::string& path, const File& file);

struct Listing {
  std::vector<std::pair<std::string, FileType>> files;
  std::uint64_t left = 0;  // behind these
};
Result<Listing> list_folder(Call& call, const std::string& path, std::uint64_t offset, std::uint64_t count);

}  // namespace hanse::precompiled
