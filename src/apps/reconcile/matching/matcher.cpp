// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/matching/matcher.hpp"

#include "apps/reconcile/matching/pairing.hpp"
#include "apps/reconcile/values/digest.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::uint64_t kPairingBytesMax = std::uint64_t{512} << 20;

// Appends the record's key, or returns false if the pass does not apply to the record.
using KeyFunction = std::function<bool(Record, std::string& key)>;

bool append_rule_key(const MatchRule& rule, const TimeZone& zone, Record record, std::string& key) {
  for (const std::size_t field : rule.compared)
    if (record.is_damaged(field)) return false;
  for (const std::size_t field : rule.keys) {
    if (record.is_damaged(field) || record.value(field).empty()) return false;
    pack_text(key, record.value(field));
  }
  if (rule.has_amount_key) pack_text(key, record.amount_text());
  if (rule.has_date_key) pack(key, zone.day_of(record.time().first_ms));
  return true;
}

class Matcher {
 public:
  Matcher(const Rules& rules, Spool records, Results& results)
      : rules_(rules), results_(results), remaining_(std::move(records)), bucket_(rules.spool_bytes()) {}

  Result<void> run() {
    for (const MatchRule& rule : rules_.matches) TRY(apply_rule(rule));
    for (std::size_t field = 0; field < rules_.fields.size(); ++field)
      if (rules_.fields[field].checks_damage) TRY(mark_damaged_ids(field));
    for (const MatchRule& rule : rules_.matches) TRY(report_mismatches(rule));
    return for_each_record(remaining_, [&](Record record) { report_unmatched(record); });
  }

 private:
  static Result<void> for_each_record(const Spool& spool, const std::function<void(Record)>& visit) {
    return spool.for_each([&](std::string_view item) {
      visit(Record(item));
      return Result<void>();
    });
  }

  // Calls `handle_bucket` for each key that both sides have. It must report or keep each record in bucket_.
  Result<void> run_pass(const KeyFunction& append_key, const std::function<Result<void>()>& handle_bucket) {
    Sorter sorter(rules_.sorter_bytes());
    TRY(sort_by_key(append_key, sorter));
    const auto finish_bucket = [&]() -> Result<void> {
      TRY(counts_[kFile] > 0 && counts_[kChain] > 0 ? handle_bucket() : keep_bucket());
      bucket_.clear();
      counts_ = {};
      return {};
    };
    std::string current_key;
    TRY(sorter.for_each([&](std::string_view item) -> Result<void> {
      item.remove_prefix(sizeof(std::uint64_t));
      if (const std::string_view key = unpack_text(item); key != current_key) {
        TRY(finish_bucket());
        current_key = key;
      }
      bucket_.add(item);
      ++counts_[Record(item).side()];
      return {};
    }));
    return finish_bucket();
  }

  // Moves the records that have a key to the sorter. The hash only speeds up comparisons, so collisions are harmless.
  Result<void> sort_by_key(const KeyFunction& append_key, Sorter& sorter) {
    const Spool input = std::exchange(remaining_, Spool(rules_.spool_bytes()));
    std::string key;
    std::string item;
    return for_each_record(input, [&](Record record) {
      key.clear();
      if (!append_key(record, key)) {
        remaining_.add(record.bytes());
        return;
      }
      item.clear();
      pack(item, stable_hash(key));
      pack_text(item, key);
      item += record.bytes();
      sorter.add(item);
    });
  }

  Result<void> keep_bucket() {
    return for_each_record(bucket_, [&](Record record) { remaining_.add(record.bytes()); });
  }

  bool fits_grouping(const MatchRule& rule) const {
    using enum MatchRule::Grouping;
    return (counts_[kFile] == 1 || rule.grouping == file || rule.grouping == both) &&
           (counts_[kChain] == 1 || rule.grouping == chain || rule.grouping == both);
  }

  Result<void> compare_bucket(Comparison& comparison) const {
    comparison.clear();
    return for_each_record(bucket_, [&](Record record) { comparison.add(record); });
  }

  std::string difference_text(const Comparison& comparison) const {
    return rules_.amount.file_column.empty() ? "" : comparison.difference().to_text();
  }

  Result<void> report_bucket(RowClass row_class, const MatchRule& rule, const Comparison& comparison) {
    const std::string difference = difference_text(comparison);
    const std::string detail =
        row_class == RowClass::ambiguous
            ? fmt::format("rows with this key: {} in the file, {} on the chain", counts_[kFile], counts_[kChain])
            : comparison.describe(rules_);
    Line line{row_class, {}, rule.name, detail, difference};
    if (counts_[kFile] + counts_[kChain] == 2) {
      TRY(for_each_record(bucket_, [&](Record record) {
        line.records[record.side()] = Record(pair_[record.side()].assign(record.bytes()));
      }));
      results_.add(line);
      return {};
    }
    line.group = ++group_count_;
    return for_each_record(bucket_, [&](Record record) {
      line.records.fill(Record());
      line.records[record.side()] = record;
      results_.add(line);
      line.difference = {};
    });
  }

