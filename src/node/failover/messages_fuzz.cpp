// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "node/failover/apply_rows.hpp"
#include "node/failover/catch_up_log.hpp"
#include "node/failover/etcd_messages.hpp"
#include "node/failover/setting_versions.hpp"

namespace hanse::failover {
namespace {

// No message reaches the store's mark, and after one with a range the store has exactly its rows there.
FUZZ_TARGET(replication, .per_byte = 512) {
  static_cast<void>(tars::decode<End>(input));
  static_cast<void>(tars::decode<Alive>(input));
  Lineage own{.databases = {{"g", unknown_history(1)}}};
  begin_timeline(own.databases[0].second, 5, 2);
  CatchUpLog log(1'000);
  log.restart("g", decode_saved_log(input).value_or(SavedLog()).tail);
  if (const auto follow = tars::decode<Follow>(input)) static_cast<void>(log.find_obstacle(own, follow->holdings));
  if (const auto told = tars::decode<Testify>(input)) static_cast<void>(find_missing(own, abridged(told->report)));
  auto rows = tars::decode<Rows>(input);
  const auto received = rows ? receive_rows(std::move(*rows)) : pass(rows);
  if (!received) return;
  if (const auto& lineage = received->head.lineage) {
    static_cast<void>(find_missing(*lineage, report_of(own)));
    static_cast<void>(loss_of("g", *lineage, own));
  }
  const auto store = kv::open_memory();
  kv::WriteBatch before;
  for (std::uint8_t key = 0; key < 0xf0; key += 0x30) before.put(Bytes{key}, Bytes{key});
  CHECK(store->write(before, false) && write_mark(*store, {.id = 7}) && apply_rows(*store, *received));
  CHECK(read_mark(*store).value().id == 7);
  if (const auto& range = received->head.range) {
    std::size_t count = 0;
    CHECK(store->snapshot()->scan(range->first, range->second, [&](BytesView, BytesView) {
      ++count;
      return true;
    }));
    CHECK(count == received->rows.count());
  }
}

FUZZ_TARGET(etcd_answer, .per_byte = 512) {
  const auto revision = parse_etcd_answer(as_text(input));
  if (revision && revision->row) CHECK(revision->number > 0 && !etcd_request("key", *revision).empty());
  static_cast<void>(parse_etcd_cluster_id(as_text(input)));
  CHECK(!parse_etcd_token(as_text(input)).value_or("").contains('\n'));
  CHECK(!parse_etcd_rejection(400, as_text(input)).error.text.contains('\n'));
}

// Saved versions survive a round trip, and an offered setting is not taken a second time.
FUZZ_TARGET(settings_offer, .per_byte = 512) {
  if (const auto saved = SettingVersions::decode(input))
    CHECK(SettingVersions::decode(saved->encode()).value().encode() == saved->encode());
  const auto offer = tars::decode<SettingsOffer>(input);
  if (!offer) return;
  CHECK(tars::decode<SettingsOffer>(tars::encode(*offer)) == *offer);
  SettingVersions versions;
  for (const OfferedSetting& offered : offer->settings) {
    versions.observe(offered.name, "local", true);
    versions.agree(offered);
    CHECK(!versions.should_take(offered, false));
  }
}

}  // namespace
}  // namespace hanse::failover
