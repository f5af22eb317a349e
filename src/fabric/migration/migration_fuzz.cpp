// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "base/text_encoding.hpp"
#include "fabric/migration/block_files.hpp"
#include "fabric/migration/core_conversion.hpp"
#include "fabric/migration/history_check.hpp"
#include "fabric/migration/private_entries.hpp"

// The input is a record of a block file. A block that decodes survives encoding, and the check accepts any block.
FUZZ_TARGET(fabric_block_record, .per_byte = 1024, .fixed = 4U << 20) {
  using namespace hanse::fabric;
  const auto block = decode_block_record(hanse::as_text(input));
  if (!block) return;
  CHECK(encode(decode_block_record(encode_block_record(*block)).value()) == encode(*block));
  HistoryCheck check(CouchDbCheck("Org1MSP", false));
  check.add_block(*block);
  for (const MigrationFinding& finding : check.findings()) CHECK(!finding.remedy.empty());
}

// The input is the end of a key in the private data store, a line break, and the value.
FUZZ_TARGET(fabric_private_entry, .per_byte = 8192, .fixed = 1U << 20) {
  using namespace hanse::fabric;
  const std::string_view text = hanse::as_text(input), key = text.substr(0, text.substr(0, 256).find('\n'));
  Committer::PrivateWrites writes;
  if (key.size() > 256 || !add_private_entry(7, key, text.substr(std::min(key.size() + 1, text.size())), writes))
    return;
  for (const auto& [ref, write] : writes)
    CHECK(ref.version.block == 7 && ref.value_hash.empty() == write.value.empty());
}

// The input is a core.yaml or an orderer.yaml, and also an environment file. No value may add a line to fabric.ini.
FUZZ_TARGET(fabric_core_yaml, .per_byte = 8192, .fixed = 32U << 20) {
  using namespace hanse::fabric;
  const std::string text(hanse::as_text(input));
  CoreValues core;
  if (!core.add_yaml(text, "core.yaml") && !core.add_environment(text, "environment")) return;
  CoreValues orderer = core;
  for (const auto& converted : {convert_core_values(core, "/etc", ""), convert_orderer_values(orderer, "/etc")})
    if (converted) CHECK(!converted->text.contains('\r') && converted->text.starts_with("[fabric]\n"));
  for (const std::string& name : core.ignored()) CHECK(!name.contains('\n'));
}
