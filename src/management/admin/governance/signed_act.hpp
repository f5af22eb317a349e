// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An act of the sealers (computing/precompiled/governance/sealers_act.hpp) on its way from one operator to the next: a text file
// with the act and the signatures that it has so far, and what a running group says about it.
#pragma once

#include <map>

#include "computing/precompiled/governance/sealers_act.hpp"
#include "management/admin/client/group_client.hpp"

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
// Signatures of several files under one act. Refused: another file has another act.
Result<SignedAct> load_signed_acts(const std::vector<std::string>& paths);

// How many acts the group has carried out. not_supported: the node is of a version that knows none.
Result<std::uint64_t> ask_act_count(GroupClient& group);

struct PastAct {
  SealersAct act;
  BlockNumber block = 0;  // that carried it out
};
Result<PastAct> ask_act(GroupClient& group, std::uint64_t number);

struct Standing {
  std::uint64_t weight = 0, quorum = 0;
  bool is_signed() const { return weight >= quorum; }
};
// Whether the group would carry it out, signatures aside, and what those weigh. Refused, with the group's reason.
Result<Standing> check_act(GroupClient& group, const SignedAct& act);
// Waits until it is carried out. Any account may send it.
Result<Outcome> carry_out(GroupClient& group, const KeyPair& account, const SignedAct& act);

// "a committee governs the group: 0x… with weight 1, …".
std::string words_of(const SealersAct& act);

}  // namespace hanse::admin
