// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/tables/table_rows.hpp"

#include "base/hex.hpp"
#include "codec/tars.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::string_view kRows = "tables";
constexpr Address kKeyValueTables = built_in(0x1009);

}  // namespace

Address table_address(Suite suite, std::string_view path) {
  Address address;
  const auto rest = std::ranges::copy(kTableFolder, address.bytes.begin()).out;
  std::copy_n(hash_of(suite, as_bytes(path)).bytes.begin(), address.bytes.end() - rest, rest);
  return address;
}

std::string table_path(std::string_view name) {
  if (name.starts_with(kTableFolder)) return std::string(name);
  if (name.starts_with('/')) name.remove_prefix(1);
  return fmt::format("{}{}", kTableFolder, name);
}

Result<std::optional<TableInfo>> table_info(Call& call, std::string_view path) {
  const auto row = TRY(call.row(kRows, as_bytes(path)));
  if (!row) return std::nullopt;
  return tars::decode<TableInfo>(*row);
}

Result<void> set_table_info(Call& call, std::string_view path, const TableInfo& info) {
  return call.set_row(kRows, as_bytes(path), tars::encode(info));
}

std::string table_code(std::string_view path, bool is_key_value) {
  return fmt::format("[PRECOMPILED],{},{}", to_hex(is_key_value ? kKeyValueTables : kTables), path);
}

Result<std::string> called_table_path(Call& call) {
  const auto account = TRY(call.account(call.callee.to));
  if (!is_table(call.callee.to) || !account->code)
    return fail(Code::not_found, "there is no table at this address; get the table's address from openTable");
  const std::string_view code = as_text(account->code->bytes);
  return std::string(code.substr(code.rfind(',') + 1));
}

Result<Table> called_table(Call& call) {
  std::string path = TRY(called_table_path(call));
  auto info = TRY(table_info(call, path));
  if (!info) return fail(Code::not_found, "{} does not exist", path);
  return Table{std::move(path), std::move(*info)};
}

Result<void> check_size(std::string_view text, std::size_t size_max, int code) {
  if (text.size() <= size_max) return {};
  return fail(Code::too_large, "size of value/key greater than{} error code: {}", size_max, code);
}

}  // namespace hanse::precompiled
