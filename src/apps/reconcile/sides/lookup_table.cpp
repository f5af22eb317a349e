// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/lookup_table.hpp"

#include "apps/reconcile/values/text.hpp"
#include "apps/tabular/reader.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kLookupBytesMax = std::size_t{256} << 20;

std::string lookup_key(std::string_view value) {
  std::string key = fold_text(value);
  std::erase_if(key, [](unsigned char c) { return c <= ' '; });
  return key;
}

}  // namespace

Result<LookupTable> LookupTable::load(const std::string& path) {
  const auto reader = TRY(tabular::open_reader(path));
  LookupTable table;
  std::size_t size = 0;
  std::string buffer;
  while (const tabular::Row* row = TRY(reader->next())) {
    const std::string key = lookup_key(row->at(0).text);
    const std::string_view value = clean_cell(row->at(1).text, buffer);
    if (key.empty() || value.empty()) continue;
    const auto [known, is_new] = table.values_.emplace(key, value);
    if (!is_new && fold_text(known->second) != fold_text(value))
      return fail(Code::bad_config, "{}, row {}: \"{}\" already has another value; remove one of the rows",
                  printable(path), row->number, printable(excerpt(row->at(0).text)));
    size += key.size() + value.size() + 128;
    if (size > kLookupBytesMax)
      return fail(Code::too_large, "the lookup table {} needs more than {} MiB", printable(path),
                  kLookupBytesMax >> 20);
  }
  if (table.values_.empty()) return fail(Code::bad_config, "the lookup table {} needs two columns", printable(path));
  return table;
}

const std::string* LookupTable::find(std::string_view value) const {
  const auto found = values_.find(lookup_key(value));
  return found == values_.end() ? nullptr : &found->second;
}

}  // namespace hanse::reconcile