  Result<void> apply_rule(const MatchRule& rule) {
    Comparison comparison(rule);
    const auto key = [&](Record record, std::string& out) { return append_rule_key(rule, rules_.zone, record, out); };
    return run_pass(key, [&]() -> Result<void> {
      if (!fits_grouping(rule))
        return rule.grouping == MatchRule::Grouping::none ? pair_bucket(rule, comparison) : keep_bucket();
      TRY(compare_bucket(comparison));
      const RowClass verdict = comparison.verdict();
      return verdict == RowClass::different ? keep_bucket() : report_bucket(verdict, rule, comparison);
    });
  }

  Result<void> pair_bucket(const MatchRule& rule, Comparison& comparison) {
    const std::uint64_t count = counts_[kFile] + counts_[kChain];
    if (bucket_.size_bytes() + (2 * count * sizeof(Candidate)) > kPairingBytesMax)
      return fail(Code::too_large,
                  "[match.{}]: {} rows share one key and exceed the limit of {} MiB; add a key, or set group",
                  rule.name, count, kPairingBytesMax >> 20);
    std::string storage;
    storage.reserve(bucket_.size_bytes());  // The candidates point into it.
    std::vector<Candidate> candidates;
    candidates.reserve(count);
    TRY(for_each_record(bucket_, [&](Record record) {
      const std::size_t offset = storage.size();
      storage += record.bytes();
      candidates.push_back({Record(std::string_view(storage).substr(offset))});
    }));
    pair_candidates(candidates, rules_, rule, [&](Record file, Record chain) {
      comparison.clear();
      comparison.add(file);
      comparison.add(chain);
      const RowClass verdict = comparison.verdict();
      if (verdict == RowClass::different) return false;
      results_.add({verdict, {file, chain}, rule.name, comparison.describe(rules_), difference_text(comparison)});
      return true;
    });
    for (const auto& [record, is_paired, flag] : candidates) {
      if (is_paired) continue;
      if (flag) remaining_.add(record.with_flag(*flag));
      else remaining_.add(record.bytes());
    }
    return {};
  }

  Result<void> mark_damaged_ids(std::size_t field) {
    const bool has_sums = std::ranges::any_of(
        rules_.matches, [](const MatchRule& rule) { return rule.grouping != MatchRule::Grouping::none; });
    const auto key = [&](Record record, std::string& out) {
      const std::string_view id = record.value(field);
      if (!is_all_digits(id)) return false;
      const std::string form = spreadsheet_form(id);
      pack_text(out, form);
      if (!has_sums) out += record.amount_text();
      return record.side() == kChain || form == id;
    };
    return run_pass(key, [&]() -> Result<void> {
      bool chain_has_same_id = false;
      TRY(for_each_record(bucket_, [&](Record record) {
        chain_has_same_id |= record.side() == kChain && spreadsheet_form(record.value(field)) == record.value(field);
      }));
      return for_each_record(bucket_, [&](Record record) {
        if (record.side() == kFile && !chain_has_same_id) remaining_.add(record.with_damage(field));
        else remaining_.add(record.bytes());
      });
    });
  }

  Result<void> report_mismatches(const MatchRule& rule) {
    // An equal amount or date alone does not show that two rows describe the same payment.
    const bool identifies_rows = !rule.keys.empty() || rule.grouping != MatchRule::Grouping::none;
    const auto key = [&](Record record, std::string& out) {
      return (identifies_rows || record.has(kAmbiguous)) && !first_damaged_field(record) &&
             append_rule_key(rule, rules_.zone, record, out);
    };
    Comparison comparison(rule);
    return run_pass(key, [&]() -> Result<void> {
      TRY(compare_bucket(comparison));
      // The verdict can be a match by now, if a later rule has removed competing rows.
      return report_bucket(fits_grouping(rule) ? comparison.verdict() : RowClass::ambiguous, rule, comparison);
    });
  }

  const Field* first_damaged_field(Record record) const {
    for (std::size_t field = 0; field < rules_.fields.size(); ++field)
      if (record.is_damaged(field)) return &rules_.fields[field];
    return nullptr;
  }

  void report_unmatched(Record record) {
    if (const Field* field = first_damaged_field(record)) {
      results_.add(RowClass::damaged, record,
                   fmt::format("a spreadsheet dropped digits from {}; export the column as text", field->file_column));
    } else if (record.has(kDuplicate)) {
      results_.add(RowClass::duplicate, record, "an identical row is already matched");
    } else {
      results_.add(record.side() == kFile ? RowClass::only_in_file : RowClass::only_on_chain, record);
    }
  }

  const Rules& rules_;
  Results& results_;
  Spool remaining_;
  Spool bucket_;                           // the records with the current key, the file's first
  std::array<std::uint64_t, 2> counts_{};  // of bucket_, by Side
  std::array<std::string, 2> pair_;
  std::uint64_t group_count_ = 0;
};

}  // namespace

Result<void> match_records(const Rules& rules, Spool records, Results& results) {
  return Matcher(rules, std::move(records), results).run();
}

}  // namespace hanse::reconcile
