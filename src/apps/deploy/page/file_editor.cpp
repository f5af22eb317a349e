// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/file_editor.hpp"

#include <algorithm>
#include <filesystem>

#include "apps/deploy/run/organisation_directory.hpp"
#include "base/config_file.hpp"
#include "codec/json_writer.hpp"
#include "node/config/key_traits.hpp"
#include "os/files.hpp"

namespace hanse::deploy::page {
namespace {

namespace fs = std::filesystem;

// Splits the location off an error. Like a compiler, the parser writes "FILE:LINE: [SECTION] KEY ...", and omits the
// parts that it does not know.
FileProblem locate_problem(const Error& error, const std::string& file) {
  FileProblem problem{.text = error.text};
  std::string_view rest = error.text;
  const std::size_t end = rest.find(": ", file.size());
  if (!rest.starts_with(file + ":") || end == rest.npos) return problem;
  if (end > file.size())
    problem.line = number_in(rest.substr(file.size() + 1, end - file.size() - 1), 1, UINT32_MAX).value_or(0);
  rest.remove_prefix(end + 2);
  problem.text = rest;
  const std::size_t bracket = rest.find("] ");
  if (!rest.starts_with('[') || bracket == rest.npos) return problem;
  problem.section = rest.substr(1, bracket - 1);
  rest.remove_prefix(bracket + 2);
  problem.key = rest.substr(0, rest.find(' '));
  return problem;
}

std::optional<FileProblem> find_missing_release(const Deployment& deployment, const IniDocument& document) {
  std::string section;
  std::size_t number = 0;
  for (const IniLine& line : document.lines()) {
    ++number;
    if (line.type == IniLine::Type::header) section = line.name;
    if (line.type != IniLine::Type::entry || line.value.empty() || (line.name != "release" && line.name != "agent"))
      continue;
    std::error_code ignored;
    if (const fs::path path = fs::path(deployment.directory) / line.value; !fs::is_regular_file(path, ignored))
      return FileProblem{path.string() + " is not a file on this machine", number, section, line.name, false};
  }
  return std::nullopt;
}

// Fails for an edit that cannot be written at all, which is worse than one that makes the file invalid.
Result<void> apply_edits(IniDocument& document, const std::vector<IniEdit>& edits) {
  for (const IniEdit& edit : edits) TRY(document.apply(edit));
  return {};
}

Result<FileView> read_with_text(const std::string& file, const Draft& draft) {
  const auto saved = TRY(read_small_file(file));
  FileView view{.revision = content_digest(saved), .saved = TRY(IniDocument::parse(saved, file))};
  view.base = view.saved;
  if (draft.text) TRY(view.base.replace_text(*draft.text));
  view.result = view.base;
  return view;
}

void write_outline(JsonWriter& json, const IniDocument& document) {
  json.begin_array();
  for (const IniLine& line : document.lines())
    if (line.type == IniLine::Type::header) json.begin_object().key("header").text(line.name).end_object();
    else if (line.type == IniLine::Type::entry)
      json.begin_object().key("key").text(line.name).key("value").text(line.value).end_object();
  json.end_array();
}

}  // namespace

Result<FileView> preview_draft(const std::string& file, const Draft& draft) {
  auto view = TRY(read_with_text(file, draft));
  const auto edited = apply_edits(view.result, draft.edits);
  const Result<Deployment> deployment = edited ? load_deployment_text(view.result.bytes(), file) : pass(edited);
  if (deployment) view.problem = find_missing_release(*deployment, view.result);
  else view.problem = locate_problem(deployment.error(), file);
  return view;
}

Result<void> save_draft(const std::string& file, const std::string& revision, const Draft& draft) {
  auto view = TRY(read_with_text(file, draft));
  if (view.revision != revision) return fail(Code::in_use, "{} has changed on disk; review it and save again", file);
  TRY(apply_edits(view.result, draft.edits));
  const std::string bytes = view.result.bytes();
  if (bytes.size() > kSmallFileSizeMax || view.result.lines().size() > IniDocument::kLineCountMax)
    return fail(Code::too_large, "{} would be too large to read", file);
  if (const auto valid = load_deployment_text(bytes, file); !valid && load_deployment_text(view.saved.bytes(), file))
    return pass(valid);
  std::error_code failed;
  const fs::path target = fs::canonical(file, failed);
  const fs::perms mode = failed ? fs::perms::none : fs::status(target, failed).permissions();
  if (failed) return fail(Code::io, "cannot inspect {}: {}", file, failed.message());
  TRY(write_small_file(target, bytes, static_cast<unsigned>(mode & fs::perms::all)));
  fs::permissions(target, mode, failed);  // The umask may have cleared some bits.
  return {};
}

Result<LoadedFile> load_with_revision(const std::string& file) {
  const auto saved = TRY(read_small_file(file));
  return LoadedFile{TRY(load_deployment_text(saved, file)), content_digest(saved)};
}

std::string json_of(const FileView& view) {
  JsonWriter json;
  json.begin_object().key("revision").text(view.revision).key("saved_text").text(view.saved.text());
  json.key("text").text(view.result.text());
  json.key("settings").begin_array();
  for (const node::ConfigKey& one : node::config_keys()) json.text(one.section + '.' + one.key);
  json.end_array();
  write_outline(json.key("lines"), view.base);
  if (view.problem) {
    const FileProblem& problem = *view.problem;
    json.key("problem").begin_object().key("text").text(problem.text).key("line").number(std::uint64_t{problem.line});
    json.key("section").text(problem.section).key("key").text(problem.key).key("is_error").boolean(problem.is_error);
    json.end_object();
  }
  return json.end_object().take();
}

}  // namespace hanse::deploy::page
