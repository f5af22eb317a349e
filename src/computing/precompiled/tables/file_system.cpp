// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// BFS as a contract: clients list folders, make them, and give contracts names that can be read.
#include "base/hex.hpp"
#include "computing/precompiled/tables/call_targets.hpp"
#include "computing/precompiled/tables/path_owners.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::uint64_t kListedMax = 500;
constexpr std::string_view kApps = "/apps/", kShardsPrefix = "/shards/";

enum FileRefusal : std::int64_t {
  none = 0,
  not_authorised = -50000,
  bad_address_or_version = -51202,
  not_found = -53001,
  exists = -53002,
  not_made = -53003,
  bad_path = -53005,
  bad_type = -53006,
};

std::string_view name_of(FileType type) {
  return type == FileType::folder ? "directory" : type == FileType::link ? "link" : "contract";
}
std::optional<FileType> type_of(std::string_view name) {
  for (const auto type : {FileType::folder, FileType::link, FileType::contract})
    if (name_of(type) == name) return type;
  return std::nullopt;
}

bool may_be_made(std::string_view path) {
  return path.starts_with(kApps) || path.starts_with("/tables/") || path.starts_with("/usr/");
}

// (name, type, what else is known of it)
abi::Value shown(std::string_view name, FileType type, std::initializer_list<abi::Value> more) {
  return abi::tuple({name, name_of(type), abi::list(std::span(more.begin(), more.size()))});
}

Result<void> answer_files(Call& call, std::int64_t number, const std::vector<abi::Value>& files) {
  return set_results(call, {abi::signed_number(number), abi::list(files)});
}

// A folder's files, or the one file that is there. `answers_left`: the number is how many are left behind them.
Result<void> list(Call& call, std::string_view text, std::uint64_t offset, std::uint64_t count, bool answers_left) {
  const auto path = canonical_path(text);
  if (!path) return answer_files(call, bad_path, {});
  const auto file = TRY(file_at(call, *path));
  const bool is_folder = file && file->type == FileType::folder;
  if (!file || (!is_folder && !file->address)) return answer_files(call, not_found, {});
  if (!is_folder) {
    const std::string name = path->substr(path->rfind('/') + 1), address = to_hex(*file->address);
    return answer_files(call, none, {shown(name, file->type, {std::string_view(address), file->abi})});
  }
  const auto listing = TRY(list_folder(call, *path, offset, std::min(count, kListedMax)));
  std::vector<abi::Value> files;
  // State and access lists, which permission governance keeps elsewhere.
  for (const auto& [name, type] : listing.files) files.push_back(shown(name, type, {"0", "0", "", "", ""}));
  return answer_files(call, answers_left ? static_cast<std::int64_t>(listing.left) : none, files);
}

Result<void> list_first(Call& call) {
  const auto path = call.arguments.text();
  return path ? list(call, *path, 0, kListedMax, false) : pass(path);
}

Result<void> list_page(Call& call) {
  const auto path = TRY(call.arguments.text());
  const auto offset = call.arguments.number(), count = call.arguments.number();
  if (!offset || !count) return pass(offset ? count : offset);
  const auto bounded = [](const U256& number) { return number.fits_u64() ? number.limbs[0] : ~0ull; };
  return list(call, path, bounded(*offset), bounded(*count), true);
}

Result<FileRefusal> make(Call& call, std::string_view text, const File& file) {
  const auto path = canonical_path(text);
  if (!path || !may_be_made(*path)) return bad_path;
  const auto there = TRY(file_at(call, *path));
  if (there) return there->type == file.type ? none : exists;
  const auto added = TRY(add_file(call, *path, file));
  if (added && file.type == FileType::link) TRY(record_owner(call, *path));
  return added ? none : not_made;
}

Result<void> touch(Call& call) {
  const auto path = call.arguments.text(), type_name = call.arguments.text();
  if (!path || !type_name) return pass(path ? type_name : path);
  const auto type = type_of(*type_name);
  if (!type) return answer(call, bad_type);
  return answer(call, TRY(make(call, *path, File{.type = *type})));
}

Result<void> make_folder(Call& call) {
  const auto text = TRY(call.arguments.text());
  if (text.starts_with(kShardsPrefix)) return answer(call, not_made);
  if (const auto path = canonical_path(text)) {
    const auto there = TRY(file_at(call, *path));
    if (there) return answer(call, exists);
  }
  return answer(call, TRY(make(call, text, {})));
}

