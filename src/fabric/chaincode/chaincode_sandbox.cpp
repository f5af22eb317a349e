// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/chaincode_sandbox.hpp"

#include <algorithm>
#include <ranges>

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

std::string own_variable(const char* name) {
  const char* const value = std::getenv(name);
  return value != nullptr ? value : "";
}

fs::path resolved_path(const fs::path& path) {
  std::error_code ignored;
  const fs::path absolute = fs::absolute(path, ignored), resolved = fs::weakly_canonical(absolute, ignored);
  return resolved.empty() ? absolute : resolved;
}

// Returns the first of `paths` that is in `directory`, or "".
std::string find_beneath(const std::vector<std::string>& paths, const fs::path& directory) {
  const fs::path resolved = resolved_path(directory);
  for (const std::string& path : paths)
    if (!path.empty() && is_beneath(resolved_path(path), resolved)) return path;
  return "";
}

// Returns the directories in PATH, the installations of the toolchains in them, and the toolchains' public settings.
std::vector<std::string> toolchain_paths() {
  std::vector<std::string> paths{"/etc/maven", "/etc/npmrc", "/usr/etc/npmrc", "/usr/local/etc/npmrc",
                                 "/etc/gitconfig"};
  for (const char* name : {"JAVA_HOME", "GOROOT", "SSL_CERT_FILE", "SSL_CERT_DIR", "NODE_EXTRA_CA_CERTS"})
    paths.push_back(own_variable(name));
  std::error_code error, absent;
  for (fs::directory_iterator at("/etc", error), end; !error && at != end; at.increment(error))
    if (at->path().filename().string().starts_with("java")) paths.push_back(at->path());
  const std::string search_path = own_variable("PATH");
  for (const auto part : std::views::split(search_path, ':')) {
    const fs::path directory(part.begin(), part.end());
    if (!directory.is_absolute()) continue;
    paths.push_back(directory);
    for (const char* tool : {"go", "node", "npm", "java", "mvn", "gradle"})
      if (const fs::path bin = fs::canonical(directory / tool, absent).parent_path(); bin.filename() == "bin")
        paths.push_back(bin.parent_path());
  }
  std::erase_if(paths, [](const std::string& path) { return !path.starts_with('/'); });
  return paths;
}

}  // namespace

Result<bool> needs_sandbox(const SandboxSettings& settings, const ExternalBuilder* builder,
                           const Result<void>& support) {
  const auto wanted = builder != nullptr && builder->is_sandboxed ? builder->is_sandboxed : settings.is_enabled;
  if (wanted == false) return false;
  if (support) return true;
  return fail(Code::not_supported,
              "this machine cannot run chaincode in a sandbox: {}; to let chaincode run with access to the node's "
              "keys, set [{}] sandbox = false in fabric.ini",
              support.error().text,
              builder != nullptr && builder->is_sandboxed ? "builder." + builder->name : "chaincode");
}

Result<std::optional<ChaincodeSandbox>> ChaincodeSandbox::create_if_needed(const SandboxSettings& settings,
                                                                           const ExternalBuilder* builder,
                                                                           AccessRules own, const fs::path& scratch) {
  const bool is_needed = TRY(needs_sandbox(settings, builder));
  if (!is_needed) return std::nullopt;
  if (builder != nullptr) own.readable.push_back(builder->path);
  const std::vector<std::string> system = system_paths();
  own.readable.insert(own.readable.end(), system.begin(), system.end());
  own.readable.insert(own.readable.end(), settings.readable.begin(), settings.readable.end());
  own.writable.insert(own.writable.end(), settings.writable.begin(), settings.writable.end());
  for (const auto* granted : {&own.readable, &own.writable})
    for (const std::string& path : *granted)
      if (const std::string exposed = find_beneath(settings.private_paths, path); !exposed.empty())
        return fail(Code::bad_config,
                    "the chaincode sandbox would have access to {}, which contains the node's {}; move "
                    "one of them, or correct the path in fabric.ini",
                    path, exposed);
  // A tool in ~/bin or /usr/local/bin does not own the directory above it.
  std::vector<std::string> shared = settings.private_paths;
  shared.insert(shared.end(), {"/usr/local", own_variable("HOME"), own_variable("HOME") + "/.local"});
  for (const std::string& path : toolchain_paths())
    if (find_beneath(shared, path).empty()) own.readable.push_back(path);
  for (const std::uint16_t port : settings.ports) own.ports.push_back({port, port});

  auto home = TRY(ScratchDirectory::create(scratch / "home"));
  own.writable.push_back(home.path());
  ChaincodeSandbox sandbox(std::move(home));
  sandbox.limits_ = {.access = std::move(own),
                     .memory_bytes = settings.memory_mb << 20,
                     .thread_count_max = settings.thread_count_max};
  sandbox.variables_ = inherited_variables(settings.variables);
  return std::optional(std::move(sandbox));
}

SandboxPlan ChaincodeSandbox::plan(std::vector<std::string> argv, std::vector<std::string> environment,
                                   const std::string& directory, const std::string& log_file) const {
  const std::string home = home_.path();
  // Java ignores HOME and TMPDIR, and would size its heap by the machine's memory. Later options override these.
  std::string java =
      fmt::format(R"(JAVA_TOOL_OPTIONS=-Duser.home="{0}" -Djava.io.tmpdir="{0}" -XX:-UsePerfData -Xmx{1}m)", home,
                  limits_.memory_bytes >> 21);
  SandboxPlan plan = limits_;
  for (std::string& variable : environment) {
    if (variable.starts_with("JAVA_TOOL_OPTIONS=")) java += " " + variable.substr(variable.find('=') + 1);
    else if (!variable.starts_with("HOME=") && !variable.starts_with("TMPDIR="))
      plan.environment.push_back(std::move(variable));
  }
  plan.environment.insert(plan.environment.end(), {"HOME=" + home, "TMPDIR=" + home, java});
  plan.argv = std::move(argv);
  plan.directory = directory.empty() ? home : directory;
  plan.log_file = log_file;
  return plan;
}

std::vector<std::string> inherited_variables(const std::vector<std::string>& names) {
  std::vector<std::string> variables;
  for (const std::string& name : names)
    if (const char* value = std::getenv(name.c_str())) variables.push_back(name + "=" + value);
  return variables;
}

}  // namespace hanse::fabric
