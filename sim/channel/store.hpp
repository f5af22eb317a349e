// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An orderer's store on the simulated disk of sim/whole. That disk reads a group's rows to know what is durable, so
// the orderer's rows stand under a prefix, and each batch also writes the rows that a group would have for them.
#pragma once

#include "sim/whole/disk.hpp"

namespace hanse::channel {

std::unique_ptr<kv::KvStore> open_store(whole::Disk& disk);

}  // namespace hanse::channel
