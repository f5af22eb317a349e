// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse migrate ethereum init, import, check, manifest, sign, switch, compare, verify
#include "cli/migration/ethereum_command.hpp"

#include "base/hex.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/migration/ethereum_output.hpp"
#include "cli/parser/skip_option.hpp"
#include "cli/progress/progress_bar.hpp"
#include "cli/usage_error.hpp"
#include "client/key_tools/key_files.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::cli {
namespace {

using replay::Migration;

// The options of all verbs.
struct MoveOptions {
  std::string directory, genesis_file, blocks_file, key_file, password_file, replaced, client;
  net::ServerUrl old_node, new_node;
  handover::NewGroup target;
  std::optional<std::int64_t> last_block;
  bool follow = false;
  std::vector<std::string> signature_files, skipped;
  handover::VerifyOptions verify;
};

Result<Answer> move_init(const MoveOptions& options, Format) {
  const auto migration =
      TRY(Migration::create(options.directory, options.genesis_file, replay::client_named(options.client)));
  return render_migration(*migration, TRY(migration->status()));
}

Result<std::unique_ptr<replay::BlockSource>> open_source(const MoveOptions& options) {
  if (options.blocks_file.empty()) return replay::open_block_rpc(net::with_environment(options.old_node));
  return replay::open_block_file(options.blocks_file);
}

Result<Answer> move_import(const MoveOptions& options, Format format) {
  if (options.blocks_file.empty() && options.old_node.text.empty())
    return usage_error("hanse migrate ethereum import", "--file or --rpc is required");
  const node::StopSignals signals;  // All later threads inherit the blocked signals.
  const std::stop_source stop;
  const std::jthread watcher([&](const std::stop_token& finished) {
    while (!finished.stop_requested())
      if (signals.wait_for(std::chrono::milliseconds(20))) stop.request_stop();
  });
  ProgressBar bar(format);
  const auto migration = TRY(Migration::open(options.directory));
  const auto source = TRY(open_source(options));
  const auto result =
      TRY(migration->import(*source, {options.last_block, options.follow, bar.on_progress(), stop.get_token()}));
  Answer answer = render_import(result, TRY(migration->status()));
  // Only an import without an end is meant to be stopped.
  if (result.was_stopped && (!options.follow || options.last_block)) answer.exit_code = kFailed;
  return answer;
}

Result<Answer> move_check(const MoveOptions& options, Format format) {
  ProgressBar bar(format);
  handover::CheckOptions check{.on_progress = bar.on_progress()};
  if (!options.old_node.text.empty()) check.old_node = net::with_environment(options.old_node);
  if (!options.target.chain_directory.empty()) check.planned = TRY(handover::planned_genesis_of(options.target)).config;
  const auto migration = TRY(Migration::open(options.directory));
  return render_check(TRY(handover::check_chain(*migration, check)), options.skipped);
}

Result<Answer> move_manifest(const MoveOptions& options, Format) {
  const auto migration = TRY(Migration::open(options.directory));
  const auto manifest = TRY(handover::write_manifest(*migration, options.target));
  return render_manifest(manifest, *migration, TRY(migration->status()));
}

Result<Answer> move_sign(const MoveOptions& options, Format) {
  std::optional<Hash> replaced;
  if (!options.replaced.empty()) {
    const auto hash = fixed_from_hex<Hash::kSize>(options.replaced);
    if (!hash) return usage_error("hanse migrate ethereum sign", "--replace: " + hash.error().text);
    replaced = *hash;
  }
  const auto migration = TRY(Migration::open(options.directory));
  const auto key = TRY(key_tools::read_key(options.key_file, Suite::standard, options.password_file));
  return render_with(render_signature, handover::sign_manifest(*migration, key, replaced));
}

Result<Answer> move_switch(const MoveOptions& options, Format format) {
  ProgressBar bar(format);
  const auto migration = TRY(Migration::open(options.directory));
  const auto result =
      TRY(handover::switch_group(*migration, options.target, options.signature_files, bar.on_progress()));
  return render_switch(result, options.target.chain_directory);
}

Result<Answer> move_compare(const MoveOptions& options, Format format) {
  ProgressBar bar(format);
  const auto migration = TRY(Migration::open(options.directory));
  return render_with(render_comparison, handover::compare_nodes(*migration, net::with_environment(options.old_node),
                                                                options.new_node, bar.on_progress()));
}

Result<Answer> move_verify(const MoveOptions& options, Format format) {
  handover::VerifyOptions verify = options.verify;
  if (verify.proof_file.empty() && verify.archive.empty())
    return usage_error("hanse migrate ethereum verify", "--proof or --archive is required");
  ProgressBar bar(format);
  verify.on_progress = bar.on_progress();
  return render_with(render_verification, handover::verify_move(verify));
}

// Declares the verbs. Their actions share the options with it.
class MoveVerbs {
 public:
  MoveVerbs(Commands& commands, Command& noun) : commands_(commands), noun_(noun) {}

