// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The functions that edit a config.ini, under the names that commands use.
#pragma once

#include "node/folder/config_edit.hpp"

namespace hanse::admin {

using node::ConfigEdit;
using node::edit_config;
using node::set_value;

}  // namespace hanse::admin
