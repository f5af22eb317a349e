// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "fabric/consenter/history_proof.hpp"
#include "fabric/consenter/votes.hpp"

FUZZ_TARGET(fabric_consenter_messages, .per_byte = 256) {
  using namespace hanse::fabric;
  const auto message = decode_message(input);
  if (!message) return;
  const hanse::Bytes written = encode_message(*message);
  const auto again = decode_message(written);
  CHECK(again && encode_message(*again) == written && has_commit_seals(*again) == has_commit_seals(*message));
  const auto* vote = std::get_if<SignedVote>(&*message);
  if (!vote) return;
  hanse::NodeId p256_id;
  p256_id.bytes.back() = 1;
  CHECK(vote_check(p256_id, 1, {}, vote->signature).is_valid != true);
  CHECK(vote_check(hashed_key_id(""), 1, {}, vote->signature).is_valid == false);
}

FUZZ_TARGET(fabric_history_proof, .per_byte = 256) {
  using namespace hanse::fabric;
  if (const auto request = decode_history_request(input)) CHECK(decode_history_request(encode_history(*request)));
  const auto proof = decode_history_proof(input);
  if (!proof) return;
  const hanse::Bytes written = encode_history(*proof);
  const auto again = decode_history_proof(written);
  CHECK(again && encode_history(*again) == written);
}
