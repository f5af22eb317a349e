// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/maintenance.hpp"

#include <thread>

#include "admin/channels/handover.hpp"
#include "base/text_encoding.hpp"
#include "fabric/config/config_update.hpp"
#include "fabric/msp/msp_folder.hpp"
#include "fabric/transport/deliver.hpp"
#include "fabric/transport/stores.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

using Clock = std::chrono::steady_clock;

constexpr auto kTimeout = std::chrono::seconds(60), kResendInterval = std::chrono::seconds(10);
constexpr auto kMaintenancePollInterval = std::chrono::milliseconds(50), kQuietTime = std::chrono::milliseconds(300);

struct CurrentConfig {
  std::uint64_t height = 0;
  ConfigPtr config;
};

Result<CurrentConfig> fetch_config(LocalNetwork& network, const LocalNode& orderer, const std::string& id) {
  const auto newest = TRY(network.orderer_block(orderer, id, seek_newest_header()));
  const auto number = TRY(last_config_of(newest));
  const auto block = TRY(network.orderer_block(orderer, id, seek_blocks(number, number)));
  const auto config = TRY(ChannelConfig::from(block));
  return CurrentConfig{newest.header.number + 1, config};
}

// During maintenance only members of the orderer organisations may submit, so the orderer signs the envelope.
Result<Envelope> signed_update(const LocalNetwork& network, const LocalNode& orderer, const ChannelConfig& config,
                               const MaintenanceOptions& options) {
  ConfigGroup root = config.tree.channel_group;
  std::string& value = root.groups.at(kOrderer).values.at("ConsensusType").value;
  auto type = TRY(decode<ConsensusType>(value));
  type.state = options.is_on ? 1 : 0;
  value = encode(type);
  ConfigUpdateEnvelope update{encode(*compute_update(config.id, config.tree.channel_group, root))};
  const auto signers = TRY(administrators(network, config, options.signers));
  add_signatures(update, signers);
  const auto own = TRY(read_signer(orderer.settings.orderer->msp_id, orderer.settings.orderer->msp_folder));
  Envelope envelope = own.envelope({HeaderType::config_update, 0, timestamp_at(wall_ms()), config.id}, encode(update));
  SignatureCache cache;
  if (const auto next = apply_update(config, envelope, cache); !next)
    return fail(Code::refused, "{}; pass the orderer organisations' administrators with --sign", next.error().text);
  return envelope;
}

Result<MaintenanceChange> change_channel(LocalNetwork& network, const LocalNode& orderer, const std::string& id,
                                         const MaintenanceOptions& options) {
  std::optional<Clock::time_point> sent;
  std::string problem;
  std::uint64_t height = 0;
  for (const auto deadline = Clock::now() + kTimeout; Clock::now() < deadline;
       std::this_thread::sleep_for(kMaintenancePollInterval)) {
    const auto current = fetch_config(network, orderer, id);
    if (!current && current.error().code != Code::timeout) return pass(current);
    if (!current) {
      problem = current.error().text;
      continue;
    }
    if (current->config->is_in_maintenance == options.is_on) {
      // Hanse's orderers drop the transactions that were still waiting by ordering further blocks.
      if (!options.is_on || std::exchange(height, current->height) == current->height)
        return MaintenanceChange{id, current->height, !sent};
      std::this_thread::sleep_for(kQuietTime);
      continue;
    }
    if (sent && Clock::now() - *sent < kResendInterval) continue;
    if (!options.is_on) TRY(check_no_blocks_are_left_behind(orderer, id, current->height));
    const auto envelope = TRY(signed_update(network, orderer, *current->config, options));
    const auto response = TRY(network.broadcast_at(orderer, envelope));
    problem = fmt::format("the orderer returned {}: {}", name_of(response.status), printable(response.info));
    if (response.status == Status::service_unavailable) continue;
    if (response.status != Status::success && !sent) return fail(Code::refused, "{}", problem);
    sent = Clock::now();
    problem = "the orderer accepted the update, but has not ordered it";
  }
  return fail(Code::timeout,
              "{}; check that a quorum of the orderers is running and that `hanse doctor {}` reports no unfinished "
              "import, then run the command again",
              problem, orderer.folder);
}

}  // namespace

Result<std::vector<MaintenanceChange>> set_maintenance(const MaintenanceOptions& options) {
  LocalNode orderer;  // Declared first, because the network keeps a pointer to it.
  const auto network = TRY(LocalNetwork::open(options.node.folder));
  orderer = *TRY(choose_orderer(*network, options.node));
  orderer.settings.peer.reset();
  network->expect_fabric_nodes();
  const std::vector<std::string> ids =
      options.channel_ids.empty() ? network->channels_of(orderer, node::kOrdererRole) : options.channel_ids;
  if (ids.empty())
    return fail(Code::not_found, "the orderer in {} has no channels; run `hanse migrate import-orderer` first",
                orderer.folder);
  std::vector<MaintenanceChange> changes;
  for (const std::string& id : ids) {
    auto change = change_channel(*network, orderer, id, options);
    if (!change) return within("channel " + printable(id), change.error());
    changes.push_back(std::move(*change));
  }
  return changes;
}

}  // namespace hanse::fabric
