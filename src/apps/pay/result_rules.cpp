// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/result_rules.hpp"

#include "apps/reconcile/sides/header.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "client/shell/payments.hpp"

namespace hanse::pay {
namespace {

struct ResultColumns {
  reconcile::Header header;
  std::size_t token = 0, payer = 0, transaction = 0, block = 0, status = 0;
};

Result<ResultColumns> find_result_columns(tabular::Reader& reader) {
  auto header = TRY(reconcile::find_header(reader, {}, {"Token", "Payer", "Transaction", "Block"}));
  return ResultColumns{header,
                       TRY(header.find("Token")),
                       TRY(header.find("Payer")),
                       TRY(header.find("Transaction")),
                       TRY(header.find("Block")),
                       TRY(header.find("Status"))};
}

}  // namespace

bool is_result_file(const std::string& path) {
  const auto reader = tabular::open_reader(path);
  return reader && find_result_columns(**reader);
}

void ResultRules::select_transactions(reconcile::Rules& rules) {
  rules.chain_conditions.push_back({.columns = {"transaction_hash"},
                                    .values = std::move(transactions),
                                    .exclusion = "not a payment of these files"});
}

Result<ResultRules> derive_rules(const std::vector<std::string>& paths, const client::Endpoint& endpoint) {
  ResultRules rules;
  std::set<std::pair<Address, Address>> parties;
  for (const std::string& path : paths) {
    const auto reader = TRY(tabular::open_reader(path));
    const ResultColumns columns = TRY(find_result_columns(*reader));
    while (const tabular::Row* row = TRY(reader->next())) {
      const auto token = fixed_from_hex<Address::kSize>(row->at(columns.token).text);
      const auto payer = fixed_from_hex<Address::kSize>(row->at(columns.payer).text);
      if (!token || !payer) continue;
      parties.emplace(*token, *payer);
      const std::string status = in_lower_case(row->at(columns.status).text);
      if (status != "paid" && status != "acsc") ++rules.unpaid_count;
      const auto block = parse_int<std::int64_t>(row->at(columns.block).text);
      if (!block) continue;
      rules.first_block = rules.transactions.empty() ? *block : std::min(rules.first_block, *block);
      rules.last_block = std::max(rules.last_block, *block);
      rules.transactions.insert(in_lower_case(row->at(columns.transaction).text));
    }
  }
  if (parties.size() != 1)
    return fail(Code::bad_request, "without rules, the files must be results of `hanse pay` for one payer and token");
  const auto [token, payer] = *parties.begin();
  const shell::Currency currency = TRY(shell::find_token({endpoint}, to_hex0x(token))).currency;
  const bool has_references = TRY(shell::has_references(endpoint, token));
  const bool is_money = !currency.symbol.empty() && reconcile::currencies_in_word(currency.symbol) == currency.symbol;
  rules.text = fmt::format(R"([token.paid]
address = {}
[chain]
table = paid_payments
[chain.only]
from_address = {}
[field.transaction]
chain = transaction_hash
[field.payee]
file = Payee
chain = to_address
[field.reference]
file = Reference
{}
[amount]
chain = amount
decimals = {}
decimal_separator = point
{}
[match.by_transaction]
keys = transaction
)",
                           to_hex0x(token), to_hex0x(payer),
                           has_references ? "chain = reference\ncheck_damage = false" : "", currency.decimals,
                           is_money ? "currency = " + currency.symbol : "currency = none\nfile_currency = none");
  return rules;
}

}  // namespace hanse::pay
