// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/balance_reader.hpp"

#include "apps/export/mapping/group_mapper.hpp"
#include "apps/export/service/cursor.hpp"
#include "base/check.hpp"
#include "base/hex.hpp"
#include "client/requests/built_in_calls.hpp"
#include "codec/json_writer.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::exporter {
namespace {

// A node without state history may commit a block between the request for its head and the request for the balance.
constexpr int kHeadAttemptCount = 5;
constexpr Address kBalanceContract = built_in(0x1011);

std::size_t column_of(const Rows& rows, std::string_view name) {
  const std::vector<Column>& columns = rows.table().columns;
  return static_cast<std::size_t>(std::ranges::find(columns, name, &Column::name) - columns.begin());
}

// Returns creation code that returns the account's coins: PUSH20, BALANCE, and then MSTORE and RETURN of one word.
Bytes coin_balance_code(const Address& account) {
  Bytes code{0x73};
  append(code, account);
  append(code, Bytes{0x31, 0x60, 0x00, 0x52, 0x60, 0x20, 0x60, 0x00, 0xf3});
  return code;
}

class BalanceReader {
 public:
  BalanceReader(const BalanceSources& sources, const reconcile::BalanceQuery& query)
      : sources_(sources), query_(query) {}

  Result<U256> read(BlockNumber block) {
    ledger_ = TRY(sources_.blocks.info());
    if (block > ledger_.head)
      return fail(Code::not_found, "the node has only reached block {}; use a node that is in sync", ledger_.head);
    if (!query_.account.empty()) account_ = TRY(fixed_from_hex<Address::kSize>(query_.account));
    if (!query_.token.empty()) token_ = TRY(fixed_from_hex<Address::kSize>(query_.token));
    if (token_ && account_ == Address())
      return fail(Code::bad_config, "the zero address holds no tokens; remove [balance] account to compare the supply");
    if (token_) TRY(check_token());
    if (token_ && account_) TRY(check_balance_is_public());
    if (block < 0) return U256();
    // The ports have no error code for pruned state, and a call also fails before a proxy is initialised.
    auto balance = read_state(block);
    if (balance || is_temporary(balance.error())) return balance;
    for (int attempt = 0; attempt < kHeadAttemptCount && !balance; ++attempt) {
      ledger_ = TRY(sources_.blocks.info());
      balance = read_state(std::max(ledger_.head, block));
    }
    balance_ = TRY(std::move(balance));
    TRY(undo_blocks(block + 1));
    if (is_created_later_) return U256();
    if (carry_ == 0) return balance_;
    return fail(Code::not_supported,
                "the node no longer has that state, and the transfers since do not add up to the current balance; use "
                "a node whose [storage] history_blocks covers the block");
  }

 private:
  // Without `block`, it reads the newest state.
  Result<Bytes> call(std::optional<Address> to, BytesView input, std::optional<BlockNumber> block = {}) const {
    JsonWriter params;
    params.begin_array();
    if (!sources_.group.empty()) params.text(sources_.group);
    params.begin_object();
    if (to) params.key("to").hex(*to);
    params.key("data").hex(input).end_object();
    if (block) params.quantity(static_cast<std::uint64_t>(*block));
    return from_hex(TRY(request(sources_.group.empty() ? "eth_call" : "callAtBlock", params.end_array().take())));
  }

  Result<std::string> request(std::string_view method, std::string_view params) const {
    const std::string result = TRY(sources_.call(method, params));
    if (result.size() < 2 || !result.starts_with('"')) return fail(Code::bad_encoding, "{} returned no string", method);
    return result.substr(1, result.size() - 2);
  }

  // Also finds the token's selectors: a Stylus contract uses Keccak-256 in an SM group too.
  Result<void> check_token() {
    std::string cause = "it has no code or no allowance()";
    for (const Suite suite : {Suite::standard, ledger_.suite}) {
      selectors_ = suite;
      // Of the standard tokens, only an ERC-20 token has allowance().
      const auto output = call(token_, client::encode_call(suite, "allowance(address,address)", {U256(), U256()}));
      if (output && output->size() == Hash::kSize) return {};
      if (!output && output.error().code != Code::execution_reverted) return pass(output);
      if (!output) cause = "allowance() failed: " + output.error().text;
    }
    return fail(Code::bad_config, "{} is not an ERC-20 token ({}); check [balance] token", query_.token, cause);
  }

  // Only an account with an encryption key can have an encrypted balance or a hold, and a key is never removed.
  Result<void> check_balance_is_public() const {
    const auto output = call(token_, client::encode_call(selectors_, "accountOf(address)", {U256::from_be(*account_)}));
    if (!output) return output.error().code == Code::execution_reverted ? Result<void>() : pass(output);
    if (output->size() != 3 * Hash::kSize || Hash::of(BytesView(*output).first(Hash::kSize)).is_zero()) return {};
    return fail(Code::not_supported,
                "{} is registered for confidential payments, so part of its balance may be encrypted; remove "
                "[balance] account to compare the token's supply",
                query_.account);
  }

  Result<U256> read_state(BlockNumber block) const {
    if (!token_) return read_coins(block);
    const Bytes input = account_ ? client::encode_call(selectors_, "balanceOf(address)", {U256::from_be(*account_)})
                                 : client::encode_call(selectors_, "totalSupply()", {});
    return abi::Reader(TRY(call(token_, input, block))).number();
  }

