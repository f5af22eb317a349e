// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "solidity/imports.hpp"

namespace hanse::solidity {
namespace {

FUZZ_TARGET(solidity_imports, .per_byte = 256) {
  const std::string_view text = as_text(input);
  for (const std::string& path : import_paths(text)) {
    CHECK(text.contains(path));
    CHECK(!source_unit_name("contracts/Token.sol", path).starts_with("../"));
  }
  if (const auto remapping = parse_remapping(text))
    CHECK(remap({*remapping}, remapping->context, remapping->prefix) == remapping->target);
}

}  // namespace
}  // namespace hanse::solidity
