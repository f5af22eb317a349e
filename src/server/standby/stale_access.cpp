// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/standby/stale_access.hpp"

#include <algorithm>
#include <filesystem>

#include "base/display/name_list.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "node/config/key_traits.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

constexpr std::string_view kAccessPrefix = "access: ";
constexpr const char* kLeadsEntry = "access: is leading";
constexpr const char* kDamagedRecord = "unknown files, because the record is damaged";

bool is_known_to_be_absent(const std::string& path) {
  std::error_code failed;
  return !std::filesystem::exists(path, failed) && !failed;
}

// Each line of the record is a digest, a space and a name.
std::map<std::string, std::string> read_stale_access(const std::string& folder) {
  const std::string path = stale_access_file(folder);
  if (is_known_to_be_absent(path)) return {};
  std::map<std::string, std::string> digests;
  const std::string text = read_small_file(path).value_or("");
  for (const std::string& line : split(text, '\n'))
    if (const std::size_t space = line.find(' '); space != std::string::npos)
      digests[printable(line.substr(space + 1))] = line.substr(0, space);
  if (digests.empty() || !text.ends_with('\n')) digests[kDamagedRecord] = "?";
  return digests;
}

std::string names_of_digests(const std::map<std::string, std::string>& digests) {
  std::vector<std::string> names;
  names.reserve(digests.size());
  for (const auto& entry : digests) names.push_back(entry.first);
  return some_of(names);
}

bool is_same_digest(const std::string& one, const std::string& other) {
  return one == other || one == AccessFile::kAnyDigest || other == AccessFile::kAnyDigest;
}

std::string_view describe_refusal(Refusal refusal) {
  constexpr std::array<std::string_view, 5> kTexts{
      "nobody", "console users", "all clients, but still votes",
      "all clients and runs no Fabric channels, but still votes in its groups",
      "all clients and peers, and does not vote"};
  return kTexts.at(std::to_underlying(refusal));
}

}  // namespace

std::string stale_access_file(const std::string& folder) { return folder + "/stale-access"; }

std::string recorded_stale_access(const std::string& folder) { return names_of_digests(read_stale_access(folder)); }

std::string stale_access_fix(const std::string& folder) {
  return fmt::format(
      "copy the former primary's files here. If you cannot, repeat its revocations here, and run `hanse site "
      "accept-files {}`; see docs/operate/high-availability.md#stale-access-files",
      folder);
}

StaleAccess::StaleAccess(std::string folder, Log log)
    : folder_(std::move(folder)), log_(std::move(log)), stale_(read_stale_access(folder_)), saved_(stale_) {}

void StaleAccess::receive(const failover::SettingsOffer& offer) {
  other_.clear();
  other_leads_ = false;
  for (const auto& [name, digest] : offer.fingerprints) {
    if (name == kLeadsEntry) other_leads_ = true;
    else if (name.starts_with(kAccessPrefix)) other_[name.substr(kAccessPrefix.size())] = digest;
  }
  other_exchanges_ = !offer.settings.empty();
  has_new_offer_ = true;
}

void StaleAccess::update(std::vector<AccessFile> own, bool is_leading, bool is_linked) {
  own_ = std::move(own);
  is_leading_ = is_leading;
  if (!saved_.empty() && is_known_to_be_absent(stale_access_file(folder_))) {
    log_.warn("the operator has accepted this process's version of {}", names_of_digests(saved_));
    saved_.clear();
    stale_.clear();
  }
  // The last offer of a primary may be handled after its link has closed. Later edits here do not make a file stale.
  const bool follows = !is_leading && other_leads_ && (is_linked || has_new_offer_);
  has_new_offer_ = false;
  if (follows) stale_.erase(kDamagedRecord);
  for (const AccessFile& file : own_) compare(file, follows);
  is_confirmed_ = is_linked && std::ranges::all_of(own_, [this](const AccessFile& file) {
                    const auto other = other_.find(file.name);
                    if (file.digest.empty()) return true;
                    if (other != other_.end()) return is_same_digest(file.digest, other->second);
                    return !other_.empty() && has_trait(file.name, kAdmits);  // Its release compares fewer keys.
                  });
  save();
  report(is_linked);
}

void StaleAccess::compare(const AccessFile& file, bool follows) {
  if (const auto known = stale_.find(file.name); known != stale_.end() && known->second == file.digest)
    stale_.erase(known);
  const auto other = other_.find(file.name);
  if (other == other_.end()) return;
  if (is_same_digest(file.digest, other->second)) {
    agreed_[file.name] = other->second;
    stale_.erase(file.name);
    return;
  }
  if (!follows) return;
  // If only this process has edited the file, its version is the newer one, which the primary is about to receive.
  const bool is_newer = file.is_exchanged && other_exchanges_ && agreed_[file.name] == other->second;
  if (is_newer) stale_.erase(file.name);
  else stale_[file.name] = other->second;
}

void StaleAccess::save() {
  if (stale_ == saved_) return;
  const std::string path = stale_access_file(folder_);
  std::string text;
  for (const auto& [name, digest] : stale_) text += fmt::format("{} {}\n", digest, name);
  Result<void> saved;
  std::error_code failed;
  if (!text.empty()) saved = write_small_file(path, text, kPublicMode);
  else if (std::filesystem::remove(path, failed)) saved = sync_path(folder_);
  else if (failed) saved = fail(Code::io, "cannot remove {}: {}", path, failed.message());
  if (saved) saved_ = stale_;
  else if (!has_save_failed_) log_.error("cannot record which access files are stale: {}", saved.error().text);
  has_save_failed_ = !saved;
}

// A linked standby reports nothing here, because FileComparison names its differences.
void StaleAccess::report(bool is_linked) {
  Refusal refusal = Refusal::nobody;
  for (const auto& entry : stale_) {
    const auto file = std::ranges::find(own_, entry.first, &AccessFile::name);
    refusal = std::max(refusal, file == own_.end() ? Refusal::peers : file->refusal);
  }
  std::optional<port::Problem> found;
  if (refusal != Refusal::nobody && (is_leading_ || !is_linked))
    found = port::Problem{
        port::ProblemKind::failover,
        is_leading_ && refusal > Refusal::console_users ? port::Severity::not_ready : port::Severity::error,
        fmt::format("{}this process refuses {}, because these differ from the former primary's: {}",
                    is_leading_ ? "" : "after a takeover, ", describe_refusal(refusal), names_of_digests(stale_)),
        stale_access_fix(folder_)};
  refusal_ = refusal;
  const std::lock_guard lock(mutex_);
  if (found && is_leading_ && (!problem_ || problem_->text != found->text))
    log_.error("{}; {}", found->text, found->fix);
  problem_ = std::move(found);
}

// A primary sends the digests that it lacks, so that a former primary that returns does not count as stale.
void StaleAccess::add_digests(failover::Fingerprints& all) const {
  if (is_leading_) all.emplace_back(kLeadsEntry, "yes");
  for (const AccessFile& file : own_) {
    const auto lacking = is_leading_ ? stale_.find(file.name) : stale_.end();
    const std::string& digest = lacking == stale_.end() ? file.digest : lacking->second;
    if (!digest.empty()) all.emplace_back(std::string(kAccessPrefix) + file.name, digest);
  }
}

std::optional<port::Problem> StaleAccess::problem() const {
  const std::lock_guard lock(mutex_);
  return problem_;
}

}  // namespace hanse::node
