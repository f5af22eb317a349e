// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "solidity/compilers.hpp"

#include <sys/mman.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>
#include <ranges>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "os/files.hpp"
#include "os/own_program.hpp"
#include "os/sandbox.hpp"

namespace hanse::solidity {
namespace {

namespace fs = std::filesystem;

// Without an import callback, soljson reads no files. Releases before 0.5 export compileStandard. require() would
// fail on any package.json above the compiler, which the sandbox hides.
constexpr char kRunSoljson[] = R"(
const fs = require('fs'), path = require('path');
function load(file) {
  const module = {exports: {}}, directory = path.dirname(file);
  require('vm').compileFunction(fs.readFileSync(file, 'utf8'), ['module', 'exports', 'require', '__dirname'])(
      module, module.exports, name => name.startsWith('./') ? load(path.join(directory, name)) : require(name), directory);
  return module.exports;
}
const solc = load(process.argv[1]);
const name = solc._solidity_compile ? 'solidity_compile' : 'compileStandard';
const input = Buffer.concat([fs.readFileSync(0), Buffer.alloc(1)]);
const text = (solc._solidity_alloc ?? solc._malloc)(input.length);
solc.HEAPU8.set(input, text);
fs.writeFileSync(1, solc.cwrap(name, 'string', ['number', 'number', 'number'])(text, 0, 0));
process.exit();)";

void add_compilers(const std::string& directory, bool is_sm, std::vector<Compiler>& found) {
  std::error_code failed, ignored;
  for (fs::recursive_directory_iterator entry(directory, fs::directory_options::skip_permission_denied, failed), end;
       entry != end; entry.increment(failed)) {
    if (entry.depth() == 2) entry.disable_recursion_pending();
    const std::string name = entry->path().filename(), version = version_in(name);
    const bool can_run =
        name.ends_with(".js") || (name.starts_with("solc") && ::access(entry->path().c_str(), X_OK) == 0);
    if (can_run && !version.empty() && name.contains("-gm") == is_sm && entry->is_regular_file(ignored))
      found.push_back({version, entry->path()});
  }
}

Result<fs::path> find_node_js() {
  // NOLINTNEXTLINE(clang-analyzer-security.MmapWriteExec): the page only tests the policy, and is never used.
  void* const page = ::mmap(nullptr, 1, PROT_WRITE | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (page == MAP_FAILED)
    return fail(Code::not_supported,
                "this compiler needs Node.js, which cannot run under a policy such as systemd's "
                "MemoryDenyWriteExecute; add a native solc to [console] compilers");
  ::munmap(page, 1);
  const char* const path = std::getenv("PATH");
  for (const auto directory : std::views::split(std::string_view(path != nullptr ? path : "/usr/bin"), ':')) {
    std::error_code failed;
    fs::path file = fs::canonical(fs::path(directory.begin(), directory.end()) / "node", failed);
    if (!failed && fs::is_regular_file(file, failed)) return file;
  }
  return fail(Code::not_supported,
              "this compiler needs Node.js, which is not in PATH; install it, or choose a native solc (--solc, or "
              "[console] compilers on a node)");
}

Result<void> check_selectors(const Json& output, Suite suite) {
  for (const Json& contracts : output.value("contracts", Json::object()))
    for (const Json& contract : contracts) {
      const Json selectors = contract.value("/evm/methodIdentifiers"_json_pointer, Json::object());
      for (const auto& [signature, selector] : selectors.items())
        if (selector != to_hex(hash_of(suite, as_bytes(signature))).substr(0, 8))
          return fail(Code::bad_request, "the installed compiler does not use {} for selectors, as this group requires",
                      suite == Suite::sm ? "SM3" : "Keccak-256");
    }
  return {};
}

}  // namespace

std::string version_in(std::string_view text) {
  const std::size_t begin = text.find("0.");
  if (begin == std::string_view::npos) return "";
  std::string_view version = text.substr(begin, text.find_first_not_of("0123456789.", begin) - begin);
  if (version.ends_with('.')) version.remove_suffix(1);
  return std::ranges::count(version, '.') == 2 ? std::string(version) : "";
}

std::vector<Compiler> find_compilers(const std::vector<std::string>& directories, bool is_sm) {
  std::vector<Compiler> found;
  for (const std::string& directory : directories) add_compilers(directory, is_sm, found);
  // web/build writes the bundled compiler's version in the first line of its licence.
  const fs::path bundled = bundled_directory("solc");
  if (const auto licence = read_small_file(bundled / "LICENSE"))
    found.push_back({version_in(*licence), bundled / (is_sm ? "soljson-gm.js" : "soljson.js")});
  std::ranges::stable_sort(found, [](const Compiler& a, const Compiler& b) {
    if (a.version == b.version) return !a.path.ends_with(".js") && b.path.ends_with(".js");
    return ::strverscmp(a.version.c_str(), b.version.c_str()) > 0;
  });
  found.erase(std::ranges::unique(found, {}, &Compiler::version).begin(), found.end());
  return found;
}

std::vector<std::string> developer_compiler_directories() {
  const char* const variable = std::getenv("HOME");
  if (variable == nullptr) return {};
  const std::string home = variable;
  return {home + "/.svm", home + "/.local/share/svm", home + "/.cache/hardhat-nodejs"};
}

Result<Json> run_compiler(const Compiler& compiler, const Json& input, Suite suite, const CompilerLimits& limits) {
  const std::string text = input.dump(-1, ' ', false, Json::error_handler_t::replace);
  SandboxedProgram program{.argv = {compiler.path, "--standard-json"},
                           .readable_paths = {compiler.path},
                           .input = text,
                           .timeout = limits.timeout,
                           .output_bytes = limits.output_bytes};
  if (compiler.path.ends_with(".js")) {
    const fs::path node = TRY(find_node_js()), prefix = node.parent_path().parent_path();
    program.argv = {node, "-e", kRunSoljson, compiler.path};
    program.readable_paths = {compiler.path, fs::path(compiler.path).replace_filename("soljson.js"), node,
                              prefix / "lib", prefix / "share/nodejs"};
  }
  const ProgramResult result = TRY(run_sandboxed(program, limits.stop));
  if (auto output = limits.parse(result.output); output && output->is_object()) {
    TRY(check_selectors(*output, suite));
    return output;
  }
  constexpr std::size_t kShownMax = 500;
  return fail(Code::execution_failed, "solc {} crashed, or exceeded {} MiB of memory or {} MiB of output: {}",
              compiler.version, program.memory_bytes >> 20, program.output_bytes >> 20,
              printable(result.errors.substr(result.errors.size() - std::min(result.errors.size(), kShownMax))));
}

}  // namespace hanse::solidity
