// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stores of a peer or an orderer: a folder for each channel.
#pragma once
#include "storage/kv/kv_store.hpp"

namespace hanse::fabric {

std::vector<std::string> channels_in(const std::string& folder);
Result<std::shared_ptr<kv::KvStore>> open_channel_store(const std::string& folder, const std::string& channel_id);
// A copy that somebody put beside a store must not run as a second peer or voter of the channel.
Result<void> check_store_name(const std::string& name, const std::string& channel_id);
Result<void> remove_channel_store(const std::string& folder, const std::string& channel_id);

}  // namespace hanse::fabric
