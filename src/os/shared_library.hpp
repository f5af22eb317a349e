// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Loads a client library at run time, so that only the commands that use it depend on it. A library is never unloaded.
#pragma once

#include <dlfcn.h>

#include "base/result.hpp"
#include "base/text_encoding.hpp"

namespace hanse {

class SharedLibrary {
 public:
  // `name` is a soname such as libpq.so.5. The packages are named in the error of status().
  SharedLibrary(const char* name, const char* debian_package, const char* rhel_package)
      : name_(name),
        debian_package_(debian_package),
        rhel_package_(rhel_package),
        handle_(::dlopen(name, RTLD_NOW | RTLD_LOCAL)) {
    if (handle_ == nullptr) failure_ = printable(::dlerror());
  }

  // Returns the function, or null if it or the library is missing. Check status() before calling any function.
  template <class Function>
  Function* find(const char* symbol) {
    void* const address = handle_ == nullptr ? nullptr : ::dlsym(handle_, symbol);
    if (address == nullptr && failure_.empty()) failure_ = fmt::format("this version lacks {}", symbol);
    return reinterpret_cast<Function*>(address);
  }

  // Fails with not_supported if the library or a function passed to find() is missing.
  Result<void> status() const {
    if (failure_.empty()) return {};
    return fail(Code::not_supported, "cannot load {}: {}. Install the package {} (Debian, Ubuntu) or {} (RHEL)", name_,
                failure_, debian_package_, rhel_package_);
  }

 private:
  const char* name_;
  const char* debian_package_;
  const char* rhel_package_;
  void* handle_;
  std::string failure_;
};

}  // namespace hanse

// In a struct derived from SharedLibrary, declares a member with the name and type of a function of the library.
// NOLINTNEXTLINE(bugprone-macro-parentheses)
#define SHARED_FUNCTION(name) decltype(::name)* name = find<decltype(::name)>(#name)
