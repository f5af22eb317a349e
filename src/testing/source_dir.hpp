// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

// The source directory, for tests that read files there. Only one generated file (cmake/source_dir.cpp.in) contains the
// path, so every other object file is identical across clones and can come from the compiler cache.
extern const char* const kSourceDir;
