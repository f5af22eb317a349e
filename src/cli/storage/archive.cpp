// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/block_archive.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "cli/client/proof.hpp"
#include "cli/command.hpp"
#include "cli/parser/skip_option.hpp"
#include "cli/progress/progress_bar.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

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
      moved.block_count == 0 ? fmt::format("no blocks {}", verb)
                             : fmt::format("{} block(s) with {} transaction(s) {}: {} file(s), {}", moved.block_count,
                                           moved.transaction_count, verb, moved.file_count, archive_size(moved.bytes));
  const std::string sizes =
      outcome.is_on_tikv ? ""
                         : fmt::format(" Database size: {} before, {} after.", archive_size(outcome.store_bytes_before),
                                       archive_size(outcome.store_bytes_after));
  return {fmt::format("{}  {}\nThe node stores blocks {} and later.{}", outcome.group, what, moved.first_whole, sizes),
          json.end_object().take()};
}

Result<Answer> run_archive_check(const ArchiveRequest& options, ProgressBar& bar) {
  const auto [group, all, verdict] = TRY(archive_check(options, bar.on_progress()));
  JsonWriter json;
  json.begin_object().key("group").text(group).key("first").number(all.first);
  json.key("last").number(all.last).key("last_hash").hex(all.last_hash);
  json.key("transactions").number(all.transaction_count).key("files").number(all.file_count);
  std::string text = fmt::format(
      "{}  blocks {} to {} are valid, with {} transaction(s) and their receipts: {} file(s), {}\nBlock {} has hash {}.",
      group, all.first, all.last, all.transaction_count, all.file_count, archive_size(all.bytes), all.last,
      to_hex0x(all.last_hash));
  return Answer{std::move(text), json.key("file_bytes").number(all.bytes).end_object().take(), kDone, verdict};
}

// Sanitises error messages, which may quote an untrusted file.
Action archive_action(Result<Answer> (*act)(const ArchiveRequest&, ProgressBar&),
                      std::shared_ptr<ArchiveRequest> options) {
  return [act, options = std::move(options)](Format format) -> Result<Answer> {
    ProgressBar bar(format);
    auto answer = act(*options, bar);
    if (!answer) answer.error().text = printable(answer.error().text);
    return answer;
  };
}

Result<Answer> run_archive_make(const ArchiveRequest& options, ProgressBar& bar) {
  const auto outcome = TRY(archive_make(options, bar.notify(), bar.on_progress()));
  Answer answer = moved_blocks(outcome, "archived");
  if (outcome.moved.first_whole == 1) return answer;
  constexpr std::string_view kWarning =
      "backups of this node do not include the archive. Keep one node with all blocks: a new or rebuilt member needs "
      "them unless it sets `[storage] join = snapshot`";
  answer.text += fmt::format("\nwarning: {}", kWarning);
  answer.json.insert(answer.json.size() - 1, R"(,"warning":)" + JsonWriter().text(kWarning).take());
  return answer;
}

Result<Answer> run_archive_restore(const ArchiveRequest& options, ProgressBar& bar) {
  return moved_blocks(TRY(archive_restore(options, bar.notify(), bar.on_progress())), "restored");
}

Result<Answer> run_archive_prove(const ArchiveRequest& options, ProgressBar&) {
  return render_proof(archive_prove(options), options.proof_file);
}

}  // namespace

void add_archive(Commands& commands) {
  Command& noun = commands.noun("archive", "move old blocks to archive files to free disk space");
  const auto options = std::make_shared<ArchiveRequest>();
  const Range number(BlockNumber{0}, std::numeric_limits<BlockNumber>::max(), "NUMBER");
  const auto of_node = [&](Command& app) {
    app.add_option("NODE_DIR", options->node, "directory of a stopped node")->required();
    app.add_option("--group", options->group, "group ID; required if the node has several groups");
  };

  Command& make = commands.add(noun, "make", "move the transactions and receipts of old blocks to archive files",
                               "hanse archive make /tmp/chain/node0 --out /mnt/archive/group0 --keep 100000",
                               archive_action(run_archive_make, options));
  of_node(make);
  make.add_option("--out,--to", options->archive, "new or existing archive directory for this group")->required();
  Option* below = make.add_option("--below", options->below, "archive the blocks below this number")->check(number);
  make.add_option("--keep", options->keep, "archive all but this many recent blocks")->check(number)->excludes(below);

  Command& check = commands.add(noun, "check", "verify an archive offline",
                                "hanse archive check /mnt/archive/group0 --genesis node0/groups/group0/genesis",
                                archive_action(run_archive_check, options));
  check.add_option("FILE_OR_DIR", options->archive, "archive file or directory")->required();
  check.add_option("--genesis", options->genesis_file, "a trusted copy of the group's genesis file")->required();
  add_skip_option(check, options->skipped, {"history"});

  Command& restored = commands.add(noun, "restore", "verify an archive and restore its blocks to a node",
                                   "hanse archive restore /tmp/chain/node0 --from /mnt/archive/group0",
                                   archive_action(run_archive_restore, options));
  of_node(restored);
  restored.add_option("--from", options->archive, "archive created by `hanse archive make` on any node in the group")
      ->required();

  Command& prove = commands.add(noun, "prove", "create a transaction proof from an archive, without a node",
                                "hanse archive prove /mnt/archive/group0 paid.json --receipt 0x88df… --block 120",
                                archive_action(run_archive_prove, options));
  prove.add_option("DIR", options->archive, "archive directory")->required();
  prove.add_option("PROOF_FILE", options->proof_file, "file to create")->required();
  Option* tx =
      prove.add_option("--tx", options->transaction, "prove that the transaction with this hash is in a block");
  Option* receipt = prove
                        .add_option("--receipt", options->receipt,
                                    "prove the inclusion, status and events of the transaction with this hash")
                        ->excludes(tx);
  prove.add_option("--event", options->event, "prove only the event with this zero-based index")->needs(receipt);
  prove
      .add_option("--block", options->block,
                  "block that contains the transaction; set this to avoid searching every file")
      ->check(number);
}

}  // namespace hanse::cli
