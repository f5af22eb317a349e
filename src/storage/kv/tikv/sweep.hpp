// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Goes round and round the versions in the cluster and deletes those that nobody can ask for.
//
// The newest version of a key stays even if it is an erasure: a put may arrive at any later time, from a deposed
// process or from a request that timed out, and without the erasure above it that value would be back.
#pragma once

#include "storage/kv/tikv/versions.hpp"

namespace hanse::kv::tikv {

struct Horizon {
  Sequence sequence = 0;  // no reader is before it, and the cluster has all up to it
  std::uint64_t forgotten_below = 0;
};

bool is_written_once(BytesView key);  // the sweep passes over these

class Sweep {
 public:
  Sweep(const Client& client, Bytes position)
      : client_(client), pager_(client, Fetch::keys), position_(std::move(position)) {}

  // Looks at about `count` more versions, or up to the end of the round. Less than a page is saved up for the next
  // call.
  Result<void> advance(std::size_t count, const Horizon& horizon, const std::function<bool()>& stopped);
  const Bytes& position() const { return position_; }

 private:
  Result<std::size_t> sweep_page(const RawRange& range, const Horizon& horizon);  // how many versions it looked at

  const Client& client_;
  Pager pager_;
  Bytes position_;
  std::optional<Version> newest_;  // the last one met that is the newest of its key at the horizon
  std::size_t credit_ = 0;
};

}  // namespace hanse::kv::tikv
