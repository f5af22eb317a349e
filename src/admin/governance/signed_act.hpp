// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The text file in which operators pass around a sealer act (computing/precompiled/governance/sealers_act.hpp) to
// collect signatures, and the calls that check and submit the act.
#pragma once

#include <map>

#include "client/requests/group_client.hpp"
#include "computing/precompiled/governance/sealers_act.hpp"

namespace hanse::admin {

using precompiled::SealersAct;

struct SignedAct {
  SealersAct act;
  std::map<NodeId, Bytes> signatures;  // by sealer

  std::string to_text() const;
};

// Errors: io, bad_encoding, bad_config, which names file, line and key.
Result<SignedAct> parse_signed_act(std::string_view saved, const std::string& name);
Result<SignedAct> load_signed_act(const std::string& path);
// Merges the signatures of several files. Errors: refused (the files contain different acts).
Result<SignedAct> load_signed_acts(const std::vector<std::string>& paths);

// Returns the number of acts that the group has executed. Errors: not_supported (the node's version has no acts).
Result<std::uint64_t> ask_act_count(client::GroupClient& group);

struct PastAct {
  SealersAct act;
  BlockNumber block = 0;  // that carried it out
};
Result<PastAct> ask_act(client::GroupClient& group, std::uint64_t number);

struct Standing {
  std::uint64_t weight = 0, quorum = 0;
  bool is_signed() const { return weight >= quorum; }
};
// Checks that the group would execute the act given enough signatures, and returns the weight of those that it has.
// Errors: refused, with the group's reason.
Result<Standing> check_act(client::GroupClient& group, const SignedAct& act);
// Submits the act and waits until it is executed. Any account may send it.
Result<client::Outcome> carry_out(client::GroupClient& group, const KeyPair& account, const SignedAct& act);

// "give sole control of the group to this committee: 0x… with weight 1, …".
std::string words_of(const SealersAct& act);

}  // namespace hanse::admin
