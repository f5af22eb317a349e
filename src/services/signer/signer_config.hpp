// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses signer.ini: the listen address, the nodes and each caller's permissions. Only the SHA-256 of a token is
// stored.
#pragma once

#include <string>
#include <vector>

#include "net/client/server_url.hpp"
#include "services/signer/token_limits.hpp"

namespace hanse::signer {

struct Caller {
  std::string name;
  Hash token_hash;
  std::vector<Address> accounts;   // The accounts that the caller may sign with.
  std::vector<Address> receivers;  // The allowed recipients. Empty allows all, and deployment.
  U256 value_max;                  // The limit on one transaction's value plus fee, in wei.
  // Removes the recipient and value limits, and allows FISCO BCOS transactions. Their hash concatenates fields without
  // lengths, so a caller who chooses the input can make one signature valid for another recipient and value.
  bool is_unlimited = false;
  bool may_read = false;      // Its reads pass through to the nodes, with the signer's credentials.
  bool may_omit_ids = false;  // It may send a payment with neither an ID nor a nonce, which a retry makes again.
  std::vector<std::string> functions = {};  // The signatures that it may call. Empty allows all.
  std::optional<TokenLimits> token = {};    // If it is set, the caller can only pay in this token.
  bool is_approver = false;                 // It approves other callers' payments, and can make none.

  // These limits need the ledger or a second caller, so they exclude a signature that the caller sends itself.
  bool must_send_through_signer() const { return token && (token->daily_max || token->approval_above); }
};

struct SenderConfig {
  std::vector<net::ServerUrl> nodes;     // If there are none, the signer only signs.
  std::string group;                     // If it is set, the nodes' ports are FISCO BCOS ports.
  std::size_t queue_count_max = 10'000;  // per account
};

struct SignerConfig {
  std::string folder;
  std::string listen_host = "127.0.0.1";
  std::uint16_t port = 8700;
  std::string cert_file, key_file;  // Without TLS, only local clients are accepted.
  std::vector<Caller> callers;
  SenderConfig sender;
};

// signer.ini can hold a token's symbol only if it consists of these.
constexpr bool is_plain_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

std::string config_file_of(const std::string& folder);
Result<SignerConfig> parse_signer_config(std::string_view text,
                                         const std::string& folder);  // bad_config names the line
Result<SignerConfig> load_signer_config(const std::string& folder);
std::string section_of(const Caller& caller);  // Formats the caller's section of signer.ini.

// Fails with `refused`, naming the missing permission, if the caller may not have `tx` signed.
Result<void> check_rights(const Caller& caller, const Transaction& tx);
bool needs_approval(const Caller& caller, const Transaction& tx);

}  // namespace hanse::signer
