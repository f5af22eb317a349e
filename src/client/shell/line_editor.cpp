// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/shell/line_editor.hpp"

#include <fmt/ranges.h>
#include <histedit.h>

#include <algorithm>
#include <cerrno>
#include <clocale>
#include <filesystem>

#include "base/check.hpp"
#include "base/lower_case.hpp"
#include "os/shared_library.hpp"

namespace hanse::shell {
namespace {

constexpr int kHistorySize = 1000;

struct Libedit : SharedLibrary {
  explicit Libedit(const char* name) : SharedLibrary(name, "libedit2", "libedit") {}
  SHARED_FUNCTION(el_init);
  SHARED_FUNCTION(el_end);
  SHARED_FUNCTION(el_get);
  SHARED_FUNCTION(el_set);
  SHARED_FUNCTION(el_wset);
  SHARED_FUNCTION(el_gets);
  SHARED_FUNCTION(el_line);
  SHARED_FUNCTION(el_insertstr);
  SHARED_FUNCTION(history_init);
  SHARED_FUNCTION(history_end);
  SHARED_FUNCTION(history);
  decltype(::_el_fn_complete)* complete_file = find<decltype(::_el_fn_complete)>("_el_fn_complete");
};

// Debian gives the library another soname than its authors and RHEL do.
const Libedit& libedit() {
  static const Libedit debian("libedit.so.2");
  static const Libedit loaded = debian.status() ? debian : Libedit("libedit.so.0");
  return loaded;
}

}  // namespace

struct LineEditor::Impl {
  static Impl& of(EditLine* editor) {
    void* self = nullptr;
    libedit().el_get(editor, EL_CLIENTDATA, &self);
    return *static_cast<Impl*>(self);
  }
  static char* get_prompt(EditLine* editor) { return of(editor).prompt.data(); }
  static unsigned char complete_word(EditLine* editor, int key);

  const std::string history_file;
  const Completer complete;
  EditLine* const editor = libedit().el_init("hanse", stdin, stdout, stderr);
  History* const history = libedit().history_init();
  HistEvent event{};
  std::string prompt = {};
};

// Inserts what all candidates have in common. If that is nothing, lists them.
unsigned char LineEditor::Impl::complete_word(EditLine* editor, int key) {
  const LineInfo* info = libedit().el_line(editor);
  const std::string line(info->buffer, info->cursor);
  const std::string word = line.substr(line.rfind(' ') + 1);
  std::vector<std::string> candidates = of(editor).complete(line.substr(0, line.size() - word.size()), word);
  std::erase_if(candidates, [&](const std::string& one) { return !one.starts_with(word) || one != printable(one); });
  if (candidates.empty()) return libedit().complete_file(editor, key);
  std::ranges::sort(candidates);
  candidates.erase(std::ranges::unique(candidates).begin(), candidates.end());
  const std::string& first = candidates.front();
  std::string common(first.begin(), std::ranges::mismatch(first, candidates.back()).in1);
  if (candidates.size() == 1) common += ' ';
  if (common.size() > word.size())
    return libedit().el_insertstr(editor, common.c_str() + word.size()) == 0 ? CC_REFRESH : CC_ERROR;
  fmt::print("\n{}\n", fmt::join(candidates, "  "));
  return CC_REDISPLAY;
}

Result<std::unique_ptr<LineEditor>> LineEditor::open(std::string history_file, Completer complete) {
  const Libedit& library = libedit();
  TRY(library.status());
  // In the C locale, libedit would drop every character outside ASCII.
  if (std::setlocale(LC_CTYPE, "C.UTF-8") == nullptr) std::setlocale(LC_CTYPE, "");
  std::error_code ignored;
  std::filesystem::create_directories(std::filesystem::path(history_file).parent_path(), ignored);
  auto impl = std::make_unique<Impl>(std::move(history_file), std::move(complete));
  CHECK(impl->editor != nullptr && impl->history != nullptr);
  library.history(impl->history, &impl->event, H_SETSIZE, kHistorySize);
  library.history(impl->history, &impl->event, H_SETUNIQUE, 1);
  library.history(impl->history, &impl->event, H_LOAD, impl->history_file.c_str());
  library.el_set(impl->editor, EL_CLIENTDATA, static_cast<void*>(impl.get()));
  library.el_set(impl->editor, EL_PROMPT, &Impl::get_prompt);
  library.el_set(impl->editor, EL_EDITOR, "emacs");
  library.el_set(impl->editor, EL_SIGNAL, 1);
  library.el_set(impl->editor, EL_HIST, library.history, impl->history);
  // el_set() would leak copies of both strings.
  library.el_wset(impl->editor, EL_ADDFN, L"complete", L"Complete a word", &Impl::complete_word);
  for (const auto& [key, function] :
       {std::pair("^I", "complete"), {"^R", "em-inc-search-prev"}, {"^W", "ed-delete-prev-word"}})
    library.el_set(impl->editor, EL_BIND, key, function, nullptr);
  return std::unique_ptr<LineEditor>(new LineEditor(std::move(impl)));
}

LineEditor::LineEditor(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

LineEditor::~LineEditor() {
  libedit().el_end(impl_->editor);
  libedit().history_end(impl_->history);
}

std::optional<std::string> LineEditor::read_line(std::string prompt) {
  impl_->prompt = std::move(prompt);
  int count = 0;
  const char* const text = libedit().el_gets(impl_->editor, &count);
  if (text == nullptr) {
    const bool is_interrupted = count < 0 && errno == EINTR;
    std::fputc('\n', stdout);
    return is_interrupted ? std::optional<std::string>("") : std::nullopt;
  }
  std::string line(trimmed(text));
  // Such a line may contain a confidential amount. Matching a prefix also covers most misspellings of the command.
  const bool is_confidential = in_lower_case(line).contains("confid");
  if (!line.empty() && *text != ' ' && !is_confidential) {
    libedit().history(impl_->history, &impl_->event, H_ENTER, line.c_str());
    libedit().history(impl_->history, &impl_->event, H_SAVE, impl_->history_file.c_str());  // It sets mode 0600.
  }
  return line;
}

}  // namespace hanse::shell
