// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/release_window.hpp"

#include "base/parse_int.hpp"
#include "codec/tars.hpp"
#include "protocol/types.hpp"

namespace hanse {
namespace {

// The part of group::SyncStatus that every release has kept.
struct StatusFeatures {
  std::optional<Hash> header;
  std::uint64_t supported = 0;
  static void fields(auto& self, auto&& field) {
    field(2, self.header);
    field(8, self.supported);
  }
};

std::unexpected<Error> reject_old_release(std::string_view peer) {
  return fail(Code::not_supported,
              "{0} runs a release before {1}, which cannot work with releases after {1}. Upgrade every process to {1} "
              "first, or stop them all and install the new release; see docs/operate/upgrade.md#choose-a-path",
              peer, kOldestPeerRelease);
}

}  // namespace

std::array<std::uint64_t, 4> version_numbers(std::string_view build) {
  std::array<std::uint64_t, 4> numbers{};
  for (std::uint64_t& number : numbers) {
    const std::string_view part = build.substr(0, build.find_first_of(".+"));
    number = parse_int<std::uint64_t>(part.substr(0, part.find('-'))).value_or(0);
    build.remove_prefix(std::min(part.size() + 1, build.size()));
  }
  return numbers;
}

Result<void> check_peer_build(std::string_view peer, std::string_view build) {
  if (version_numbers(build) < version_numbers(kOldestPeerRelease)) return reject_old_release(peer);
  return {};
}

Result<void> check_peer_features(std::string_view peer, Features supported) {
  if (!supported.has(kLastFeatureOfOldestPeer)) return reject_old_release(peer);
  return {};
}

std::optional<Features> features_in_status(BytesView message) {
  constexpr std::uint8_t kStatusKind = 0x10;
  if (message.empty() || message.front() != kStatusKind) return std::nullopt;
  const auto status = tars::decode<StatusFeatures>(message.subspan(1));
  return status && status->header ? std::optional(Features{status->supported}) : std::nullopt;
}

}  // namespace hanse
