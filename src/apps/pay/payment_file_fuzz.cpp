// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/payment_file.hpp"
#include "base/fuzz_target.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"

// The rows of a file that is accepted add up to its total.
FUZZ_TARGET(payment_file, .per_byte = 256, .fixed = 64U << 20) {
  using namespace hanse;
  static const TemporaryFolder kDirectory("pay");
  const std::string path = kDirectory.path() / "file";
  CHECK(write_small_file(path, as_text(input), kSecretMode, false));
  for (const char* batch : {"", "batch"}) {
    const auto file = pay::read_payment_file({path, batch}, {.currency = {"EUR", 2}, .now_ms = 1LL << 41});
    if (!file) continue;
    pay::Tally tally;
    CHECK(file->rows.for_each([&](std::string_view item) -> Result<void> {
      CHECK(tally.add(TRY(tars::decode<pay::Row>(as_bytes(item)))));
      return {};
    }));
    CHECK(tally.count == file->all.count && tally.total == file->all.total);
  }
}