  void add_preparation() {
    Command& init = add_with_directory("init", "create a migration directory from the old chain's genesis file",
                                       "/srv/move --genesis genesis.json", move_init);
    init.add_option("--genesis", options_->genesis_file, kGenesisHelp)->required();
    add_client(init, options_->client);

    Command& import = add_with_directory("import", "verify and replay the old chain's blocks; resumes where it stopped",
                                         "/srv/move --rpc http://127.0.0.1:9545 --follow", move_import);
    Option* rpc = add_old_node(import);
    import.add_option("--file", options_->blocks_file, kBlocksHelp)->excludes(rpc);
    import.add_flag("--follow", options_->follow, "wait for new blocks until interrupted, or until --last-block")
        ->needs(rpc);
    import.add_option("--last-block", options_->last_block, "end exactly at this block")
        ->check(Range(std::int64_t{0}, std::numeric_limits<std::int64_t>::max(), "NONNEGATIVE"));

    Command& check = add_with_directory("check", "list what will behave differently; exit with status 3 on a blocker",
                                        "/srv/move --rpc http://127.0.0.1:9545", move_check);
    add_old_node(check);
    add_target(check);
    add_skip_option(check, options_->skipped, {"old_node", "call", "rpc_methods"});
  }

  void add_switch() {
    Command& manifest =
        add_with_directory("manifest", "write the manifest that ends the old chain at the last imported block",
                           "/srv/move --chain /srv/bank-a", move_manifest);
    add_target(manifest)->required();

    Command& sign = add_with_directory("sign", "sign the manifest with the key of an old validator",
                                       "/srv/move --key /var/lib/besu/key", move_sign);
    sign.add_option("--key", options_->key_file, "the validator's keystore, hex node key or PEM file")->required();
    sign.add_option("--password-file", options_->password_file, "file with the keystore's password (default: prompt)");
    sign.add_option("--replace", options_->replaced, "hash of a manifest that was signed here and has been abandoned");

    Command& install = add_with_directory("switch", "check the signatures, and install the ledger in the new nodes",
                                          "/srv/move --chain /srv/bank-a a.signature b.signature", move_switch);
    add_target(install)->required();
    install.add_word_list("SIGNATURES", options_->signature_files, kSignaturesHelp)->required();
  }

  void add_audit() {
    Command& compare = add_with_directory(
        "compare", "compare the state and history on an old and a new node; exit with status 3 if they differ",
        "/srv/move --rpc http://127.0.0.1:9545 --with http://127.0.0.1:8545", move_compare);
    add_old_node(compare)->required();
    net::ServerUrl& new_node = options_->new_node;
    compare.add_option("--with", new_node.text, "Web3 URL of a new node")->required();
    compare.add_option("--with-token-file", new_node.credentials.token_file,
                       "file with the new node's API key or token");
    compare.add_option("--with-ca", new_node.credentials.ca_file, "CA certificates of the new node");

    Command& verify = add("verify", "verify the whole move offline; exit with status 3 if it is invalid",
                          "--genesis genesis.json --file blocks.rlp --manifest manifest.json --proof block.json "
                          "a.signature b.signature",
                          move_verify);
    handover::VerifyOptions& files = options_->verify;
    verify.add_word_list("SIGNATURES", files.signature_files, kSignaturesHelp)->required();
    verify.add_option("--genesis", files.genesis_file, kGenesisHelp)->required();
    add_client(verify, files.client);
    verify.add_option("--file", files.blocks_file, kBlocksHelp)->required();
    verify.add_option("--manifest", files.manifest_file, "the signed manifest")->required();
    Option* proof = verify.add_option("--proof", files.proof_file, "proof of a new block, from hanse proof make");
    verify.add_option("--archive", files.archive, "archive that contains new blocks")->excludes(proof);
    verify.add_option("--dir", files.work_directory,
                      "keep the replay here, so that it can resume (default: temporary)");
  }

 private:
  using Verb = Result<Answer> (*)(const MoveOptions&, Format);
  static constexpr const char* kGenesisHelp = "the old chain's genesis.json";
  static constexpr const char* kBlocksHelp = "the old chain's blocks, from geth export or besu blocks export";
  static constexpr const char* kSignaturesHelp = "files with the old validators' signatures";

  Command& add(const std::string& name, const std::string& description, const std::string& example, Verb verb) {
    return commands_.add(noun_, name, description, fmt::format("hanse migrate ethereum {} {}", name, example),
                         [options = options_, verb](Format format) { return verb(*options, format); });
  }

  Command& add_with_directory(const std::string& name, const std::string& description, const std::string& example,
                              Verb verb) {
    Command& command = add(name, description, example, verb);
    command.add_option("DIR", options_->directory, "migration directory")->required();
    return command;
  }

  static void add_client(Command& command, std::string& client) {
    command
        .add_option("--client", client, "the client that the old nodes run (default: guessed from the genesis file)")
        ->one_of({"besu", "geth", "goquorum"});
  }

  Option* add_old_node(Command& command) {
    Option* rpc = command.add_option("--rpc", options_->old_node.text, "HTTP URL of a node of the old chain");
    add_credential_options(command, options_->old_node.credentials);
    return rpc;
  }

  Option* add_target(Command& command) {
    Option* chain = command.add_option("--chain", options_->target.chain_directory,
                                       "directory of the new chain, organisation or node");
    command.add_option("--group", options_->target.group, "the new group, if there are several")->needs(chain);
    return chain;
  }

  Commands& commands_;
  Command& noun_;
  const std::shared_ptr<MoveOptions> options_ = std::make_shared<MoveOptions>();
};

}  // namespace

void add_migrate_ethereum(Commands& commands, Command& migrate) {
  MoveVerbs verbs(commands,
                  migrate.add_noun("ethereum", "move a Besu, GoQuorum or geth chain, with its state and history"));
  verbs.add_preparation();
  verbs.add_switch();
  verbs.add_audit();
}

}  // namespace hanse::cli
