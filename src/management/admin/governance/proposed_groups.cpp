// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/admin/governance/proposed_groups.hpp"

#include <filesystem>

#include "management/admin/governance/group_proposal.hpp"
#include "management/admin/governance/local_group.hpp"

namespace hanse::admin {
namespace {

struct FoundingProposal {
  std::string decided_in;
  NumberedProposal numbered;
};

std::set<std::string> genesis_files_in(const std::string& folder) {
  std::set<std::string> files;
  std::error_code failed;
  for (std::filesystem::directory_iterator one(folder, failed), end; one != end; one.increment(failed))
    if (one->path().extension() == ".genesis") files.insert(one->path());
  return files;
}

// `--in` may have named any group.
std::optional<FoundingProposal> proposal_for(const Genesis& genesis, const std::string& folder,
                                             const std::set<std::string>& groups) {
  for (const std::string& id : groups) {
    const auto group = find_local_group(folder, id);
    if (!group || !is_governed(*group->client).value_or(false)) continue;
    const auto committee = ask_committee(*group->client);
    if (!committee) continue;
    if (auto found = find_founding(*group->client, *committee, genesis).value_or(std::nullopt))
      return FoundingProposal{id, std::move(*found)};
  }
  return std::nullopt;
}

}  // namespace

std::string list_proposed_groups(const std::string& folder, JsonWriter& object) {
  std::set<std::string> joined;
  for (const LocalNode& node : load_nodes(folder).value_or(std::vector<LocalNode>()))
    for (const node::GroupFolder& group : node.config.groups) joined.insert(group.id);
  std::string text;
  object.key("proposed").begin_array();
  for (const std::string& file : genesis_files_in(folder)) {
    const auto genesis = Genesis::load(file);
    if (!genesis || joined.contains(genesis->config.group_id)) continue;
    const auto found = proposal_for(*genesis, folder, joined);
    if (!found) continue;
    const ProposalStatus status = found->numbered.proposal.status;
    if (status != ProposalStatus::open && status != ProposalStatus::passed) continue;
    const bool is_open = status == ProposalStatus::open;
    const std::string join =
        fmt::format("hanse group join {} {} --in {}{}", folder, file, found->decided_in, is_open ? " --wait" : "");
    text += fmt::format("{} is not joined: proposal {} of {} {}. `{}` starts it{}\n", genesis->config.group_id,
                        found->numbered.id, found->decided_in, is_open ? "waits for votes" : "has passed", join,
                        is_open ? " once they are there" : "");
    object.begin_object()
        .key("group")
        .text(genesis->config.group_id)
        .key("genesis")
        .text(file)
        .key("in")
        .text(found->decided_in);
    object.key("proposal").number(found->numbered.id).key("decided").boolean(!is_open).end_object();
  }
  object.end_array();
  return text;
}

}  // namespace hanse::admin
