// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/chaincode/external_builders.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "base/text_encoding.hpp"
#include "fabric/wire/envelopes.hpp"
#include "os/directories.hpp"
#include "os/files.hpp"
#include "os/tcp_ports.hpp"

namespace hanse::fabric {
namespace {

namespace fs = std::filesystem;

std::string script_of(const ExternalBuilder& builder, std::string_view step) {
  std::error_code ignored;
  return fs::absolute(builder.path, ignored) / "bin" / step;
}

bool has_script(const ExternalBuilder& builder, std::string_view step) {
  return ::access(script_of(builder, step).c_str(), X_OK) == 0;
}

Result<ChaincodeProcess> start_script(const ExternalBuilder& builder, std::string_view step, Argv argv,
                                      const std::string& log_file, const std::optional<ChaincodeSandbox>& sandbox) {
  std::set<std::string> names{"LD_LIBRARY_PATH", "LIBPATH", "PATH", "TMPDIR"};
  names.insert(builder.propagated_variables.begin(), builder.propagated_variables.end());
  argv.insert(argv.begin(), script_of(builder, step));
  return ChaincodeProcess::start(std::move(argv), inherited_variables({names.begin(), names.end()}), "", log_file,
                                 sandbox ? &*sandbox : nullptr);
}

// The peer reads a release outside the sandbox, so a link could lead it to the node's files, and a pipe could block it.
Result<void> check_has_only_files(const fs::path& release) {
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator at(release, error), end; !error && at != end; at.increment(error))
    if (const fs::file_status status = at->symlink_status(ignored);
        !fs::is_regular_file(status) && !fs::is_directory(status))
      return fail(Code::bad_request, "'{:.200}' in the release is neither a regular file nor a directory",
                  printable(at->path().lexically_relative(release).string()));
  if (error) return fail(Code::io, "cannot read {}: {}", release.string(), error.message());
  return {};
}

// The directories and the deadline that the steps of one installation share.
struct BuildSteps {
  fs::path scratch, log_file;
  std::chrono::steady_clock::time_point deadline;
  std::stop_token stop;
  std::string source = scratch / "src", metadata = scratch / "metadata";
  std::string built = scratch / "out/bld", released = scratch / "out/release";
  std::optional<ChaincodeSandbox> sandbox = {};  // Of the builder that is being tried.

  Result<void> prepare(const RawPackage& raw) const {
    ArchiveLayout layout;
    const auto code = TRY(unpack(raw.code_archive, &layout));
    if (!layout.skipped.empty())
      return fail(Code::bad_request, "'{:.200}' in code.tar.gz is neither a regular file nor a directory",
                  printable(layout.skipped));
    TRY(write_files(scratch, {{"metadata/metadata.json", raw.metadata}},
                    {.directories = {"src", "out/bld", "out/release"}}));
    return write_files(source, code, layout);
  }

  // The text goes into a protobuf string, so it must be valid UTF-8.
  std::string output_excerpt() const {
    const std::string excerpt = excerpt_of(read_both_ends(log_file), source);
    std::string text;
    for (const auto line : std::views::split(excerpt, '\n')) text += "\n" + printable({line.begin(), line.end()});
    return text;
  }

  Result<void> run(const ExternalBuilder& builder, std::string_view step, Argv arguments) const {
    const std::string name = fmt::format("bin/{} of external builder '{}'", step, builder.name);
    std::error_code ignored;
    fs::remove(log_file, ignored);
    auto process = TRY(start_script(builder, step, std::move(arguments), log_file, sandbox));
    if (!process.wait_until(deadline, stop))
      return fail(Code::timeout, "{} {}{}", name,
                  stop.stop_requested() ? "was interrupted" : "exceeded [chaincode] builder_timeout_s",
                  output_excerpt());
    const int status = std::move(process).reap();
    if (status == 0) return {};
    return fail(Code::execution_failed, "{} failed: {} {}{}", name, WIFEXITED(status) ? "exit status" : "signal",
                WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status), output_excerpt());
  }

  Result<Package> build(const ExternalBuilder& builder, const Package& raw, const fs::path& output) const {
    TRY(run(builder, "build", {source, metadata, built}));
    if (has_script(builder, "release")) TRY(run(builder, "release", {built, released}));
    if (sandbox) TRY(check_has_only_files(released));
    const fs::path staged = scratch / "out";
    TRY(write_files(staged, {{"builder", builder.name}}));
    TRY(sync_build(staged, stop));
    std::error_code error;
    fs::permissions(staged, fs::perms::owner_all, error);  // connection.json may contain a key.
    if (error) return fail(Code::io, "cannot create {}: {}", output.string(), error.message());
    TRY(publish_path(staged, output));
    auto package = read_build_output(raw, output);
    if (!package) return within(fmt::format("invalid release of external builder '{}'", builder.name), package.error());
    if (!package->is_service() && !has_script(builder, "run"))
      return fail(Code::bad_request,
                  "external builder '{}' has no executable bin/run and released no chaincode/server/connection.json",
                  builder.name);
    return package;
  }
};

