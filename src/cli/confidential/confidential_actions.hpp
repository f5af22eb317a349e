// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The actions of `hanse confidential`. Each calls client/confidential and renders the result.
#pragma once

#include "cli/command.hpp"
#include "client/confidential/token.hpp"
#include "client/requests/proof_client.hpp"

namespace hanse::cli::confidential_verbs {

struct Options {
  wallet::Connection connection;
  std::vector<std::string> key_files, password_files;
  std::string account, to, amount, reference, settler, deadline, transaction, file, id;
  std::uint64_t hold_id = 0;
  BlockNumber first_block = 0;
  std::optional<std::uint32_t> event;
  client::ProofRequest trust;
  bool acknowledges = false, is_dry_run = false;
  Format format = Format::text;
};

Result<std::vector<confidential::SecretKey>> load_keys(const Options& options);
Result<confidential::SecretKey> load_only_key(const Options& options);

Result<Answer> new_key(const Options& options);
Result<Answer> register_key(const Options& options);
Result<Answer> replace_key(const Options& options);
Result<Answer> deposit(const Options& options);
Result<Answer> show_balance(const Options& options);
Result<Answer> show_payments(const Options& options);
Result<Answer> show_holds(const Options& options);
Result<Answer> pay(const Options& options, wallet::Operation operation);
Result<Answer> refresh(const Options& options);
Result<Answer> end_hold(const Options& options, std::string_view signature);
Result<Answer> write_receipt(const Options& options);
Result<Answer> verify_receipt(const Options& options);
Result<Answer> set_auditor(const Options& options);
Result<Answer> seize(const Options& options, wallet::Operation operation);
Result<Answer> audit(const Options& options);

}  // namespace hanse::cli::confidential_verbs
