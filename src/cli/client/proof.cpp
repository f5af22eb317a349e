// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse proof make, check.
#include "cli/client/proof.hpp"

#include "cli/client/rpc_options.hpp"
#include "node/proof/describe_proof.hpp"

namespace hanse::cli {
namespace {

void add_subject_options(Command& app, client::ProofRequest& options) {
  Option* account =
      app.add_option("--account", options.account, "prove this account's balance, nonce and code, or its absence");
  Option* slot = app.add_option("--slot", options.slots, "also prove this storage slot of the account; repeatable")
                     ->needs(account)
                     ->allow_extra_args(false);
  app.add_option("--payment-id", options.payment_id, "instead prove whether the account has used this payment ID")
      ->needs(account)
      ->excludes(slot)
      ->check([](const std::string& id) { return id.empty() ? "must not be empty" : ""; });
  Option* table =
      app.add_option("--table", options.table, "prove a row of this table, or its absence")->excludes(account);
  Option* key = app.add_option("--key", options.key, "row key")->needs(table);
  table->needs(key);
  app.add_flag("--numeric", options.is_numeric, "treat the row key as a number")->needs(table);
  Option* block = app.add_option("--block", options.block, "block number or hash")->capture_default_str();
  Option* transaction =
      app.add_option("--tx", options.transaction, "prove that the transaction with this hash is in a block")
          ->excludes(account)
          ->excludes(table)
          ->excludes(block);
  Option* receipt = app.add_option("--receipt", options.receipt,
                                   "prove the inclusion, status and events of the transaction with this hash")
                        ->excludes(account)
                        ->excludes(table)
                        ->excludes(block)
                        ->excludes(transaction);
  app.add_option("--event", options.event, "prove only the event with this zero-based index")->needs(receipt);
}

}  // namespace

Result<Answer> render_proof(const Result<client::VerifiedProof>& verified, const std::string& written_file) {
  if (!verified) return pass(verified);
  const auto& [proven, fingerprint] = *verified;
  std::string text = fmt::format("{}\nGenesis fingerprint: {}.", proof::describe_proven(proven), fingerprint);
  if (!written_file.empty())
    text += fmt::format(
        "\n\nProof written to {}. Anyone with the group's genesis can verify it offline:\n  hanse proof check FILE "
        "--genesis GENESIS",
        written_file);
  return Answer{text, fmt::format(R"({{"fingerprint":"{}",{})", fingerprint, proof::facts_json(proven).substr(1)),
                kDone, Verdict()};
}

void add_proof(Commands& commands) {
  Command& noun = commands.noun("proof", "create and verify proofs that can be checked without a node");
  const auto options = std::make_shared<client::ProofRequest>();
  Command& make = commands.add(
      noun, "make", "fetch a proof of a block (the default), account, payment, table row, transaction or receipt",
      "hanse proof make paid.json --receipt 0x88df…\n  hanse proof make balance.json --account 0xf39F… --block 120",
      [=](Format) { return render_proof(client::make_proof_file(*options), options->file); });
  make.add_option("FILE", options->file, "proof file to create")->required();
  add_subject_options(make, *options);
  make.add_option("--genesis", options->genesis_file, "trusted genesis file (default: trust the node's copy)");
  add_endpoint_options(make, options->endpoint);

  Command& check = commands.add(noun, "check", "verify a proof offline and print what it proves",
                                "hanse proof check paid.json --genesis node0/groups/group0/genesis",
                                [=](Format) { return render_proof(client::check_proof_file(*options), ""); });
  check.add_option("FILE", options->file, "proof file")->required();
  Option* genesis = check.add_option("--genesis", options->genesis_file, "a trusted copy of the group's genesis file");
  check.add_option("--fingerprint", options->fingerprint, "40-digit genesis fingerprint to use instead of --genesis")
      ->excludes(genesis);
  Option* payer = check.add_option("--account", options->account, "the account of --payment-id");
  Option* payment =
      check.add_option("--payment-id", options->payment_id, "fail unless the proof is about this payment ID")
          ->needs(payer)
          ->check([](const std::string& id) { return id.empty() ? "must not be empty" : ""; });
  payer->needs(payment);
}

}  // namespace hanse::cli
