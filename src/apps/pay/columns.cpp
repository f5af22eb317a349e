// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/columns.hpp"

#include "base/text_encoding.hpp"

namespace hanse::pay {
namespace {

using Names = std::vector<std::string>;

// A name may be followed by a unit, as in "Amount (EUR)".
bool has_name(const std::string& column, const Names& names) {
  const std::string key = reconcile::column_key(column.substr(0, column.find_first_of("([")));
  return std::ranges::count(names, key) > 0;
}

Result<std::size_t> find_column(const reconcile::Header& header, std::string_view role, const std::string& given,
                                const Names& usual) {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < header.names.size(); ++i)
    if (given.empty() ? has_name(header.names[i], usual)
                      : reconcile::column_key(header.names[i]) == reconcile::column_key(given))
      found.push_back(i);
  if (found.size() == 1) return found.front();
  const std::string names = fmt::format("{}", fmt::join(header.names, ", "));
  return fail(Code::bad_request, "{} column can be the {}: line {} has {}. Name one with --{}-column",
              found.empty() ? "no" : "more than one", role, header.row.value_or(0),
              printable(reconcile::excerpt(names, 400)), role);
}

}  // namespace

bool mentions_currency(std::string_view text) {
  const std::string key = reconcile::column_key(text);
  return key == "cur" ||
         std::ranges::any_of(reconcile::kCurrencyColumns, [&](std::string_view word) { return key.contains(word); });
}

Result<Columns> find_columns(tabular::Reader& reader, const FileOptions& options) {
  const Names payees{"payee", "wallet", "address", "recipient", "beneficiary", "to", "iban", "empfänger", "收款地址"};
  const Names amounts{"amount", "betrag", "montant", "金额"};
  const Names references{"reference", "ref", "endtoendid", "referenz", "référence", "参考号"};
  Names all{options.payee_column, options.amount_column, options.reference_column};
  for (const Names* names : {&payees, &amounts, &references}) all.insert(all.end(), names->begin(), names->end());
  Columns columns{TRY(reconcile::find_header(reader, {}, all))};
  columns.payee = TRY(find_column(columns.header, "payee", options.payee_column, payees));
  columns.amount = TRY(find_column(columns.header, "amount", options.amount_column, amounts));
  columns.reference = TRY(find_column(columns.header, "reference", options.reference_column, references));
  for (std::size_t i = 0; i < columns.header.names.size(); ++i)
    if (i != columns.amount && mentions_currency(columns.header.names[i])) columns.currencies.push_back(i);
  return columns;
}

}  // namespace hanse::pay
