// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which client reads which key of a genesis file's section "config", and which client a file was written for.
#pragma once

#include "apps/migration/replay/chain_config.hpp"

namespace hanse::replay {

// Returns true if some release of the client reads this key. The case of the key does not matter.
bool reads_key(Client client, std::string_view key);

// Returns true if the key schedules a change of this client that the importer does not implement.
bool is_unsupported_fork(Client client, std::string_view key);

// Returns the paths of the keys that the client ignores: those of `config`, and other clients' keys in its consensus.
std::vector<std::string> ignored_keys(Client client, const JsonSection& config);

// Guesses the client from the keys. A migration directory that names no client depends on the result staying the same.
Client detect_client(const JsonSection& config);

// Returns the client if the file makes more sense as that of another than detect_client()'s. Files are often copied
// from one client to another, and each ignores the keys that are left over.
std::optional<Client> correct_client(const JsonSection& config, BytesView extra_data);

}  // namespace hanse::replay
