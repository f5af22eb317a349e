// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a Hanse orderer or peer says about the end of its chain. Fabric's own nodes and release 0.4.0 send no report.
#pragma once
#include <cstdint>
#include <optional>

namespace hanse::fabric {

struct HeadReport {
  static constexpr std::uint64_t kCurrentMsMax = 10'000;

  static HeadReport unconfirmed(std::uint64_t height) { return {height, kCurrentMsMax}; }
  bool is_current() const { return age_ms < kCurrentMsMax; }

  // The channel had at most `height` final blocks `age_ms` ago. Protobuf omits zeros, so both defaults must be 0.
  std::uint64_t height = 0;
  std::uint64_t age_ms = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.height);
    field(2, self.age_ms);
  }
};

// An additional field of each DeliverResponse to a request that wants only headers and does not wait for blocks.
// Fabric's nodes and clients skip it.
struct HeadExtension {
  std::optional<HeadReport> head;
  static void fields(auto& self, auto&& field) { field(100, self.head); }
};

}  // namespace hanse::fabric
