// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/development/state_file.hpp"

#include <simdjson.h>
#include <zlib.h>

#include <algorithm>
#include <limits>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_writer.hpp"
#include "codec/tars.hpp"
#include "storage/state/wasm_rows.hpp"

namespace hanse::node {
namespace {

using simdjson::dom::element;

constexpr std::size_t kPiece = 1u << 20;
constexpr int kGzip = 16;  // added to the window's size: zlib.h, deflateInit2

// Releases the zlib stream on destruction.
struct Stream : z_stream {
  int (*const end)(z_stream*);
  explicit Stream(int (*end_it)(z_stream*)) : z_stream{}, end(end_it) {}
  ~Stream() { end(this); }
  Stream(const Stream&) = delete;
};

Result<std::string> unzipped(BytesView data) {
  Stream stream(inflateEnd);
  CHECK(inflateInit2(&stream, MAX_WBITS + kGzip) == Z_OK);
  stream.next_in = const_cast<Bytef*>(data.data());  // zlib does not write there
  stream.avail_in = static_cast<uInt>(data.size());
  std::string text;
  for (int state = Z_OK; state != Z_STREAM_END;) {
    const std::size_t size = text.size();
    if (size > kStateBytesMax) return fail(Code::too_large, "the state exceeds {} bytes", kStateBytesMax);
    text.resize(size + kPiece);
    stream.next_out = reinterpret_cast<Bytef*>(text.data() + size);
    stream.avail_out = kPiece;
    state = inflate(&stream, Z_NO_FLUSH);
    text.resize(text.size() - stream.avail_out);
    if (state != Z_OK && state != Z_STREAM_END) return fail(Code::bad_request, "corrupt or truncated gzip data");
  }
  return text;
}

// "0x1f", or a JSON number.
std::optional<U256> number_in(const element& value) {
  std::uint64_t number = 0;
  if (value.get(number) == simdjson::SUCCESS) return U256(number);
  std::string_view text;
  if (value.get(text) != simdjson::SUCCESS) return std::nullopt;
  const auto parsed = U256::from_text(text);
  return parsed ? std::optional(*parsed) : std::nullopt;
}

Result<port::AccountOverride> account_in(std::string_view name, const element& fields) {
  const auto wrong = [&](std::string_view what) {
    return fail(Code::bad_request, "accounts: {}: {}", name.substr(0, 42), what);
  };
  const auto address = fixed_from_hex<Address::kSize>(name);
  if (!address) return wrong("invalid address");
  port::AccountOverride account{.address = *address};
  element value;
  if (fields["balance"].get(value) == simdjson::SUCCESS) account.balance = number_in(value);
  if (!account.balance) return wrong("balance: expected a number");
  if (fields["nonce"].get(value) == simdjson::SUCCESS) {
    const auto nonce = number_in(value);
    if (!nonce || !nonce->fits_u64()) return wrong("nonce: expected a number");
    account.nonce = nonce->limbs[0];
  }
  std::string_view code;
  if (fields["code"].get(code) == simdjson::SUCCESS) {
    auto bytes = from_hex(code);
    if (!bytes) return wrong("code: expected hex");
    if (!bytes->empty()) account.code = std::move(*bytes);
  }
  simdjson::dom::object storage;
  if (fields["storage"].get(storage) != simdjson::SUCCESS) return account;
  for (const auto [slot, word] : storage) {
    const auto key = U256::from_quantity(slot);
    const auto content = number_in(word);
    if (!key || !content) return wrong("storage: expected hex slots and values");
    account.slots.emplace_back(key->to_be(), content->to_be());
  }
  return account;
}

// Directory indexes and user tables are named after their paths.
bool is_bfs_table(std::string_view table) {
  return table.contains('/') || table == "files" || table == "tables" || table == "call_targets" ||
         table == "link_abis" || table == state::kContractPathTable;
}

bool is_saved_table(std::string_view table) {
  return is_bfs_table(table) || table == state::kLiquidTable || table == "abi" || table == "function_types";
}

// Reverses state::table_key. Returns nothing unless the key belongs to a saved table.
std::optional<TableRow> decode_row(BytesView key, BytesView value) {
  if (key.size() < 2 || key[0] != 't' || key.size() - 2 < key[1]) return std::nullopt;
  const std::string_view table = as_text(key.subspan(2, key[1]));
  if (!is_saved_table(table)) return std::nullopt;
  return TableRow{std::string(table), to_bytes(key.subspan(2 + table.size())), to_bytes(value)};
}

Result<std::vector<TableRow>> read_rows(const ledger::LedgerView& view) {
  std::vector<TableRow> rows;
  const auto collect = [&](BytesView key, BytesView value) {
    if (auto row = decode_row(key, value)) rows.push_back(std::move(*row));
    return true;
  };
  TRY(view.snapshot().scan(Bytes{'t'}, Bytes{'t' + 1}, collect));
  return rows;
}

Result<std::vector<TableRow>> parse_rows(const element& member) {
  simdjson::dom::object entries;
  if (member.get(entries) != simdjson::SUCCESS) return fail(Code::bad_request, "table_rows: expected an object");
  std::vector<TableRow> rows;
  for (const auto [name, content] : entries) {
    std::string_view text;
    const bool is_text = content.get(text) == simdjson::SUCCESS;
    const auto key = from_hex(name);
    const auto value = from_hex(text);
    if (!is_text || !key || !value) return fail(Code::bad_request, "table_rows: expected hex keys and values");
    auto row = decode_row(*key, *value);
    if (!row) return fail(Code::bad_request, "table_rows: {:.66} is not a contract data key", name);
    rows.push_back(std::move(*row));
  }
  return rows;
}

}  // namespace

Result<SavedState> parse_state(BytesView saved) {
  if (saved.size() > kStateBytesMax) return fail(Code::too_large, "the state exceeds {} bytes", kStateBytesMax);
  const bool is_zipped = saved.size() > 2 && saved[0] == 0x1f && saved[1] == 0x8b;
  const auto text = TRY(is_zipped ? unzipped(saved) : decode_text(as_text(saved), "the state"));
  simdjson::dom::parser parser;
  element document;
  simdjson::dom::object accounts;
  if (parser.parse(text).get(document) != simdjson::SUCCESS)
    return fail(Code::bad_request, "the state is not valid JSON");
  if (document["accounts"].get(accounts) != simdjson::SUCCESS)
    return fail(Code::bad_request, "the state has no accounts object; expected anvil's state format");
  SavedState state;
  for (const auto [name, fields] : accounts) state.accounts.push_back(TRY(account_in(name, fields)));
  if (element rows; document["table_rows"].get(rows) == simdjson::SUCCESS) state.rows = TRY(parse_rows(rows));
  element time;
  if (document["timestamp"].get(time) == simdjson::SUCCESS ||
      document["block"]["timestamp"].get(time) == simdjson::SUCCESS)
    state.timestamp_s = number_in(time).value_or(U256()).limbs[0];
  return state;
}

Result<std::string> state_text(const ledger::LedgerView& view) {
  JsonWriter json;
  // anvil accepts null for these two members if a state has no blocks.
  json.begin_object().key("block").null().key("best_block_number").null();
  json.key("timestamp").quantity(static_cast<std::uint64_t>(view.head().time_ms / 1000));
  json.key("accounts").begin_object();
  std::optional<Error> error;
  const auto write = [&](BytesView key, BytesView row) -> bool {
    const Address address = *state::account_in(key);
    const auto account = tars::decode<state::Account>(row);
    if (!account) {
      error = account.error();
      return false;
    }
    const auto code = account->code_hash ? view.get(state::code_key(*account->code_hash)) : std::optional<Bytes>();
    if (!code) {
      error = code.error();
      return false;
    }
    json.key(to_hex0x(address)).begin_object().key("nonce").number(account->nonce);
    json.key("balance")
        .quantity(account->balance)
        .key("code")
        .hex(code->value_or(Bytes()))
        .key("storage")
        .begin_object();
    const Bytes first = to_bytes(BytesView(state::slot_key(address, {})).first(1 + Address::kSize));
    Bytes beyond = first;
    beyond.resize(first.size() + Hash::kSize + 1, 0xff);
    const auto read = view.snapshot().scan(first, beyond, [&](BytesView slot, BytesView word) {
      json.key(to_hex0x(slot.subspan(first.size()))).hex(word);
      return true;
    });
    json.end_object().end_object();
    if (!read) error = read.error();
    return read.has_value();
  };
  TRY(view.snapshot().scan(Bytes{'a'}, Bytes{'a' + 1}, write));
  if (error) return std::unexpected(*error);
  json.end_object().key("table_rows").begin_object();
  const auto rows = TRY(read_rows(view));
  for (const TableRow& row : rows) json.key(to_hex0x(state::table_key(row.table, row.key))).hex(*row.value);
  return json.end_object().end_object().take();
}

Result<std::vector<TableRow>> rows_to_restore(const ledger::LedgerView& view, std::vector<TableRow> saved) {
  if (std::ranges::none_of(saved, is_bfs_table, &TableRow::table)) return saved;
  auto writes = TRY(read_rows(view));
  std::erase_if(writes, [](const TableRow& row) { return !is_bfs_table(row.table); });
  for (TableRow& row : writes) row.value.reset();
  std::ranges::move(saved, std::back_inserter(writes));
  return writes;
}

Bytes gzipped(BytesView data) {
  Stream stream(deflateEnd);
  CHECK(deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, MAX_WBITS + kGzip, 8, Z_DEFAULT_STRATEGY) == Z_OK);
  CHECK(data.size() <= std::numeric_limits<uInt>::max());
  Bytes out(deflateBound(&stream, static_cast<uLong>(data.size())));
  stream.next_in = const_cast<Bytef*>(data.data());
  stream.avail_in = static_cast<uInt>(data.size());
  stream.next_out = out.data();
  stream.avail_out = static_cast<uInt>(out.size());
  CHECK(deflate(&stream, Z_FINISH) == Z_STREAM_END);
  out.resize(stream.total_out);
  return out;
}

}  // namespace hanse::node
