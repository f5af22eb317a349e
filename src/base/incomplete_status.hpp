// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lets a program that starts `hanse` learn the command's verdict from its exit status, whatever the output format.
#pragma once

namespace hanse {

// If this variable is set, a command whose verdict is "incomplete" exits with kIncompleteStatus.
constexpr const char* kIncompleteStatusVariable = "HANSE_REPORT_INCOMPLETE";
constexpr int kIncompleteStatus = 4;

}  // namespace hanse
