// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/release_trust.hpp"

#include <gtest/gtest.h>

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/messages.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

// Packs a copy of an installation, after the shell command `change` has run in it.
bool is_installed_after(const std::string& change, const std::string& other_digest = {}) {
  const TemporaryFolder temporary("release-trust");
  const std::string script = fmt::format(
      R"(set -e; umask 022; cd "$0"; mkdir -p own/bin own/lib; echo a >own/bin/hanse; echo b >own/lib/b.so.1
         ln -s b.so.1 own/lib/b.so; cp -a own copy; (cd copy; {}); tar -czf release.tar.gz copy)",
      change);
  EXPECT_TRUE(run_tool({"sh", "-c", script, temporary.path()})) << change;
  const std::string archive = temporary.path() / "release.tar.gz";
  const std::string digest = other_digest.empty() ? content_digest(read_small_file(archive).value()) : other_digest;
  return is_installed_at(archive, digest, temporary.path() / "own/bin/hanse").value();
}

TEST(ReleaseTrust, AcceptsOnlyAnUnchangedCopyOfTheInstallation) {
  EXPECT_TRUE(is_installed_after("touch bin/hanse"));
  EXPECT_FALSE(is_installed_after(":", std::string(64, '0')));
  for (const char* change :
       {"echo c >bin/hanse", "echo c >lib/b.so.1", "echo c >lib/c.so", "rm bin/hanse", "ln -sf ../bin/hanse lib/b.so",
        "ln -sf ../bin/hanse lib/b.so.1", "chmod u+s bin/hanse", "chmod o+w lib"})
    EXPECT_FALSE(is_installed_after(change)) << change;
}

}  // namespace
}  // namespace hanse::deploy
