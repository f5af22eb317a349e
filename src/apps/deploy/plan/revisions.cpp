// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/revisions.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"

namespace hanse::deploy {
namespace {

constexpr std::string_view kRevisionTag = "revision ";
constexpr std::size_t kRevisionIdSize = 16;

std::string directory_digest(const Context& context) {
  std::set<std::string> lines;
  for (const auto& [directory, certificate] : context.local.authorities) lines.insert(directory + certificate);
  for (const auto& [directory, lists] : context.local.site_lists) lines.insert(directory + lists);
  return digest_with_inputs(context, std::move(lines));
}

// A damaged revision gets an ID too, so that it can be superseded.
std::string revision_id(const std::string& revision) {
  const bool is_intact = revision.starts_with(kRevisionTag) && revision.size() > kRevisionTag.size() + kRevisionIdSize;
  return is_intact ? revision.substr(kRevisionTag.size(), kRevisionIdSize)
                   : content_digest(revision).substr(0, kRevisionIdSize);
}

}  // namespace

std::string digest_with_inputs(const Context& context, std::set<std::string> lines) {
  const LocalState& local = context.local;
  lines.insert(context.deployment.text);
  lines.insert(local.revocation_lists);
  for (const Process& process : context.deployment.processes)
    for (const auto& [path, content] : process.files)
      lines.insert(fmt::format("{} {} {}", process.name, path, content));
  for (const auto& [organisation, requests] : local.requests)
    for (const admin::NodeRequest& request : requests)
      for (const admin::RequestedGroup& group : request.groups)
        lines.insert(request.authority + request.address + to_hex(group.node) + to_hex(group.governor));
  if (local.invitation) lines.insert(admin::to_text(*local.invitation));
  return content_digest(fmt::format("{}", fmt::join(lines, "\n"))).substr(0, kRevisionIdSize);
}

void check_revisions(const Context& context, Plan& plan) {
  const std::vector<std::string>& history = context.local.history;
  const std::string id = directory_digest(context);
  plan.revision = printable(
      fmt::format("{}{} {} by {}", kRevisionTag, id, utc_text_ms(context.options.now_ms), context.options.author));
  for (const std::string& line : std::views::reverse(history)) {
    if (!line.starts_with(kRevisionTag)) continue;
    if (revision_id(line) == id) plan.revision = line;
    break;
  }
  std::map<std::string, std::vector<std::string>> hosts_by_revision;
  for (const auto& [host, observed] : context.hosts)
    if (const std::string& revision = observed.state.revision;
        !revision.empty() && std::ranges::count(history, revision) == 0)
      hosts_by_revision[printable(revision)].push_back(host);
  for (const auto& [revision, hosts] : hosts_by_revision) {
    const std::string other = revision_id(revision);
    // Adopting the revision of an identical copy keeps that copy valid.
    if (other == id) plan.revision = revision;
    else if (std::ranges::count(context.options.superseded, other) == 0)
      plan.errors.push_back(fmt::format(
          "this directory is out of date: another copy of it has changed {} ({}). Use that copy. If it is lost, repeat "
          "its changes here and add --accept supersede:{}; see "
          "docs/operate/runbooks/deployment.md#the-directory-is-out-of-date",
          fmt::join(hosts, ", "), revision, other));
  }
}

}  // namespace hanse::deploy
