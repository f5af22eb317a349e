// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies [archive] to the channels of a node's peer and orderer, with one archiver for each database. The archivers'
// threads do the file I/O. They reach an orderer's database only through its loop, one block at a time, and write to a
// peer's database only through its committer.
#pragma once

#include "fabric/service/problems.hpp"
#include "node/archive/archiver.hpp"

namespace hanse::fabric {

class ChannelArchivers {
 public:
  // `service` is the peer's.
  ChannelArchivers(const ServiceContext& service, Roles roles, node::archive::ArchiverContext context)
      : service_(service), roles_(roles), context_(std::move(context)) {}

  // Call these functions within Roles::run_and_wait(). Destroy the object outside it, while the loops still run.
  void update();  // Starts the archivers of new channels.
  void add_problems(ChannelProblems& problems) const;

 private:
  struct Running {
    std::unique_ptr<node::archive::RunningLedger> ledger;
    std::unique_ptr<node::archive::Archiver> archiver;
  };
  template <class Ledger>
  void start(const std::string& role, const std::string& channel_id);

  const ServiceContext& service_;
  const Roles roles_;
  const node::archive::ArchiverContext context_;
  std::map<std::pair<std::string, std::string>, Running> running_;  // By role and channel. It keeps removed channels.
};

}  // namespace hanse::fabric
