// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An act is a decision that a quorum of sealers signs with their node keys when no committee can decide. It appoints a
// committee or suspends a sealer. An act is human-readable text that includes its group and sequence number, so it
// cannot be replayed. The format is in docs/internals/wire/hashes.md.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "computing/precompiled/deadline.hpp"
#include "protocol/committee.hpp"
#include "protocol/group_config.hpp"

namespace hanse::precompiled {

struct SealersAct {
  std::string chain_id, group_id;
  std::uint64_t number = 1;         // among the acts of the group, from 1 on
  BlockNumber last_block = 0;       // The last block in which the act may be executed.
  std::vector<Governor> governors;  // the new committee; without governors the act suspends `node`
  NodeId node;
  BlockNumber blocks = 0;  // for how many it is suspended
  // Under Feature::timed_governance, these can replace `last_block` and `blocks`.
  std::int64_t expires_s = 0, seconds = 0;

  Deadline expiry() const { return expires_s != 0 ? Deadline::at_time(expires_s) : Deadline{last_block}; }
  bool suspends() const { return governors.empty(); }
  std::string to_text() const;  // canonical
  // Without `has_times`, it treats the keys for times as unknown. Errors: bad_config, not_canonical.
  static Result<SealersAct> parse(std::string_view text, bool has_times = true);
  // Reads an act from a file that may have other sections. Fails with bad_config, naming the file, line and key.
  static Result<SealersAct> read(std::string_view saved, const std::string& name, bool has_times = true);
};

// Returns the digest that a sealer signs with its node key.
Hash digest_of(Suite suite, const SealersAct& act);

constexpr BlockNumber kActBlocksMax = 604'800;  // Limits both the validity of an act and the length of a suspension.
constexpr std::int64_t kActSecondsMax = 30 * kSecondsInDay;  // Does the same for times.

// The voting sealers that may sign an act, and the weight required. Suspended sealers count towards the total, so that
// repeated suspensions cannot shrink the quorum. A suspension needs a quorum of the sealers other than its target.
struct Electorate {
  std::vector<Sealer> sealers;
  Weight quorum = 0;
};
Electorate electorate_of(const GroupConfig& config, const SealersAct& act);

// Returns the total weight of the signers. Fails with refused, naming the signature that does not count.
Result<Weight> weight_of_signatures(Suite suite, const SealersAct& act, const Electorate& electorate,
                                    std::span<const BytesView> signatures);

// An executed act, as stored in the state.
struct CarriedOutAct {
  std::string text;
  BlockNumber block = 0;  // that carried it out

  static void fields(auto& self, auto&& field) { field(1, self.text), field(2, self.block); }
};

}  // namespace hanse::precompiled
