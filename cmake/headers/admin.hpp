// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Precompiled for the modules that depend on admin.
#pragma once

#include "admin/layout/chain_files.hpp"
#include "admin/layout/local_node.hpp"
#include "base/notify.hpp"
#include "cmake/headers/ledger.hpp"
#include "codec/json_writer.hpp"
#include "crypto/x509/x509.hpp"
#include "net/tls/tls.hpp"
#include "os/files.hpp"
