// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The version of this binary, defined in a small generated file (cmake/version.cmake).
#pragma once

namespace hanse {

// "0.1.0+20251222055800.a07c63d2b1c4": release, then time (UTC) and first digits of the commit. ".modified" follows
// when the sources differed from it. Sources that do not know their commit have "0.1.0".
extern const char* const kVersion;
extern const char* const kCommit;  // all 40 digits, or empty

}  // namespace hanse
