// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// signer.ini: where the service listens, and what each caller may have signed. Of a caller's token only the SHA-256 is
// kept.
#pragma once

#include <string>
#include <vector>

#include "protocol/transaction.hpp"

namespace hanse::signer {

struct Caller {
  std::string name;
  Hash token_hash;
  std::vector<Address> accounts;   // whose keys sign for it
  std::vector<Address> receivers;  // of its transactions; empty: anybody, and it may deploy
  U256 value_max;                  // of one transaction with its fee, in wei
  // It has no limit of receivers or value, and may have transactions of FISCO BCOS signed. Their hash joins the fields
  // without their lengths, so who chooses the input can have the same signature read with another receiver and value.
  bool is_unlimited = false;
};

struct SignerConfig {
  std::string folder;
  std::string listen_host = "127.0.0.1";
  std::uint16_t port = 8700;
  std::string cert_file, key_file;  // without them no other machine is let in
  std::vector<Caller> callers;
};

std::string config_file_of(const std::string& folder);
Result<SignerConfig> parse_signer_config(std::string_view text,
                                         const std::string& folder);  // bad_config names the line
Result<SignerConfig> load_signer_config(const std::string& folder);
std::string section_of(const Caller& caller);  // which parse_signer_config reads back

Result<void> check_rights(const Caller& caller, const Transaction& tx);  // refused, with the right that is missing

}  // namespace hanse::signer
