// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/block_archive.hpp"

#include <filesystem>

#include "admin/process/node_pair.hpp"
#include "base/hex.hpp"
#include "node/archive/prove.hpp"
#include "node/proof/describe_proof.hpp"
#include "node/stores/pending_operation.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

// Works on the member of a pair that led last, whose databases replace the other member's at the next start.
Result<node::archive::Outcome> move_blocks(
    const ArchiveRequest& request, const Notify& notify, std::string_view verb,
    const std::function<Result<node::archive::Outcome>(const node::NodeConfig&)>& move) {
  const auto current = TRY(current_member(request.node));
  const auto locks = TRY(lock_pair(request.node));
  if (current.is_stale) return fail(Code::refused, "this node has a standby. {}", current.warning);
  if (!current.warning.empty()) notify(fmt::format("warning: {}", current.warning));
  const std::string command =
      fmt::format("hanse archive {}{}", verb, request.group.empty() ? "" : " --group " + request.group);
  auto operation = TRY(node::PendingOperation::begin(current.node.folder, "archive", command));
  auto outcome = TRY(move(current.node.config));
  TRY(operation.finish());
  return outcome;
}

}  // namespace

Result<node::archive::Outcome> archive_make(const ArchiveRequest& request, const Notify& notify,
                                            const OnProgress& on_progress) {
  if (!request.below && !request.keep)
    return fail(Code::bad_request, "specify the blocks to archive with --below or --keep");
  return move_blocks(request, notify, "make", [&](const node::NodeConfig& config) {
    return node::archive::archive_group(config, request.group, request.archive,
                                        {request.below, request.keep.value_or(0)}, on_progress);
  });
}

Result<node::archive::Outcome> archive_restore(const ArchiveRequest& request, const Notify& notify,
                                               const OnProgress& on_progress) {
  return move_blocks(request, notify, "restore", [&](const node::NodeConfig& config) {
    return node::archive::restore_group(config, request.group, request.archive, on_progress);
  });
}

Result<CheckedArchive> archive_check(const ArchiveRequest& request, const OnProgress& on_progress) {
  const auto genesis = TRY(Genesis::load(request.genesis_file));
  CheckedArchive checked{genesis.config.group_id, TRY(node::archive::check_archive(node::archive::Origin(genesis),
                                                                                   request.archive, on_progress))};
  std::error_code ignored;
  if (checked.summary.first > 1 && std::filesystem::is_directory(request.archive, ignored) &&
      std::ranges::count(request.skipped, "history") == 0)
    checked.verdict.omit(
        fmt::format("blocks before {} are not in this archive; to verify only the rest, pass `--skip history`",
                    checked.summary.first));
  return checked;
}

Result<client::VerifiedProof> archive_prove(const ArchiveRequest& request) {
  const std::string typed = request.transaction + request.receipt;
  if (typed.empty()) return fail(Code::bad_request, "specify what to prove with --tx HASH or --receipt HASH");
  const auto hash = fixed_from_hex<Hash::kSize>(typed);
  if (!hash) return fail(Code::bad_request, "invalid transaction hash \"{}\": {}", typed, hash.error().text);
  if (std::error_code ignored; std::filesystem::exists(request.proof_file, ignored))
    return fail(Code::io, "{} already exists; choose another file or remove it", request.proof_file);
  const auto made =
      TRY(node::archive::prove(request.archive, {*hash, !request.receipt.empty(), request.event, request.block}));
  const auto genesis = TRY(Genesis::parse(made.genesis, "the archive's genesis"));
  const auto proven = TRY(proof::verify(genesis, made));
  TRY(write_small_file(request.proof_file, proof::to_json(made) + "\n", kPublicMode));
  return client::VerifiedProof{proven, proof::fingerprint_of(made.genesis)};
}

}  // namespace hanse::admin
