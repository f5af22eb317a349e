// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The files that a node's TLS rests on, changed under a node that may run: what it would refuse is put back, and a
// running one is told to read them (SIGHUP).
#pragma once

#include <string>
#include <vector>

#include "management/cli/command.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::cli {

using Nodes = std::vector<node::NodeConfig>;

// Of a chain's folder all, of a node's folder that one.
Result<Nodes> nodes_in(const std::string& folder);

// Where a node looks for authorities: one file for nodes and clients, or two.
std::vector<std::string> bundles_of(const node::NodeConfig& node);

// Files that belong together. Nothing is written before apply().
class CertificateChange {
 public:
  void write(const std::string& path, std::string text, unsigned mode);
  void write_as_is(const std::string& path, std::string text, unsigned mode);  // also where keys are encrypted
  void remove(const std::string& path) { write(path, "", 0); }
  // Writes them as the property of whom the folder belongs to. Errors: io, and what one of the nodes would say of them;
  // then the old ones are back.
  Result<void> apply(const Nodes& nodes) const;
  Result<CertificateChange> inverse() const;  // puts these files back as they are at present. Errors: io

 private:
  struct File {
    std::string path, text;  // an empty one is removed
    unsigned mode = 0;
    bool is_as_stored = false;
  };
  static Result<void> put(const File& file);
  std::vector<File> files_;
};

// What a command did, and what is left for people.
struct CertificateReport {
  std::vector<std::string> done;  // a sentence each
  std::vector<std::string> told;  // nodes that run and read their files again
  std::vector<std::string> next;

  void tell(const Nodes& nodes);                      // SIGHUP to those that run
  void tell_of_own_certificates(const Nodes& nodes);  // likewise, and what it means for them
  Answer answer() const;
};

std::string date_of(std::int64_t time_s);  // 2036-12-19

}  // namespace hanse::cli
