// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/device/vendor_library.hpp"

#include <dlfcn.h>
#include <link.h>

#include <filesystem>

#include "base/text_encoding.hpp"

namespace hanse {
namespace {

// Returns the directory of the libraries that came with this binary, or nothing if it uses only the system's.
std::string bundled_library_directory() {
  std::string found;
  const auto visit = [](dl_phdr_info* library, std::size_t, void* result) {
    const std::string directory = std::filesystem::path(library->dlpi_name).parent_path().lexically_normal();
    if (directory.ends_with("/lib/hanse")) *static_cast<std::string*>(result) = directory;
    return 0;
  };
  ::dl_iterate_phdr(visit, &found);
  return found;
}

}  // namespace

// The loader gives the library our copies of its dependencies, which may be older than those that it was built for.
Result<void*> load_vendor_library(const std::string& path) {
  if (void* const library = ::dlopen(path.c_str(), RTLD_LAZY | RTLD_LOCAL)) return library;
  std::string reason = printable(::dlerror());
  std::error_code ignored;
  if (const std::string bundled = bundled_library_directory();
      !bundled.empty() && std::filesystem::exists(path, ignored))
    reason += fmt::format(
        ". If it needs a newer version of a library in {}, delete that copy so that Hanse uses the system's", bundled);
  return fail(Code::io, "cannot load the device library: {}", reason);
}

}  // namespace hanse
