// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/tables/path_owners.hpp"

#include "base/hex.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::string_view kOwnerTable = "path owners";    // path → address(20)
constexpr std::string_view kWriterTable = "path writers";  // address(20) path → 1

Bytes writer_key(std::string_view path, const Address& writer) {
  Bytes key = to_bytes(writer);
  append(key, as_bytes(path));
  return key;
}

}  // namespace

Result<void> record_owner(Call& call, std::string_view path) {
  if (!call.config.features.has(Feature::explicit_grants)) return {};
  return call.set_row(kOwnerTable, as_bytes(path), to_bytes(call.callee.from));
}

Result<bool> check_writer(Call& call, std::string_view path) {
  if (!call.config.features.has(Feature::explicit_grants)) return false;
  const auto owner = TRY(call.row(kOwnerTable, as_bytes(path)));
  if (!owner || equal(*owner, call.callee.from)) return owner.has_value();
  for (const Address& writer : {call.callee.from, Address()})
    if (TRY(call.row(kWriterTable, writer_key(path, writer)))) return true;
  return fail(Code::refused, "{} belongs to {}, which has not allowed the caller to change it with BFS.setWriter", path,
              to_hex0x(*owner));
}

Result<void> set_writer(Call& call, std::string_view path, const Address& writer, bool is_allowed) {
  const auto owner = TRY(call.row(kOwnerTable, as_bytes(path)));
  if (!owner || !equal(*owner, call.callee.from))
    return fail(Code::refused, "only the creator of a table or link can set its writers");
  return call.set_row(kWriterTable, writer_key(path, writer), is_allowed ? std::optional(Bytes{1}) : std::nullopt);
}

}  // namespace hanse::precompiled
