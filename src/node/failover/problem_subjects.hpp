// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Values of port::Problem::subject for the problems of a pair.
#pragma once

namespace hanse::failover {

inline constexpr const char* kEtcdLostData = "etcd_lost_data";
inline constexpr const char* kUnfitStandby = "unfit_standby";  // It has the data, but could not serve.

inline constexpr const char* kFailedCopyRunbook = "docs/operate/runbooks/sites.md#failed-copy";

}  // namespace hanse::failover
