// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/amop/list_store.hpp"

#include <filesystem>

#include "access/amop/private_topics.hpp"
#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"

namespace hanse::amop {
namespace {

constexpr std::string_view kListExtension = ".list";

Result<void> save_list(const std::string& folder, const SignedList& list) {
  if (folder.empty()) return {};
  TRY(make_directories(folder));
  const std::string path = fmt::format("{}/{}{}", folder, to_hex(sha256(as_bytes(list.list.topic))), kListExtension);
  return write_small_file(path, as_text(tars::encode(list)), kPublicMode);
}

Result<CheckedList> load_list(const std::string& path, const std::string& chain_id) {
  const auto bytes = TRY(read_small_file(path));
  auto list = TRY(decode_signed_list(as_bytes(bytes)));
  return check_list(chain_id, std::move(list));
}

}  // namespace

ListStore::ListStore(std::string folder, std::string chain_id)
    : folder_(std::move(folder)), chain_id_(std::move(chain_id)) {
  std::error_code ignored;  // The directory is created with the first list.
  for (const auto& file : std::filesystem::directory_iterator(folder_, ignored)) {
    if (file.path().extension() != kListExtension) continue;
    if (const auto loaded = load_list(file.path(), chain_id_)) entries_[loaded->list.list.topic] = {*loaded, true};
  }
}

Result<bool> ListStore::keep(const SignedList& list) {
  const std::lock_guard lock(mutex_);
  auto known = entries_.find(list.list.topic);
  if (known == entries_.end() && entries_.size() >= PrivateLimits().lists_max)
    return fail(Code::rate_limited, "too many private topics on this node");
  if (known == entries_.end() || known->second.checked.list != list) {
    auto checked = TRY(check_list(chain_id_, list));
    if (known != entries_.end() && !checked.replaces(known->second.checked)) return false;
    known = entries_.insert_or_assign(list.list.topic, Entry{std::move(checked)}).first;
  }
  if (known->second.is_saved) return false;
  TRY(save_list(folder_, list));
  known->second.is_saved = true;
  return true;
}

std::vector<SignedList> ListStore::lists() const {
  const std::lock_guard lock(mutex_);
  std::vector<SignedList> all;
  all.reserve(entries_.size());
  for (const auto& [topic, entry] : entries_) all.push_back(entry.checked.list);
  return all;
}

}  // namespace hanse::amop
