// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/named_record.hpp"

#include <fmt/ranges.h>

#include "base/split.hpp"

namespace hanse::console {
namespace {

std::string describe_change(const RecordField& field, const Json& before, const Json& after) {
  if (!field.is_hidden) return fmt::format("{} from {} to {}", field.name, json_text(before), json_text(after));
  return fmt::format("{} {}", after == "" ? "no" : "a new", field.name);
}

}  // namespace

Result<Risks> accepted_risks_of(const Arguments& arguments) {
  Risks risks;
  for (const std::string& name : split_list(arguments.text(kAcceptField.name)))
    if (!risks.add(name)) return fail(Code::bad_request, "accept: unknown risk {}", name);
  return risks;
}

Result<RecordUpdate> plan_record_update(std::string_view noun, const Json& stored, const Arguments& arguments,
                                        std::initializer_list<RecordField> fields) {
  const Risks accepted = TRY(accepted_risks_of(arguments));
  const bool is_new = stored.empty();
  RecordUpdate update;
  std::vector<std::string> changes;
  for (const RecordField& field : fields) {
    const Json before = is_new ? field.initial : stored.front().value(field.name, field.initial);
    const Json after = arguments.has(field.name) ? arguments[field.name] : before;
    if (field.initial.is_null() && (after.is_null() || after == ""))
      return fail(Code::bad_request, "{} is required", field.name);
    if (after != before && (field.is_hidden || !is_new)) changes.push_back(describe_change(field, before, after));
    update.values[field.name] = after;
  }
  const std::string list = fmt::format("{}", fmt::join(changes, ", "));
  if (is_new) update.summary = list.empty() ? "created" : "created with " + list;
  else update.summary = list.empty() ? "nothing changed" : "changed: " + list;
  if (is_new || changes.empty() || accepted.has(Risk::overwrite)) return update;
  return fail(Risk::overwrite, "{} '{}' already exists, and this would change it: {}", noun,
              stored.front().value("name", ""), list);
}

}  // namespace hanse::console
