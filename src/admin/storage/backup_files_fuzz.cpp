// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/backup_files.hpp"
#include "base/fuzz_target.hpp"

// Each line is an entry or an error, and nothing that the commands print from it can control a terminal.
FUZZ_TARGET(backup_left_out) {
  using namespace hanse;
  const auto is_plain = [](std::string_view text) { return text.find_first_of("\x1b\r\n") == std::string_view::npos; };
  const auto files = admin::parse_left_out(as_text(input), "left-out.txt");
  if (!files) {
    CHECK(files.error().code == Code::corrupt && is_plain(files.error().text));
    return;
  }
  std::size_t line_count = 0;
  for (std::size_t i = 0; i < input.size(); ++i)
    line_count += input[i] != '\n' && (i == 0 || input[i - 1] == '\n') ? 1 : 0;
  CHECK(files->size() == line_count);
  for (const admin::LeftOutFile& file : *files)
    CHECK(file.reason <= admin::LeftOutFile::Reason::failed && is_plain(file.text));
}
