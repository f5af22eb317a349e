// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/tables/call_targets.hpp"

#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/tables/table_rows.hpp"
#include "protocol/contract_path.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::string_view kTargetTable = "call_targets";  // the target's address, then the creator's
constexpr std::string_view kLinkAbiTable = "link_abis";

// A table's file has no ABI and cannot be replaced, so it needs no separate row.
std::string_view table_with_target(std::string_view path) {
  return path.starts_with(kTableFolder) ? kFileTable : kTargetTable;
}

Result<std::optional<Address>> decode_target(std::string_view path, const std::optional<BytesView>& row) {
  if (!row) return std::nullopt;
  if (path.starts_with(kTableFolder)) return TRY(tars::decode<File>(*row)).address;
  // A link must not disguise a built-in contract, which would act with the caller's privileges.
  const Address target = Address::of(*row);
  const bool is_built_in = FixedBytes<16>::of(target).is_zero();
  return is_built_in ? std::nullopt : std::optional(target);
}

}  // namespace

Result<std::optional<Address>> call_target(state::Journal& journal, std::string_view path) {
  return decode_target(path, TRY(journal.row(table_with_target(path), as_bytes(path))));
}

Result<std::optional<Address>> call_target(Call& call, std::string_view path) {
  const auto row = TRY(call.row(table_with_target(path), as_bytes(path)));
  return decode_target(path, row);
}

Result<std::string> call_target_abi(Call& call, std::string_view path) {
  const auto abi = TRY(call.row(kLinkAbiTable, as_bytes(path)));
  return abi ? std::string(as_text(*abi)) : std::string();
}

Result<void> add_call_target(Call& call, std::string_view path, const File& file) {
  if (!call.config.features.has(Feature::wasm)) return {};
  Bytes row = to_bytes(*file.address);
  append(row, call.callee.from);
  TRY(call.set_row(kTargetTable, as_bytes(path), std::move(row)));
  if (file.abi.empty()) return {};
  return call.set_row(kLinkAbiTable, as_bytes(path), to_bytes(file.abi));
}

Result<void> update_call_target(Call& call, std::string_view path, const File& file, bool is_granted) {
  if (!call.config.features.has(Feature::wasm)) return {};
  const auto row = TRY(call.row(kTargetTable, as_bytes(path)));
  if (!row || (!is_granted && !equal(BytesView(*row).last(Address::kSize), call.callee.from))) return {};
  // The journal keeps the old ABI for a revert, so reading it must be paid for.
  const std::string old_abi = TRY(call_target_abi(call, path));
  if (!old_abi.empty() && file.abi.empty()) TRY(call.set_row(kLinkAbiTable, as_bytes(path), std::nullopt));
  return add_call_target(call, path, file);
}

Result<std::string> resolve_target(Call& call, std::string_view target) {
  const auto path = call.config.features.has(Feature::wasm) ? canonical_contract_path(target) : std::nullopt;
  if (!path) return std::string(target);
  const auto address = TRY(call_target(call, *path));
  return address ? to_hex(*address) : std::string(target);
}

}  // namespace hanse::precompiled
