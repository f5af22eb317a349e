// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse chain stop` and the site commands must be able to stop any node, so they warn where other commands refuse
// (quorum_check.hpp).
#pragma once

#include "management/admin/notify.hpp"
#include "management/admin/site/site_folder.hpp"

namespace hanse::admin {

// Passes a warning to `notify` for each group and channel in which the other members lose their quorum when these
// processes stop. A node whose other member keeps running does not count. `duration` ends the warning's first clause.
void warn_of_lost_quorums(const Processes& stopping, std::string_view duration, const Notify& notify);

}  // namespace hanse::admin
