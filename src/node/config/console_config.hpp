// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The section [console] of a node's config.ini (docs/develop/console.md).
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/index/index_depth.hpp"

namespace hanse::node {

// Each role includes the permissions of the roles before it.
enum class ConsoleRole : std::uint8_t { none, viewer, developer, admin };
inline constexpr std::array<std::string_view, 4> kConsoleRoleNames{"none", "viewer", "developer", "admin"};
inline constexpr std::string_view kConsoleRoles = "none, viewer, developer, admin";

constexpr std::string_view role_name(ConsoleRole role) { return kConsoleRoleNames[static_cast<std::size_t>(role)]; }
constexpr std::optional<ConsoleRole> console_role(std::string_view name) {
  for (std::size_t i = 0; i < kConsoleRoleNames.size(); ++i)
    if (kConsoleRoleNames[i] == name) return static_cast<ConsoleRole>(i);
  return std::nullopt;
}

struct ConsoleConfig {
  bool enabled = false;
  ConsoleRole anonymous_role = ConsoleRole::none;  // The role of loopback visitors who have not logged in.
  std::string cert_file, key_file;
  std::uint32_t session_minutes = 720;
  std::vector<std::string> signers;
  std::string sign_in_file;            // Configures sign-in by OIDC and LDAP. Empty: only local users can sign in.
  std::string compiler_directory;      // Additional Solidity compilers for source verification.
  std::string organisation_directory;  // Empty: the console offers no task that needs the organisation's keys.
  IndexDepth index = IndexDepth::off;
  bool is_development = false;  // Set by `hanse dev`; it has no configuration key.

  bool operator==(const ConsoleConfig&) const = default;
};

// Returns the console's directory within the node's directory.
inline std::string console_folder(const std::string& node_folder) { return node_folder + "/console"; }
// Whoever can read this file is an administrator of the console while the node runs.
inline std::string console_token_file(const std::string& node_folder) { return console_folder(node_folder) + "/token"; }

}  // namespace hanse::node
