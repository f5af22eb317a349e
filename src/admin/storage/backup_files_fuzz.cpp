// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/storage/backup_files.hpp"
#include "admin/storage/sealed_keys.hpp"
#include "base/fuzz_target.hpp"
#include "keys/recovery_key.hpp"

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

// Anyone who has a node's recovery certificate can seal any content. No path in it may leave the node's directory.
FUZZ_TARGET(sealed_keys, .fixed = 8U << 20) {
  using namespace hanse;
  static const x509::Identity recipient = create_recipient("recovery").value();
  const auto envelope = seal_envelope(as_text(input), recipient.certificate);
  const auto secrets = envelope ? admin::open_secrets(*envelope, recipient.key) : pass(envelope);
  if (!secrets) return;
  for (const auto& [name, content] : secrets->files) CHECK(!name.starts_with('/') && !("/" + name).contains("/../"));
}
