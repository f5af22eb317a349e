// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/group_status.hpp"

#include <filesystem>
#include <random>

#include "base/config_file.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr std::array<std::string_view, 3> kStatusNames{"running", "stopped", "removed"};
constexpr const char* kRequestFile = "/groups.wanted";
constexpr const char* kReportFile = "/groups.report";

std::string one_line(std::string text) {
  std::ranges::replace(text, '\n', ' ');
  return text;
}

}  // namespace

std::string_view name_of(GroupStatus status) { return kStatusNames[static_cast<std::size_t>(status)]; }
std::string folder_of(const GroupFolder& group) { return fs::path(group.genesis_file).parent_path().string(); }

Result<void> check_has_folder(const GroupFolder& group) {
  std::error_code unknown;
  if (fs::exists(folder_of(group), unknown) || unknown) return {};
  return fail(Code::io,
              "the directory of group {} ({}) is missing; restore it, or remove the group from [groups] in config.ini "
              "if you meant to delete it",
              group.id, folder_of(group));
}

Result<GroupStatus> read_status(const GroupFolder& group) {
  if (!path_exists(status_file(group))) return GroupStatus::running;
  const auto text = TRY(read_text_file(status_file(group)));
  const std::string word = in_lower_case(trimmed(text));
  const auto* const found = std::ranges::find(kStatusNames, word);
  if (found != kStatusNames.end()) return static_cast<GroupStatus>(found - kStatusNames.begin());
  return fail(Code::bad_config, "{} must contain running, stopped or removed", status_file(group));
}

std::string status_file(const GroupFolder& group) { return folder_of(group) + "/status"; }

const GroupFolder* find_group(const NodeConfig& config, std::string_view id) {
  const auto found = std::ranges::find(config.groups, id, &GroupFolder::id);
  return found == config.groups.end() ? nullptr : &*found;
}

bool runs_group(const NodeConfig& config, std::string_view id) {
  const GroupFolder* group = find_group(config, id);
  return group != nullptr && group->status == GroupStatus::running;
}

const GroupFolder& first_running_group(const NodeConfig& config) {
  const auto found = std::ranges::find(config.groups, GroupStatus::running, &GroupFolder::status);
  return found == config.groups.end() ? config.groups.front() : *found;
}

std::size_t kept_group_count(const NodeConfig& config) {
  const auto removed = std::ranges::count(config.groups, GroupStatus::removed, &GroupFolder::status);
  return std::max<std::size_t>(1, config.groups.size() - static_cast<std::size_t>(removed));
}

Result<std::string> request_groups(const std::string& node_folder) {
  std::random_device device;
  std::string token = fmt::format("{:08x}{:08x}", device(), device());
  TRY(write_small_file(node_folder + kRequestFile, token, kPublicMode, false));
  return token;
}

std::string requested_token(const std::string& node_folder) {
  return one_line(read_small_file(node_folder + kRequestFile).value_or(""));
}

Result<GroupsReport> read_groups_report(const std::string& node_folder) {
  auto file = TRY(ConfigFile::load(node_folder + kReportFile));
  GroupsReport report{file.text_or("request", "token", ""), file.text_or("request", "error", ""), {}};
  for (const std::string& id : file.keys("groups")) report.groups[id] = file.text_or("groups", id, "");
  return report;
}

Result<void> write_groups_report(const std::string& node_folder, const GroupsReport& report) {
  std::string text =
      fmt::format("[request]\ntoken = {}\nerror = {}\n\n[groups]\n", report.token, one_line(report.error));
  for (const auto& [id, error] : report.groups) text += fmt::format("{} = {}\n", id, one_line(error));
  return write_small_file(node_folder + kReportFile, text, kPublicMode, false);
}

void remove_groups_report(const std::string& node_folder) {
  std::error_code ignored;
  fs::remove(node_folder + kReportFile, ignored);
}

}  // namespace hanse::node
