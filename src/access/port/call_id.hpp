// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The id by which a client's request is followed through the logs of a site's processes. It is the context of the
// thread that works on the request, as in tracing libraries, so that no handler has to pass it on.
#pragma once

#include <algorithm>
#include <cctype>
#include <string>
#include <utility>

namespace hanse::port {

struct CallId {
  std::string text;
  bool is_logged = false;  // The client requested logging even on success.
  static void fields(auto& self, auto&& field) { field(1, self.text), field(2, self.is_logged); }
};

// 1 to 40 letters, digits and dashes, which is enough for a UUID.
inline bool is_call_id(std::string_view text) {
  constexpr std::size_t kBytesMax = 40;
  return !text.empty() && text.size() <= kBytesMax &&
         std::ranges::all_of(text, [](unsigned char one) { return std::isalnum(one) != 0 || one == '-'; });
}

class CallScope {
 public:
  explicit CallScope(const CallId* id) : outer_(std::exchange(current_, id)) {}  // `id` outlives the scope
  ~CallScope() { current_ = outer_; }
  CallScope(const CallScope&) = delete;

  static const CallId* current() { return current_; }  // null: the request has none yet

 private:
  static inline thread_local const CallId* current_ = nullptr;
  const CallId* const outer_;
};

}  // namespace hanse::port
