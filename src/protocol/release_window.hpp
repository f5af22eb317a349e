// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which other binaries this one works with: the last release, and later builds. Links inside a site and a pair compare
// builds. The handshake between members names no build, so a member is recognised by the features in its first status.
#pragma once

#include <array>
#include <span>

#include "base/bytes.hpp"
#include "base/result.hpp"
#include "protocol/features.hpp"

namespace hanse {

inline constexpr std::string_view kOldestPeerRelease = "0.4.0";
inline constexpr Feature kLastFeatureOfOldestPeer = Feature::fisco2_rules;
// A connected member may lack these.
inline constexpr auto kRecentFeatures = std::span(kFeatures).subspan(std::to_underlying(kLastFeatureOfOldestPeer) + 1);

// Returns the major, minor and patch numbers of a build such as 0.5.0-dev+20270105093839.2f008da4, and its commit time.
std::array<std::uint64_t, 4> version_numbers(std::string_view build);

// These fail with not_supported, and a message that names `peer` and the upgrade path, if its release is too old.
Result<void> check_peer_build(std::string_view peer, std::string_view build);
Result<void> check_peer_features(std::string_view peer, Features supported);

// Returns the sender's supported features if this message between the members of a group is a status.
std::optional<Features> features_in_status(BytesView message);

}  // namespace hanse
