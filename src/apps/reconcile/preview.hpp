// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Shows what a file and a ledger contain, as a starting point for writing rules.
#pragma once

#include "apps/reconcile/report/summary.hpp"
#include "apps/reconcile/rules.hpp"
#include "apps/reconcile/values/format_survey.hpp"

namespace hanse::reconcile {

struct ColumnPreview {
  std::string name;
  std::string reference;    // the name, or a position if rules cannot use the name
  std::string_view type;    // what most values are: text, number, date or empty
  std::string_view option;  // the key that sets this type's format
  FormatDecision decision;
  std::uint64_t damaged_ids = 0;
};

struct Preview {
  tabular::FileInfo info;
  std::optional<std::uint64_t> header_row;
  std::uint64_t row_count = 0;  // below the header
  std::vector<ColumnPreview> columns;
  std::vector<TextRow> rows;
  std::vector<std::string> sources;  // the files of an archive; only the first is shown
};

// Reads the whole file, because any row can decide a format. Errors: those of tabular::Reader.
Result<Preview> preview_file(const std::string& path, const FileOptions& options);

std::string to_text(const Preview& preview);
std::string to_json(const Preview& preview);
std::string to_text(const std::vector<exporter::TablePtr>& tables);
std::string to_json(const std::vector<exporter::TablePtr>& tables);

}  // namespace hanse::reconcile
