// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What TableManager makes and the functions of a table use. A table has a path, /tables/NAME, and an address of its own
// that clients and contracts call. Rows: `tables` by path is its description; under its path stand its own, by key.
#pragma once

#include "computing/precompiled/contract.hpp"

namespace hanse::precompiled {

constexpr Address kTables = built_in(0x1001);
constexpr std::string_view kTableFolder = "/tables/";

// Begins with kTableFolder, by which calls find their way without a look at the state, and goes on with the path's hash.
// Nobody brings another contract to such an address: that takes 2^64 attempts, and a given table's 2^160.
Address table_address(Suite suite, std::string_view path);
inline bool is_table(const Address& address) { return as_text(address).starts_with(kTableFolder); }

std::string table_path(std::string_view name);  // a name, or the path itself

struct TableInfo {
  bool is_key_value = false;  // KVTable: one value, no order
  bool is_numeric = false;    // keys are numbers, and so ordered
  std::string key_field;
  std::vector<std::string> value_fields;
  static void fields(auto& self, auto&& field) {
    field(1, self.is_key_value), field(2, self.is_numeric), field(3, self.key_field), field(4, self.value_fields);
  }
};

Result<std::optional<TableInfo>> table_info(Call& call, std::string_view path);
Result<void> set_table_info(Call& call, std::string_view path, const TableInfo& info);

// The table whose address is called.
struct Table {
  std::string path;
  TableInfo info;
};
Result<Table> called_table(Call& call);
Result<std::string> called_table_path(Call& call);

// The code of its account, which nothing runs: what FISCO BCOS's clients read there.
std::string table_code(std::string_view path, bool is_key_value);

constexpr std::size_t kFieldNameSizeMax = 64, kKeySizeMax = 255, kValueSizeMax = (16u << 20) - 1;
Result<void> check_size(std::string_view text, std::size_t size_max, int code);

}  // namespace hanse::precompiled
