// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/backup/channels.hpp"

#include <set>

#include "fabric/service/backup.hpp"
#include "fabric/service/diagnose.hpp"
#include "fabric/service/service.hpp"
#include "fabric/wire/envelopes.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/promotion.hpp"
#include "node/stores/recovery/backup.hpp"

namespace hanse::node {
namespace {

constexpr auto kCopiedWithin = std::chrono::seconds(60);

// In a pair, only the marks in the groups' databases show whether the channels' databases are complete and current.
Result<void> check_channels_can_be_kept(const NodeConfig& config) {
  const ChannelFiles files{config.folder};
  const auto is_kept = [&](const ChannelStore& store) {
    return fabric::is_channel_id(store.id) && !is_given_up(files.folder_of(store));
  };
  if (!config.failover.port || has_pair_marks(config) || std::ranges::none_of(files.stores(), is_kept)) return {};
  return fail(Code::refused,
              "the channel databases in {} may be outdated or partly copied; move that directory elsewhere first. If "
              "this process was the last primary, keep them instead and restore each group with --group",
              files.data_folder());
}

}  // namespace

Result<void> promote_node(const NodeConfig& config, bool has_votes) {
  return promote(config, has_votes, [&] { return has_votes ? Result<void>() : fabric::forget_votes({config.folder}); });
}

void answer_channels_copy_request(const ChannelFiles& files, const fabric::Service* running, const Log& log) {
  const auto copy = [&](const std::string& to) {
    return running ? running->copy_stores(to) : fabric::copy_stores(files, {}, to);
  };
  if (const auto answered = answer_copy_request(files.copy_name(), copy); !answered)
    log.error("cannot copy the channels for a backup: {}", answered.error().text);
}

std::size_t count_channels(const ChannelFiles& files) {
  std::set<std::string> ids;
  for (const ChannelStore& store : files.stores())
    if (fabric::is_channel_id(store.id)) ids.insert(store.id);
  return ids.size();
}

ChannelDiagnosis diagnose_node_channels(const std::string& node_folder, TimeMs now_ms) {
  return fabric::diagnose_files({node_folder}, now_ms);
}

Result<BackedUp> back_up_node(const NodeConfig& config, const std::string& to, bool is_running, const CopyMore& more,
                              const OnProgress& on_progress) {
  const ChannelFiles files{config.folder};
  const auto copy_group = [&](const GroupFolder& group) {
    return is_running ? request_copy(group.data_folder, kCopiedWithin) : copy_closed_store(group);
  };
  const auto copy_channels = [&] {
    return is_running ? request_copy(files.copy_name(), kCopiedWithin)
                      : fabric::copy_stores(files, {}, copy_folder(files.copy_name()));
  };
  Result<BackedUpChannels> channels;
  const auto back_up_channels = [&](std::string& facts) -> Result<void> {
    channels = fabric::back_up_channels(config, {to}, copy_channels, facts, on_progress);
    return channels ? more() : pass(channels);
  };
  const auto groups = TRY(write_backup(config, to, copy_group, back_up_channels, on_progress));
  return BackedUp{groups, *channels};
}

Result<RestoredNode> restore_node(const std::string& from, const NodeConfig& config, const RestoreOptions& options,
                                  const CopyMore& more, bool lacks_more) {
  if (options.group.empty()) TRY(check_channels_can_be_kept(config));
  const bool has_channels = options.group.empty() && fabric::lacks_any_of({from}, {config.folder});
  Result<BackedUpChannels> channels;
  const RestoreMore restore_rest = [&](ConfigFile& facts) -> Result<void> {
    if (has_channels) channels = fabric::restore_channels({from}, facts, config, options);
    if (!channels) return pass(channels);
    return more ? more() : Result<void>();
  };
  auto groups = TRY(restore_backup(from, config, options, restore_rest, has_channels || lacks_more));
  return RestoredNode{std::move(groups.operation), {groups.restored, *channels, groups.kept, groups.missing}};
}

Result<BackedUpChannel> verify_channel(const ChannelFiles& copy, const ChannelStore& store) {
  return fabric::verify_channel_copy(copy, store);
}

}  // namespace hanse::node
