// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The input is a package, and the tar inside either of its gzip streams, whose checksums a fuzzer would not guess. No
// file that comes out lies outside its folder, and no label names another one.
#include <filesystem>

#include "base/fuzz_target.hpp"
#include "fabric/lifecycle/package.hpp"
#include "fabric/lifecycle/test_archives.hpp"

FUZZ_TARGET(fabric_package, .per_byte = 8192, .fixed = 4u << 20) {
  using namespace hanse::fabric;
  const std::string bytes(hanse::as_text(input)), packed = gzip_of(bytes);
  if (ArchiveLayout layout; unpack(packed, &layout))
    for (const std::string& name : layout.directories)
      CHECK((std::filesystem::path("/folder/") / name).lexically_normal().string().starts_with("/folder/"));
  const auto around_code = [&](const std::string& type) {
    return pack({{"metadata.json", R"({"label": "a", "type": ")" + type + "\"}"}, {"code.tar.gz", packed}});
  };
  for (const std::string& package : {bytes, packed, around_code("node"), around_code("ccaas")}) {
    const auto opened = open_package(package, {{"peer", "{{.peer}}"}, {"port", "9999"}});
    if (!opened) continue;
    CHECK(!opened->package.id.contains('/'));
    for (const auto& [name, content] : opened->code)
      CHECK((std::filesystem::path("/folder/") / name).lexically_normal().string().starts_with("/folder/"));
  }
}