// A release directory takes the place of the package's META-INF.
Result<std::vector<Index>> released_indexes(const fs::path& release) {
  Files files;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator at(release / "statedb", error), end; !error && at != end; at.increment(error)) {
    if (at->path().extension() != ".json" || !at->is_regular_file(ignored)) continue;
    auto content = TRY(read_small_file(at->path()));
    files["META-INF/" + at->path().lexically_relative(release).string()] = std::move(content);
  }
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(Code::io, "cannot read {}/statedb: {}", release.string(), error.message());
  return indexes_in(files);
}

}  // namespace

Result<Package> read_build_output(Package package, const fs::path& output) {
  package.builder = TRY(read_small_file(output / "builder"));
  package.indexes = TRY(released_indexes(output / "release"));
  const fs::path connection = output / "release/chaincode/server/connection.json";
  if (std::error_code absent; fs::exists(connection, absent)) {
    const auto saved = TRY(read_small_file(connection));
    package.service = TRY(parse_connection(saved));
  }
  return package;
}

void ExternalBuilders::remove_scratch() const { remove_build(scratch()); }

const ExternalBuilder* ExternalBuilders::find(const std::string& name) const {
  const auto found = std::ranges::find(settings_.builders, name, &ExternalBuilder::name);
  return found == settings_.builders.end() ? nullptr : &*found;
}

std::vector<std::string> ExternalBuilders::missing_scripts() const {
  std::vector<std::string> paths;
  for (const ExternalBuilder& builder : settings_.builders)
    for (const char* step : {"detect", "build"})
      if (!has_script(builder, step)) paths.push_back(script_of(builder, step));
  return paths;
}

Result<BuilderOutcome> ExternalBuilders::build(const RawPackage& raw, const fs::path& output,
                                               const std::stop_token& stop) const {
  BuilderOutcome outcome;
  if (settings_.builders.empty()) return outcome;
  std::string prefix = "fabric-" + raw.package.id;  // As in Fabric, a script can find the package id in its arguments.
  std::ranges::replace(prefix, ':', '-');
  const auto directory = TRY(ScratchDirectory::create(scratch() / prefix));
  BuildSteps steps{directory.path(), log_file(), std::chrono::steady_clock::now() + settings_.timeout, stop};
  TRY(steps.prepare(raw));
  for (const ExternalBuilder& builder : settings_.builders) {
    auto sandbox = TRY(ChaincodeSandbox::create_if_needed(
        settings_.sandbox, &builder,
        {.writable = {steps.source, steps.metadata, steps.built, steps.released}, .ports = unused_ephemeral_ports()},
        scratch()));
    steps.sandbox.reset();
    if (sandbox) steps.sandbox.emplace(std::move(*sandbox));
    const auto detected = steps.run(builder, "detect", {steps.source, steps.metadata});
    if (!detected && detected.error().code == Code::timeout) return pass(detected);
    if (!detected) {
      outcome.rejections += "\n" + detected.error().text;
      continue;
    }
    auto package = steps.build(builder, raw.package, output);
    if (!package) remove_build(output);
    outcome.package = TRY(std::move(package));
    break;
  }
  return outcome;
}

Result<StartedChaincode> ExternalBuilders::start(const Package& package, const fs::path& output,
                                                 const std::string& chaincode_json, const std::string& log_file,
                                                 std::uint16_t peer_port) const {
  const ExternalBuilder* const builder = find(package.builder);
  if (builder == nullptr)
    return fail(Code::not_found, "the package needs [builder.{}], which is missing from fabric.ini",
                printable(package.builder));
  auto directory = TRY(ScratchDirectory::create(scratch() / "fabric-run"));
  TRY(write_small_file(directory.path() / "chaincode.json", chaincode_json, kSecretMode, false));
  const Argv directories{output / "bld", directory.path()};
  auto sandbox = TRY(ChaincodeSandbox::create_if_needed(
      settings_.sandbox, builder, {.writable = directories, .ports = {{peer_port, peer_port}}}, scratch()));
  auto process = TRY(start_script(*builder, "run", directories, log_file, sandbox));
  return StartedChaincode{std::move(directory), std::move(sandbox), std::move(process)};
}

}  // namespace hanse::fabric
