// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What administration needs to know about a running node or service. The console port serves it in Tars. Commands and
// processes of different releases exchange it, so never change or reuse a tag.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocol/types.hpp"

namespace hanse::rpc {

inline constexpr const char* kProcessStatusPath = "/process-status";

struct ProcessStatus {
  struct Group {
    std::string id;
    std::int64_t block_number = 0, peer_count = 0;

    static void fields(auto& self, auto&& field) {
      field(1, self.id);
      field(2, self.block_number);
      field(3, self.peer_count);
    }
  };
  struct Channel {
    std::string id;
    std::int64_t quorum_margin = 0;  // How many more consenters may fail. Negative if this orderer is not active.
    std::int64_t unavailable_consenters = 0;

    static void fields(auto& self, auto&& field) {
      field(1, self.id);
      field(2, self.quorum_margin);
      field(3, self.unavailable_consenters);
    }
  };
  struct Certificate {
    NodeId node;
    std::string issuer, serial;

    static void fields(auto& self, auto&& field) {
      field(1, self.node);
      field(2, self.issuer);
      field(3, self.serial);
    }
  };

  std::string build;               // The release and commit.
  std::optional<bool> is_primary;  // Unset unless the process is a member of a pair.
  bool is_standby_in_sync = false;
  std::uint64_t policy_fingerprint = 0;  // auth::fingerprint() of the access policy in force, or 0 without a policy.
  std::vector<Group> groups;             // Sorted by id.
  std::vector<Channel> channels;         // Those of the orderer, sorted by id.
  std::vector<std::pair<std::string, std::int64_t>> site_links;  // By the other end's name; positive if the link is up.
  std::int64_t session_count = 0;                                // Open P2P sessions.
  std::vector<std::string> connected_peers;  // The first digits of each connected member's node id, once per group.
  std::vector<Certificate> certificates;     // Those that the connected members use, once per group.

  static void fields(auto& self, auto&& field) {
    field(1, self.build);
    field(2, self.is_primary);
    field(3, self.is_standby_in_sync);
    field(4, self.policy_fingerprint);
    field(5, self.groups);
    field(6, self.channels);
    field(7, self.site_links);
    field(8, self.session_count);
    field(9, self.connected_peers);
    field(10, self.certificates);
  }
};

// Derives the status from the text of /metrics. A process calls it on its own metrics, so the status discloses nothing
// more than they do. A command calls it on the page of a release that serves no status.
ProcessStatus status_from_metrics(std::string_view page);

}  // namespace hanse::rpc
