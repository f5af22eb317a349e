// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#define DEPLOY_JSON_CODEC
#include "apps/deploy/agent/json_codec.hpp"
#include "apps/deploy/remote/host_command.hpp"

namespace hanse::deploy {

DEPLOY_MESSAGE(CommandOutput, status, output, errors)
DEPLOY_MESSAGE(CommandRequest, process, arguments, directory_index, output_directory)

}  // namespace hanse::deploy
