// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse proof make, check.
#include "management/cli/client/proof.hpp"

#include "node/proof/describe_proof.hpp"

namespace hanse::cli {
namespace {

void add_subject_options(Command& app, ProofRequest& options) {
  Option* account =
      app.add_option("--account", options.account, "its balance, nonce and code, or that it does not exist");
  app.add_option("--slot", options.slots, "and a word of its storage; may be given several times")
      ->needs(account)
      ->allow_extra_args(false);
  Option* table =
      app.add_option("--table", options.table, "a row of this table, or that there is none")->excludes(account);
  Option* key = app.add_option("--key", options.key, "the row's key")->needs(table);
  table->needs(key);
  app.add_flag("--numeric", options.is_numeric, "the table's keys are numbers")->needs(table);
  Option* block =
      app.add_option("--block", options.block, "after this block, by number or hash")->capture_default_str();
  Option* transaction = app.add_option("--tx", options.transaction, "that the transaction with this hash is in a block")
                            ->excludes(account)
                            ->excludes(table)
                            ->excludes(block);
  Option* receipt = app.add_option("--receipt", options.receipt, "that too, whether it succeeded, and its events")
                        ->excludes(account)
                        ->excludes(table)
                        ->excludes(block)
                        ->excludes(transaction);
  app.add_option("--event", options.event, "only this one of them, counted from 0")->needs(receipt);
}

}  // namespace

Result<Answer> render_proof(const Result<VerifiedProof>& verified, const std::string& written_file) {
  if (!verified) return pass(verified);
  const auto& [proven, fingerprint] = *verified;
  std::string text =
      fmt::format("{}\nThe genesis has the fingerprint {}.", proof::describe_proven(proven), fingerprint);
  if (!written_file.empty())
    text += fmt::format(
        "\n\nThe proof is in {}. Whoever has the group's genesis checks it without a node:\n"
        "  hanse proof check FILE --genesis GENESIS",
        written_file);
  return Answer{text, fmt::format(R"({{"fingerprint":"{}",{})", fingerprint, proof::facts_json(proven).substr(1))};
}

void add_proof(Commands& commands) {
  Command& noun = commands.noun("proof", "a file that proves a fact of the chain to somebody who runs no node");
  const auto options = std::make_shared<ProofRequest>();
  Command& make = commands.add(
      noun, "make", "asks a node for a proof; without a subject, of the block itself",
      "hanse proof make paid.json --receipt 0x88df…\nhanse proof make balance.json --account 0xf39F… --block 120",
      [=](Format) { return render_proof(make_proof_file(*options), options->file); });
  make.add_option("FILE", options->file)->required();
  add_subject_options(make, *options);
  make.add_option("--genesis", options->genesis_file,
                  "the group's genesis; without it the node is believed about that");
  make.add_option("--rpc", options->endpoint.url,
                  "a node's address; without it http://127.0.0.1:8545, with --group :20200");
  make.add_option("--group", options->endpoint.group, "use the FISCO BCOS port and this group");

  Command& check = commands.add(noun, "check", "checks a proof without a node, and says what it proves",
                                "hanse proof check paid.json --genesis node0/groups/group0/genesis",
                                [=](Format) { return render_proof(check_proof_file(*options), ""); });
  check.add_option("FILE", options->file)->required();
  Option* genesis = check.add_option("--genesis", options->genesis_file, "the group's genesis file");
  check.add_option("--fingerprint", options->fingerprint, "or the 40 digits by which its members know it")
      ->excludes(genesis);
}

}  // namespace hanse::cli
