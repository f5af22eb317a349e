// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The databases of a peer or an orderer, in one directory per channel.
#pragma once
#include "storage/kv/kv_store.hpp"

namespace hanse::fabric {

std::vector<std::string> channels_in(const std::string& folder);
Result<std::shared_ptr<kv::KvStore>> open_channel_store(const std::string& folder, const std::string& channel_id);
// Fails with bad_config if the names differ, so that a copied directory never runs as a second peer or voter.
Result<void> check_store_name(const std::string& name, const std::string& channel_id);
// Durably gives a closed database its channel's name. Errors: io.
Result<void> rename_channel_store(const std::string& folder, const std::string& name, const std::string& channel_id);
Result<void> remove_channel_store(const std::string& folder, const std::string& channel_id);

}  // namespace hanse::fabric
