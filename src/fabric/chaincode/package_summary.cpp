// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/package_summary.hpp"

#include "fabric/wire/envelopes.hpp"
#include "os/files.hpp"

namespace hanse::fabric {

// The saved file is the SHA-256 of the encoded summary, and then that summary.
Result<PackageSummary> load_package_summary(const std::string& file) {
  constexpr std::size_t kHashBytes = 32;
  const std::string summary_file = file + ".summary";
  const std::string saved = read_whole_file(summary_file).value_or("");
  if (saved.size() > kHashBytes && saved.starts_with(digest_of(saved.substr(kHashBytes))))
    return decode<PackageSummary>(saved.substr(kHashBytes));

  const auto bytes = TRY(read_whole_file(file));
  const auto raw = TRY(open_raw_package(bytes));
  // An external builder may accept code that this peer cannot unpack.
  PackageSummary summary{raw.package.id, raw.package.label, raw.package.type, raw.package.path,
                         unpack(raw.code_archive).value_or(Files())};
  std::erase_if(summary.definitions, [](const auto& one) {
    return one.first != "connection.json" && !one.first.starts_with("META-INF/statedb/");
  });
  const std::string encoded = encode(summary);
  std::ignore = write_small_file(summary_file, digest_of(encoded) + encoded, kSecretMode);  // The next start retries.
  return summary;
}

}  // namespace hanse::fabric
