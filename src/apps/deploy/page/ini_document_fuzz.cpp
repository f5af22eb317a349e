// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/ini_document.hpp"
#include "base/config_file.hpp"
#include "base/fuzz_target.hpp"
#include "base/text_encoding.hpp"

FUZZ_TARGET(ini_document, .per_byte = 1024) {
  using namespace hanse;
  auto document = deploy::page::IniDocument::parse(as_text(input), "input");
  if (!document) return;
  const std::string bytes = document->bytes();
  CHECK(is_utf8(document->text()));
  CHECK(document->replace_text(document->text()));
  CHECK(document->bytes() == bytes);
  if (bytes.contains('\0') || !ConfigFile::parse(bytes, "input")) return;
  CHECK(document->apply({"fuzzed section", "key", "value"}));
  auto edited = ConfigFile::parse(document->bytes(), "input");
  // The key may already be set under a repeated header.
  CHECK(!edited || edited->find("fuzzed section", "key") == "value");
}
