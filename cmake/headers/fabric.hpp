// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Precompiled for the modules that depend on Fabric's configuration.
#pragma once

#include "cmake/headers/ledger.hpp"
#include "fabric/config/channel_config.hpp"
#include "fabric/wire/envelopes.hpp"
