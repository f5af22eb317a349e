// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/tables/files.hpp"

#include "codec/tars.hpp"
#include "computing/precompiled/tables/ordered_keys.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::size_t kPathSizeMax = 128, kDepthMax = 6;
constexpr std::string_view kRoots[] = {"apps", "sys", "tables", "usr"};
constexpr std::string_view kShards = "shards";
constexpr std::uint64_t kListedGas = 2'100;   // as the row of a file that is not constant

bool is_word(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }
bool is_name(std::string_view name) {
  return is_word(name.front()) && std::ranges::all_of(name, [](char c) { return is_word(c) || std::string_view("-#@.").contains(c); });
}

bool is_root(std::string_view path) {
  return path == "/" || std::ranges::any_of(kRoots, [&](std::string_view root) { return path.substr(1) == root; });
}

std::pair<std::string, std::string> folder_and_name(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return {slash == 0 ? "/" : path.substr(0, slash), path.substr(slash + 1)};
}

// Of folders that no row speaks of.
std::optional<Listing> constant_listing(const std::string& path) {
  Listing all;
  if (path == "/")
    for (const std::string_view root : kRoots) all.files.emplace_back(root, FileType::folder);
  else if (path == "/sys")
    for (const SystemContract& contract : kSystemContracts) all.files.emplace_back(contract.name, FileType::link);
  else return std::nullopt;
  return all;
}

Listing part_of(const Listing& all, std::uint64_t offset, std::uint64_t count) {
  const std::uint64_t size = all.files.size(), from = std::min(offset, size), to = from + std::min(count, size - from);
  return {{all.files.begin() + static_cast<std::ptrdiff_t>(from), all.files.begin() + static_cast<std::ptrdiff_t>(to)}, size - to};
}

// A root that the contract Sharding makes with the first shard. It is shown to those who ask; transactions that list
// the roots keep their results.
Result<void> add_shards(Call& call, std::vector<std::pair<std::string, FileType>>& roots) {
  const auto shards = TRY(file_at(call, fmt::format("/{}", kShards)));
  if (shards) roots.emplace(roots.begin() + 1, kShards, FileType::folder);  // in the order of their names
  return {};
}

}  // namespace

std::optional<std::string> canonical_path(std::string_view path) {
  if (!path.starts_with('/') || path.size() > kPathSizeMax) return std::nullopt;
  std::string canonical;
  std::size_t depth = 0;
  for (std::size_t at = 0; at < path.size();) {
    const std::size_t end = std::min(path.find('/', at), path.size());
    const std::string_view name = path.substr(at, end - at);
    at = end + 1;
    if (name.empty()) continue;
    if (++depth > kDepthMax || !is_name(name)) return std::nullopt;
    canonical.append("/").append(name);
  }
  return canonical.empty() ? "/" : canonical;
}

Result<std::optional<File>> file_at(Call& call, const std::string& path) {
  if (is_root(path)) return File{};
  if (path.starts_with(kSystemFolder)) {
    const auto address = system_contract(path);
    return address ? std::optional(File{FileType::link, address, {}}) : std::nullopt;
  }
  const auto row = TRY(call.row(kFileTable, as_bytes(path)));
  if (!row) return std::nullopt;
  return tars::decode<File>(*row);
}

Result<void> replace_file(Call& call, const std::string& path, const File& file) {
  return call.set_row(kFileTable, as_bytes(path), tars::encode(file));
}

Result<bool> add_file(Call& call, const std::string& path, const File& file) {
  const auto [folder, name] = folder_and_name(path);
  const auto above = TRY(file_at(call, folder));
  if (above && above->type != FileType::folder) return false;
  if (!above)
    if (const auto made = add_file(call, folder, {}); !made || !*made) return made;
  TRY(OrderedKeys(call, folder).insert(name));
  TRY(replace_file(call, path, file));
  return true;
}

Result<Listing> list_folder(Call& call, const std::string& path, std::uint64_t offset, std::uint64_t count) {
  if (auto all = constant_listing(path)) {
    if (path == "/" && call.is_question) TRY(add_shards(call, all->files));
    Listing part = part_of(*all, offset, count);
    TRY(call.charge(part.files.size() * kListedGas));
    return part;
  }
  OrderedKeys names(call, path);
  const auto size = TRY(names.size());
  Listing listing;
  std::uint64_t place = 0;
  const auto walked = names.walk("", [&](const std::string& name) -> Result<bool> {
    if (place++ < offset) return true;
    if (listing.files.size() == count) return false;
    const auto file = TRY(file_at(call, fmt::format("{}/{}", path, name)));
    listing.files.emplace_back(name, file.value_or(File{}).type);
    return true;
  });
  if (!walked) return pass(walked);
  listing.left = size - std::min(offset, size) - listing.files.size();
  return listing;
}

}  // namespace hanse::precompiled
