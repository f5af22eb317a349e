// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a quorum of a group's sealers decides with the node keys, where no committee can: who governs, or that a sealer
// has no vote for a time. An act is a text that people can read. It names its group and how many acts came before it,
// so that it holds in no other group and once only. Format: docs/WIRE.md, "Acts of the sealers".
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/config_file.hpp"
#include "protocol/committee.hpp"
#include "protocol/group_config.hpp"

namespace hanse::precompiled {

struct SealersAct {
  std::string chain_id, group_id;
  std::uint64_t number = 1;         // among the acts of the group, from 1 on
  BlockNumber last_block = 0;       // that may carry it out
  std::vector<Governor> governors;  // the new committee; without governors the act suspends `node`
  NodeId node;
  BlockNumber blocks = 0;  // for how many it is suspended

  bool suspends() const { return governors.empty(); }
  std::string to_text() const;  // canonical
  // Errors: bad_config, not_canonical.
  static Result<SealersAct> parse(std::string_view text);
  // Of a file that may hold other sections too. Errors: bad_config, which names file, line and key.
  static Result<SealersAct> read(ConfigFile& file);
};

// What a sealer signs with its node key.
Hash digest_of(Suite suite, const SealersAct& act);

constexpr BlockNumber kActBlocksMax = 604'800;  // that an act may wait, and that a suspension may last

// Whose signatures an act needs: sealers with a vote and of weight `quorum`. Suspended sealers count in the whole, so
// that no row of suspensions narrows the circle of those who decide. Nobody decides about himself: those who suspend a
// sealer are a quorum of those who remain.
struct Electorate {
  std::vector<Sealer> sealers;
  Weight quorum = 0;
};
Electorate electorate_of(const GroupConfig& config, const SealersAct& act);

// What the sealers' signatures weigh. Errors: refused, which names the signature that does not count.
Result<Weight> weight_of_signatures(Suite suite, const SealersAct& act, const Electorate& electorate,
                                    std::span<const BytesView> signatures);

// As a row of the state keeps it.
struct CarriedOutAct {
  std::string text;
  BlockNumber block = 0;  // that carried it out

  static void fields(auto& self, auto&& field) { field(1, self.text), field(2, self.block); }
};

}  // namespace hanse::precompiled
