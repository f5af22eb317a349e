// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel's only consenter, with an in-memory store and a virtual clock, for tests.
#pragma once
#include "fabric/consenter/consenter.hpp"

namespace hanse::fabric {

class SoleConsenter {
 public:
  SoleConsenter(const Block& genesis, const Signer& signer) : keys_{signer, signer} {
    OrderedBlocks::begin(*store_, genesis, now_ms_).value();
    restart(false);
  }

  void restart(bool may_be_copy) {
    const ConsenterRoutes routes{[](const auto&, BytesView) {}, [this](SyncPoint point) { sync_ = point; }, [] {}};
    consenter_ = Consenter::open(*store_, keys_, cache_, {}, routes, {}, may_be_copy).value();
    consenter_->start();
    run_for(10);
  }

  // Makes this the ledger of an orderer that did not sign its blocks.
  void use_key(const Signer& signer) {
    keys_ = {signer, signer};
    restart(false);
  }

  // Returns true if the envelope is in a block after `time_ms`.
  bool order(const Envelope& envelope, TimeMs time_ms = 2'000) {
    const std::uint64_t height = consenter_->height();
    std::vector<Consenter::Submission> one;
    one.push_back({encode(envelope), [](const Result<void>&) {}});
    consenter_->submit(std::move(one));
    run_for(time_ms);
    return consenter_->height() > height;
  }

  void run_for(TimeMs time_ms) {
    for (const TimeMs end_ms = now_ms_ + time_ms; now_ms_ < end_ms; now_ms_ += 10) {
      consenter_->on_tick(now_ms_);
      while (const auto point = std::exchange(sync_, {})) consenter_->on_synced(*point);
    }
  }

  kv::KvStore& store() { return *store_; }
  const Consenter* operator->() const { return consenter_.get(); }

 private:
  OrdererKeys keys_;
  const std::shared_ptr<kv::KvStore> store_ = kv::open_memory();
  SignatureCache cache_;
  std::unique_ptr<Consenter> consenter_;
  std::optional<SyncPoint> sync_;
  TimeMs now_ms_ = 1'000'000;
};

}  // namespace hanse::fabric