// A link that is there points elsewhere from now on.
Result<FileRefusal> link(Call& call, std::string_view text, std::string_view target, std::string_view abi) {
  const auto path = canonical_path(text);
  if (!path) return bad_path;
  const auto address = fixed_from_hex<Address::kSize>(target);
  if (!address) return bad_address_or_version;
  const File file{FileType::link, *address, std::string(abi)};
  const auto there = TRY(file_at(call, *path));
  if (!there) {
    const FileRefusal refusal = TRY(make(call, *path, file));
    if (refusal == none) TRY(add_call_target(call, *path, file));
    return refusal;
  }
  if (there->type != FileType::link) return exists;
  const bool is_granted = TRY(check_writer(call, *path));
  TRY(replace_file(call, *path, file));
  // `touch` creates a link without a target.
  TRY(there->address ? update_call_target(call, *path, file, is_granted) : add_call_target(call, *path, file));
  return none;
}

Result<void> link_path(Call& call) {
  const auto path = call.arguments.text(), target = call.arguments.text(), abi = call.arguments.text();
  if (!path || !target || !abi) return pass(!path ? path : !target ? target : abi);
  if (path->starts_with(kShardsPrefix)) return answer(call, bad_path);
  // The original puts what it is given under /apps, so that its clients leave that out.
  const std::string full = path->starts_with(kApps) ? std::string(*path) : fmt::format("{}{}", kApps, *path);
  const std::string address = TRY(resolve_target(call, *target));
  return answer(call, TRY(link(call, full, address, *abi)));
}

// A contract, or the one that calls: it has no code yet while its constructor runs.
Result<bool> is_contract(Call& call, std::string_view text) {
  const auto address = fixed_from_hex<Address::kSize>(text);
  if (!address) return false;
  if (call.callee.depth > 0 && *address == call.callee.from) return true;
  const auto account = call.account(*address);
  return account ? Result<bool>(!(*account)->code_hash.is_zero()) : pass(account);
}

Result<void> link_version(Call& call) {
  const auto name = call.arguments.text(), version = call.arguments.text();
  const auto target = call.arguments.text(), abi = call.arguments.text();
  for (const auto* argument : {&name, &version, &target, &abi})
    if (!*argument) return pass(*argument);
  const std::string address = TRY(resolve_target(call, *target));
  const auto is_there = TRY(is_contract(call, address));
  const std::string_view folder = trimmed(*name), file = trimmed(*version);
  if (!is_there || folder.contains('/') || file.contains('/')) return answer(call, bad_address_or_version);
  if (folder.empty() || file.empty()) return answer(call, bad_path);
  return answer(call, TRY(link(call, fmt::format("{}{}/{}", kApps, folder, file), address, *abi)));
}

Result<void> read_link(Call& call) {
  const auto text = TRY(call.arguments.text());
  Address address;
  if (const auto path = canonical_path(text)) {
    const auto file = TRY(file_at(call, *path));
    if (file && file->type == FileType::link) address = file->address.value_or(Address{});
  }
  return set_results(call, {U256::from_be(address)});
}

Result<void> set_path_writer(Call& call) {
  if (!call.config.features.has(Feature::explicit_grants)) return no_such_function();
  const auto text = TRY(call.arguments.text());
  const Address writer = address_in(TRY(call.arguments.number()));
  const bool is_allowed = !TRY(call.arguments.number()).is_zero();
  return set_writer(call, canonical_path(text).value_or(""), writer, is_allowed);
}

// The tree is whole from the first block on.
Result<void> nothing_to_mend(Call& call) { return answer(call, none); }
Result<void> not_for_clients(Call& call) { return answer(call, not_authorised); }

constexpr Function kFileSystemFunctions[] = {
    {"list(string)", 0, list_first},
    {"list(string,uint256,uint256)", 0, list_page},
    {"mkdir(string)", 0, make_folder},
    {"link(string,string,string,string)", 0, link_version},
    {"link(string,string,string)", 0, link_path},
    {"readlink(string)", 0, read_link},
    {"touch(string,string)", 0, touch},
    {"setWriter(string,address,bool)", 0, set_path_writer, false, true},
    {"initBfs()", 0, nothing_to_mend},
    {"fixBfs(uint256)", 0, nothing_to_mend},
    {"rebuildBfs(uint256,uint256)", 0, not_for_clients},
};

}  // namespace

Contract file_system() { return {built_in(0x100e), kFileSystemFunctions, Feature::system_contracts, built_in(0x100e)}; }

}  // namespace hanse::precompiled
