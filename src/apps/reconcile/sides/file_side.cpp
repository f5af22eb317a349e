// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/file_side.hpp"

#include "apps/reconcile/statements/statement_reader.hpp"
#include "apps/reconcile/values/digest.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kInspectedSheetCountMax = 16;

Result<bool> is_empty_sheet(const std::string& path, const tabular::ReadOptions& sheet) {
  const auto reader = TRY(tabular::open_reader(path, sheet));
  return TRY(reader->next()) == nullptr;
}

}  // namespace

Result<void> FileSide::prepare() {
  for (const Field& field : rules_.fields) {
    auto& lookup = lookups_.emplace_back();
    if (field.lookup_path.empty()) continue;
    lookup = TRY(LookupTable::load(field.lookup_path));
    const std::string digest = TRY(sha256_of_file(field.lookup_path));
    caveats_.notes.push_back(fmt::format("The lookup table of {} has the SHA-256 {}.", field.name, digest));
  }
  return survey(sources_.front());
}

Result<void> FileSide::survey(const FileSource& source) {
  surveyed_.reset();
  auto reader = TRY(open_business_file(source.path, source.options));
  if (source.may_be_empty) {
    if (TRY(reader->next()) == nullptr) return {};
    TRY(reader->rewind());
  }
  auto file = survey_file(*reader, rules_);
  if (!file && sources_.size() > 1 && (file.error().code == Code::bad_config || file.error().code == Code::bad_request))
    return fail(file.error(), "{}: {}", printable(source.name), file.error().text);
  if (!file) return pass(file);
  surveyed_ = *std::move(file);
  row_count_ += surveyed_->row_count;
  formats_.insert(tabular::describe(surveyed_->info));
  reader.reset();  // A workbook may need much memory.
  if (source.options.sheet.empty()) check_other_sheets(source);
  add_caveats(source, surveyed_->caveats);
  return {};
}

// Each sheet costs another pass over the workbook's shared strings, so only the first sheets are inspected.
void FileSide::check_other_sheets(const FileSource& source) {
  const tabular::FileInfo& info = surveyed_->info;
  tabular::ReadOptions options = source.options;
  for (std::size_t i = 0; i < info.sheets.size(); ++i) {
    options.sheet = info.sheets[i];
    if (options.sheet == info.sheet) continue;
    if (i < kInspectedSheetCountMax && is_empty_sheet(source.path, options).value_or(false)) continue;
    surveyed_->caveats.doubts.push_back(
        fmt::format(R"(the sheet "{}" was not read. List the sheets to read in [file] sheets, )"
                    R"(or set sheet = {} to read only that sheet.)",
                    printable(options.sheet), printable(info.sheet)));
    return;
  }
}

void FileSide::add_caveats(const FileSource& source, const Caveats& caveats) {
  const std::string prefix = sources_.size() > 1 ? printable(source.name) + ": " : "";
  for (const std::string& note : caveats.notes) caveats_.notes.push_back(prefix + note);
  for (const std::string& doubt : caveats.doubts) caveats_.doubts.push_back(prefix + doubt);
}

Result<History> FileSide::read(FileRecordOptions options, Returns returns, const RecordVisitor& visit_repeated) {
  const RecordVisitor visit = options.visit_data;
  const FieldSet intact_on_chain = options.truncated_ids;
  Sorter records(rules_.sorter_bytes());
  std::string item;
  if (sources_.size() > 1 && rules_.file.overlap != FileOptions::Overlap::keep) {
    options.visit_data = [&](Record record, std::string_view exclusion) {
      if (!can_repeat(record, exclusion) || (exclusion.empty() && record.has(kUnreadable))) {
        visit(record, exclusion);
        return;
      }
      item.clear();
      pack(item, repeat_key(record, exclusion));
      pack(item, record.index());
      pack_text(item, exclusion);
      records.add(item.append(record.bytes()));
    };
  }
  options.lookups = std::move(lookups_);
  for (std::uint32_t index = 0; index < sources_.size(); ++index) {
    if (index > 0) TRY(survey(sources_[index]));
    if (!surveyed_) continue;
    options.source_index = index;
    if (sources_.size() > 1) options.source_name = sources_[index].name;
    options.truncated_ids = intact_on_chain & ~surveyed_->has_intact_long_ids;
    add_caveats(sources_[index], TRY(read_file_records(*surveyed_, rules_, options, returns)));
    has_unstated_currency_ |= surveyed_->has_unstated_currency;
    for (Statement& statement : surveyed_->statements) {
      statement.source = index;
      if (statement.name.empty()) statement.name = excerpt(sources_[index].name, 200);
      statements_.push_back(std::move(statement));
    }
  }
  surveyed_.reset();
  if (formats_.empty()) return fail(Code::bad_request, "all sheets are empty; a file needs at least a header");
  TRY(returns.finish(options.visit_data, caveats_));
  History history = trace_accounts(std::move(statements_), rules_.file);
  TRY(visit_once(records, history.may_overlap, visit, visit_repeated));
  return history;
}

// If the sources may overlap, identical rows count as often as they occur in the one source that has most of them.
Result<void> FileSide::visit_once(Sorter& records, bool may_overlap, const RecordVisitor& visit,
                                  const RecordVisitor& visit_repeated) {
  std::optional<std::uint64_t> fingerprint;
  std::uint32_t first_source = 0;
  std::uint32_t source = 0;
  std::uint64_t counted = 0;
  std::uint64_t in_source = 0;
  std::uint64_t repeated_count = 0;
  TRY(records.for_each([&](std::string_view item) {
    const auto next_fingerprint = unpack<std::uint64_t>(item);
    const auto next_source = unpack<std::uint32_t>(item);
    const std::string_view exclusion = unpack_text(item);
    if (next_fingerprint != fingerprint) {
      counted = 0;
      first_source = next_source;
    }
    in_source = next_fingerprint == fingerprint && next_source == source ? in_source + 1 : 1;
    fingerprint = next_fingerprint;
    source = next_source;
    if (in_source > counted || !may_overlap) {
      counted = in_source;
      visit(Record(item), exclusion);
    } else {
      if (exclusion.empty()) ++repeated_count;
      visit_repeated(Record(item), fmt::format("repeats a row of {}", sources_[first_source].name));
    }
    return Result<void>();
  }));
  if (repeated_count == 0) return {};
  if (rules_.file.overlap == FileOptions::Overlap::skip)
    caveats_.notes.push_back(fmt::format("Rows excluded because an earlier file has them: {}.", repeated_count));
  else
    caveats_.doubts.push_back(
        fmt::format("rows were excluded because an earlier file has identical rows: {}. Set [file] overlap = skip if "
                    "the files overlap, or keep if these are separate payments.",
                    repeated_count));
  return {};
}

}  // namespace hanse::reconcile
