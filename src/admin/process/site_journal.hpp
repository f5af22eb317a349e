// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The record in a site's journal (change_journal.hpp) while a `hanse site` or `hanse group` command changes the site.
// It names the command, and lists what has to happen to processes and directories if the command is killed.
//
// A command writes the journal before its first step, with the steps that bring back the processes that it may stop.
// It commits by replacing the journal, atomically with its other files, by one with the steps that remain. Every step
// can be repeated. Only the holder of the site's lock (site_change.hpp) writes the journal.
#pragma once

#include "admin/layout/site_folder.hpp"
#include "admin/process/node_problems.hpp"
#include "node/journal/staged_files.hpp"

namespace hanse::admin {

struct SiteJournal {
  std::string command;           // such as "site remove DIR rpc1"
  bool is_committed = false;     // the steps below complete the command; otherwise it has to run again after them
  bool removes_standby = false;  // the standby must not start
  std::string old_primary;       // of `site switch`
  std::string program;           // the binary that processes start with; empty: this one
  Processes stops, restarts, starts, reloads;
  std::vector<std::string> retired_folders;
  std::vector<std::string> done, next;  // the command's report

  static void fields(auto& self, auto&& field) {
    field(1, self.command);
    field(2, self.is_committed);
    field(3, self.removes_standby);
    field(4, self.old_primary);
    field(5, self.program);
    field(6, self.stops);
    field(7, self.restarts);
    field(8, self.starts);
    field(9, self.reloads);
    field(10, self.retired_folders);
    field(11, self.done);
    field(12, self.next);
  }
};

// Paths are stored relative to `site`, so the journal in a copy of the directory does not affect the original.
std::string encode_site_journal(const std::string& site, SiteJournal journal);
Result<SiteJournal> decode_site_journal(const std::string& site, std::string_view stored);  // Errors: corrupt

// Returns a journal with an empty `command` if the site has none. Errors: io, corrupt.
Result<SiteJournal> read_site_journal(const std::string& site);
// Durably writes the record and all of `files`, or none of them. Errors: those of ChangeJournal.
Result<void> write_site_journal(const std::string& site, const SiteJournal& journal,
                                const node::FileWrites& files = {});
Result<void> remove_site_journal(const std::string& site);

// Describes the site's unfinished command, if there is one.
std::optional<NodeProblem> find_unfinished_command(const std::string& site);

}  // namespace hanse::admin
