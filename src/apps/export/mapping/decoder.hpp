// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes the logs of one event or the calls of one function, from the Solidity ABI or from Liquid's SCALE.
#pragma once

#include "codec/abi_view.hpp"
#include "protocol/block.hpp"

namespace hanse::exporter::mapping {

// The column `reason` stores these names.
enum class Outcome : std::uint8_t {
  decoded,
  unrelated,
  wrong_topic_count,
  truncated,
  out_of_range,
  excessive_aliasing,
  invalid_scale,
};
std::string_view name_of(Outcome outcome);

// One value of a parameter list whose tuples are flattened.
struct Leaf {
  std::vector<std::string> names;  // from the parameter down to the member; positions from 0 replace missing names
  abi::Type type;                  // Its is_indexed is set for a topic.
  bool is_hash = false;            // The log has only the hash of the value, and `type` is bytes32.
};
std::vector<Leaf> input_leaves(const abi::Declaration& declaration);
std::vector<Leaf> output_leaves(const abi::Declaration& declaration);

// Returns the hashes by which contracts identify a signature. Stylus contracts use Keccak even in SM groups.
std::vector<Hash> signature_hashes(Suite suite, std::string_view signature);

class Decoder {
 public:
  Decoder(abi::Declaration declaration, Suite suite);

  const abi::Declaration& declaration() const { return declaration_; }
  // Returns the possible first topics of the event, or the hashes that the function's selectors come from.
  const std::vector<Hash>& hashes() const { return hashes_; }

  // An anonymous event matches a log only if the log decodes and has no trailing bytes.
  Outcome decode_log(const LogEntry& log);
  // Requires an input that starts with the function's selector.
  Outcome decode_input(const Transaction& transaction);
  // Appends to the values of decode_input(), unless it fails.
  Outcome decode_output(const Transaction& transaction, const Receipt& receipt);
  // Returns one value per leaf after a successful call. They point into its arguments and into the decoder.
  std::span<const abi::View> values() const { return values_; }

 private:
  Outcome decode_event(const LogEntry& log, bool is_scale);
  Outcome decode_tuple(const abi::Type& type, BytesView data, Bytes* scale_buffer);
  void add_leaves(const abi::View& value);

  abi::Declaration declaration_;
  abi::Type data_type_;  // an event's parameters that are not indexed
  std::vector<Hash> hashes_;
  std::vector<abi::View> values_;
  std::array<Hash, 4> topics_;
  Bytes converted_input_;
  Bytes converted_output_;
};

}  // namespace hanse::exporter::mapping
