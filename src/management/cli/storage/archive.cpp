// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/storage/archive.hpp"

#include <CLI/CLI.hpp>
#include <filesystem>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/site/node_pair.hpp"
#include "management/proof/proof_words.hpp"
#include "node/archive/files.hpp"
#include "node/archive/prove.hpp"
#include "node/archive/stopped_node.hpp"
#include "node/folder/pending_operation.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

struct ArchiveOptions {
  std::string node, archive, group, genesis_file, proof_file, transaction, receipt;
  std::optional<BlockNumber> below, keep, block;
  std::optional<std::uint32_t> event;
};

std::string archive_size(std::uint64_t bytes) {
  return fmt::format("{:.1f} MiB", static_cast<double>(bytes) / (1 << 20));
}

Answer moved_blocks(const node::archive::Outcome& outcome, std::string_view verb) {
  const node::archive::Moved& moved = outcome.moved;
  JsonWriter json;
  json.begin_object().key("group").text(outcome.group).key("first_whole").number(moved.first_whole);
  json.key("blocks").number(moved.block_count).key("transactions").number(moved.transaction_count);
  json.key("files").number(moved.file_count).key("file_bytes").number(moved.bytes);
  json.key("store_bytes_before").number(outcome.store_bytes_before);
  json.key("store_bytes_after").number(outcome.store_bytes_after);
  const std::string what =
      moved.block_count == 0 ? fmt::format("no block was {}", verb)
                             : fmt::format("{} block(s) with {} transaction(s) {}: {} file(s), {}", moved.block_count,
                                           moved.transaction_count, verb, moved.file_count, archive_size(moved.bytes));
  return {
      fmt::format("{}  {}\nThe node has the blocks from {} on. Its store had {} and has {}.", outcome.group, what,
                  moved.first_whole, archive_size(outcome.store_bytes_before), archive_size(outcome.store_bytes_after)),
      json.end_object().take()};
}

// Works on the member of a pair that led last, whose databases replace the other member's at the next start.
Result<node::archive::Outcome> move_blocks(
    const ArchiveOptions& options, std::string_view verb,
    const std::function<Result<node::archive::Outcome>(const node::NodeConfig&)>& move) {
  const auto current = current_member(options.node);
  if (!current) return pass(current);
  const auto locks = lock_pair(options.node);
  if (!locks) return pass(locks);
  if (current->is_stale) return fail(Code::refused, "this node has a standby. {}", current->warning);
  if (!current->warning.empty()) fmt::print(stderr, "warning: {}\n", current->warning);
  const std::string command =
      fmt::format("hanse archive {}{}", verb, options.group.empty() ? "" : " --group " + options.group);
  auto operation = node::PendingOperation::begin(current->node.folder, "archive", command);
  auto outcome = operation ? move(current->node.config) : pass(operation);
  if (!outcome) return outcome;
  if (const auto finished = operation->finish(); !finished) return pass(finished);
  return outcome;
}

Result<Answer> archive_make(const ArchiveOptions& options) {
  if (!options.below && !options.keep)
    return fail(Code::bad_request,
                "say which blocks go: those --below a number, or all but the last ones, with --keep");
  const auto outcome = move_blocks(options, "make", [&](const node::NodeConfig& config) {
    return node::archive::archive_group(config, options.group, options.archive,
                                        {options.below, options.keep.value_or(0)});
  });
  if (!outcome) return pass(outcome);
  Answer answer = moved_blocks(*outcome, "archived");
  if (outcome->moved.first_whole == 1) return answer;
  constexpr std::string_view kWarning =
      "a member that replays from the genesis, as a new one or one that lost its store does without `[storage] join = "
      "snapshot`, needs some node that has all blocks; and backups of this node do not hold the archive";
  answer.text += fmt::format("\nwarning: {}", kWarning);
  answer.json.insert(answer.json.size() - 1, R"(,"warning":)" + JsonWriter().text(kWarning).take());
  return answer;
}

Result<Answer> archive_restore(const ArchiveOptions& options) {
  const auto outcome = move_blocks(options, "restore", [&](const node::NodeConfig& config) {
    return node::archive::restore_group(config, options.group, options.archive);
  });
  if (!outcome) return pass(outcome);
  return moved_blocks(*outcome, "restored");
}

Result<Answer> archive_check(const ArchiveOptions& options) {
  const auto genesis = Genesis::load(options.genesis_file);
  if (!genesis) return pass(genesis);
  const auto all = node::archive::check_archive(node::archive::Origin(*genesis), options.archive);
  if (!all) return pass(all);
  JsonWriter json;
  json.begin_object().key("group").text(genesis->config.group_id).key("first").number(all->first);
  json.key("last").number(all->last).key("last_hash").hex(all->last_hash);
  json.key("transactions").number(all->transaction_count).key("files").number(all->file_count);
  std::string text = fmt::format(
      "{}  the blocks {} to {} hold, with {} transaction(s) and their receipts: {} file(s), {}\nBlock {} has the hash "
      "{}.",
      genesis->config.group_id, all->first, all->last, all->transaction_count, all->file_count,
      archive_size(all->bytes), all->last, to_hex0x(all->last_hash));
  if (all->first > 1) text += fmt::format("\nThe blocks below {} are not here.", all->first);
  return Answer{std::move(text), json.key("file_bytes").number(all->bytes).end_object().take()};
}

