// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A client's directory of pseudonyms. Each pseudonym is an MSP directory in unused/. A client takes a pseudonym by
// renaming it into used/, so concurrent clients never get the same one.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::fabric::ca {

struct PseudonymOrder {
  std::string url, ca_name;
  std::string tls_ca_file;  // If empty, the CAs in the owner's MSP directory verify the server.
  std::string msp_folder;   // The owner's enrolment, whose key signs the request.
  std::string store_folder;
  std::vector<std::string> attributes;
  unsigned count = 20;
};

// Generates a P-256 key for each pseudonym, gets the certificates from the CA, and adds them to the store, which it
// creates if necessary. Returns the time at which they expire.
// Errors: io, bad_config, bad_key, refused, and those of transfer().
Result<std::int64_t> fetch_pseudonyms(const PseudonymOrder& order);

// Moves a pseudonym to used/ and returns its MSP directory. It also moves the pseudonyms that it skips because they are
// about to expire. Errors: io, not_found (none is left).
Result<std::string> take_pseudonym(const std::string& store_folder, std::int64_t now_s);

}  // namespace hanse::fabric::ca