  Result<U256> read_coins(BlockNumber block) const {
    if (sources_.group.empty())
      return U256::from_quantity(
          TRY(request("eth_getBalance", fmt::format(R"(["{}","{:#x}"])", query_.account, block))));
    // The native port has no method for coins. A group may disable the Balance contract, or restrict deployments.
    const Bytes input = client::encode_call(ledger_.suite, "getBalance(address)", {U256::from_be(*account_)});
    auto output = call(kBalanceContract, input, block);
    if (!output || output->size() != Hash::kSize) output = call({}, coin_balance_code(*account_), block);
    return abi::Reader(TRY(std::move(output))).number();
  }

  // Undoes the transfers from block `first` to the head.
  Result<void> undo_blocks(BlockNumber first) {
    std::vector<TablePtr> exported = sources_.exported_tables;
    std::erase_if(exported, [&](const TablePtr& table) { return !is_needed(*table); });
    // A node derives coin transfers from its state, so an export knows more of them. Events last as long as blocks.
    const BlockNumber last = std::min(sources_.exported_blocks.last, token_ ? ledger_.oldest_block - 1 : ledger_.head);
    if (!exported.empty() && first >= sources_.exported_blocks.first && first <= last) {
      for (const TablePtr& table : exported)
        TRY(sources_.sink->scan(table, first, last, std::bind_front(&BalanceReader::undo_rows, this)));
      first = last + 1;
    }
    if (first < ledger_.oldest_block)
      return fail(Code::not_found,
                  "the node has neither that state nor block {}; set [chain] export to an export that has {} for the "
                  "blocks up to {}",
                  first, token_ ? "token_transfers" : "coin_transfers", ledger_.oldest_block - 1);
    return undo_node_blocks(first);
  }

  Result<void> undo_node_blocks(BlockNumber first) {
    // The rules may switch these tables off, so the mapper has its own options.
    const MappingOptions options{.fixed_tables = {"token_transfers", "nonstandard_transfers", "coin_transfers"}};
    const auto mapper = TRY(make_group_mapper(options, ledger_, first, {}));
    const auto undo_block = [&](const SourceBlock& block) -> Result<void> {
      // A constructor may assign balances without an event.
      for (const Receipt& receipt : std::get<GroupBlock>(block.content).receipts)
        if (token_ && receipt.status == 0 && receipt.contract_address == token_) is_created_later_ = true;
      Batch batch;
      mapper->add_block(block, batch);
      for (const Rows& rows : batch.tables)
        if (is_needed(rows.table())) TRY(undo_rows(rows));
      return {};
    };
    const ReadExtras extras = token_ ? ReadExtras() : ReadExtras{.coins_from = first};
    return for_each_block(sources_.blocks, first, ledger_.head, undo_block, extras, mapper.get());
  }

  bool is_needed(const Table& table) const {
    return token_ ? table.name == "token_transfers" : table.name == "coin_transfers" || table.name == kCoinGapsTable;
  }

  Result<void> undo_rows(const Rows& rows) {
    if (rows.table().name == kCoinGapsTable && rows.size() > 0)
      return fail(Code::not_found,
                  "the node no longer has that state, and the coin transfers of block {} are unknown ({}); set [chain] "
                  "export to an export that follows the chain, or use a node whose [storage] history_blocks covers it",
                  rows.integer(0, 0), rows.text(0, column_of(rows, "reason")));
    const std::size_t token = column_of(rows, "token_address"), standard = column_of(rows, "standard");
    const std::size_t amount = column_of(rows, "amount");
    std::size_t from = column_of(rows, "from_address"), to = column_of(rows, "to_address");
    // The supply grows by what leaves the zero address.
    if (!account_) std::swap(from, to);
    const std::string holder = to_hex0x(account_.value_or(Address()));
    for (std::size_t row = 0; row < rows.size(); ++row) {
      if (token_ && (rows.text(row, token) != query_.token || rows.text(row, standard) != "erc20")) continue;
      const auto is_holder = [&](std::size_t column) {
        return !rows.is_null(row, column) && rows.text(row, column) == holder;
      };
      if (is_holder(from) == is_holder(to)) continue;
      const U256 units = TRY(U256::from_decimal(rows.text(row, amount)));
      if (is_holder(from)) carry_ += add_to(balance_, units) ? 0 : 1;
      else carry_ -= subtract_from(balance_, units) ? 0 : 1;
    }
    return {};
  }

  const BalanceSources& sources_;
  const reconcile::BalanceQuery& query_;
  std::optional<Address> token_;
  std::optional<Address> account_;
  LedgerInfo ledger_;
  Suite selectors_ = Suite::standard;
  U256 balance_;
  std::int64_t carry_ = 0;  // in units of 2^256. Transfers are not undone in order, so the balance may wrap meanwhile.
  bool is_created_later_ = false;
};

}  // namespace

Result<U256> read_balance(const BalanceSources& sources, const reconcile::BalanceQuery& query, BlockNumber block) {
  CHECK(!query.token.empty() || !query.account.empty());
  return BalanceReader(sources, query).read(block);
}

}  // namespace hanse::exporter