Result<Answer> archive_prove(const ArchiveOptions& options) {
  const std::string typed = options.transaction + options.receipt;
  if (typed.empty()) return fail(Code::bad_request, "say what is to be proved: --tx HASH, or --receipt HASH");
  const auto hash = fixed_from_hex<Hash::kSize>(typed);
  if (!hash) return fail(Code::bad_request, "\"{}\" is not the hash of a transaction: {}", typed, hash.error().text);
  if (std::error_code ignored; std::filesystem::exists(options.proof_file, ignored))
    return fail(Code::io, "{} exists: name another file, or remove it", options.proof_file);
  const auto made =
      node::archive::prove(options.archive, {*hash, !options.receipt.empty(), options.event, options.block});
  if (!made) return pass(made);
  const auto genesis = Genesis::parse(made->genesis, "the archive's genesis");
  const auto proven = genesis ? proof::verify(*genesis, *made) : pass(genesis);
  if (!proven) return pass(proven);
  if (const auto written = write_small_file(options.proof_file, proof::to_json(*made) + "\n", kPublicMode); !written)
    return pass(written);
  const std::string fingerprint = proof::fingerprint_of(made->genesis);
  return Answer{
      fmt::format("{}\nThe genesis has the fingerprint {}.\n\nThe proof is in {}. Whoever has the group's genesis "
                  "checks it without a node:\n  hanse proof check FILE --genesis GENESIS",
                  proof::in_words(*proven), fingerprint, options.proof_file),
      fmt::format(R"({{"fingerprint":"{}",{})", fingerprint, proof::facts_json(*proven).substr(1))};
}

// The texts of errors may quote a file that anybody wrote.
Action archive_action(Result<Answer> (*act)(const ArchiveOptions&), std::shared_ptr<ArchiveOptions> options) {
  return [act, options = std::move(options)](Format) -> Result<Answer> {
    auto answer = act(*options);
    if (!answer) answer.error().text = printable(answer.error().text);
    return answer;
  };
}

}  // namespace

void add_archive(Commands& commands) {
  CLI::App& noun = commands.noun("archive", "old blocks in files, to free a node's disk");
  const auto options = std::make_shared<ArchiveOptions>();
  const CLI::Range number(BlockNumber{0}, std::numeric_limits<BlockNumber>::max(), "NUMBER");
  const auto of_node = [&](CLI::App& app) {
    app.add_option("NODE_DIR", options->node, "the node's folder; the node does not run")->required();
    app.add_option("--group", options->group, "where there are several");
  };

  CLI::App& make = commands.add(noun, "make", "moves the transactions and receipts of old blocks into files",
                                "hanse archive make /tmp/chain/node0 --to /mnt/archive/group0 --keep 100000",
                                archive_action(archive_make, options));
  of_node(make);
  make.add_option("--to", options->archive, "a folder for this group's files, which may hold earlier ones")->required();
  CLI::Option* below = make.add_option("--below", options->below, "the first block that stays")->check(number);
  make.add_option("--keep", options->keep, "or how many of the last blocks stay")->check(number)->excludes(below);

  CLI::App& check = commands.add(noun, "check", "checks an archive without a node",
                                 "hanse archive check /mnt/archive/group0 --genesis node0/groups/group0/genesis",
                                 archive_action(archive_check, options));
  check.add_option("FILE_OR_DIR", options->archive, "one file, or a folder of them")->required();
  check.add_option("--genesis", options->genesis_file, "the group's genesis file")->required();

  CLI::App& restored = commands.add(noun, "restore", "checks an archive, and brings its blocks back into a node",
                                    "hanse archive restore /tmp/chain/node0 --from /mnt/archive/group0",
                                    archive_action(archive_restore, options));
  of_node(restored);
  restored.add_option("--from", options->archive, "what `hanse archive make` wrote, on any node of the group")
      ->required();

  CLI::App& prove = commands.add(noun, "prove", "makes the proof of a transaction from an archive alone",
                                 "hanse archive prove /mnt/archive/group0 paid.json --receipt 0x88df… --block 120",
                                 archive_action(archive_prove, options));
  prove.add_option("DIR", options->archive, "the archive's folder")->required();
  prove.add_option("PROOF_FILE", options->proof_file, "a file that is not there yet")->required();
  CLI::Option* tx = prove.add_option("--tx", options->transaction, "that the transaction with this hash is in a block");
  CLI::Option* receipt =
      prove.add_option("--receipt", options->receipt, "that too, whether it succeeded, and its events")->excludes(tx);
  prove.add_option("--event", options->event, "only this one of them, counted from 0")->needs(receipt);
  prove.add_option("--block", options->block, "its block, so that only one file is read")->check(number);
}

}  // namespace hanse::cli
