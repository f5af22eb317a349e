// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Guards an object that has a shorter lifetime than its users, such as the gateway (used by hosts) or a host (used by
// the access layer). While the guard is closed, use() does nothing. close() waits for calls in progress, after which
// the object can be destroyed. Calls may nest, and new calls cannot starve close(). Thread-safe.
#pragma once

#include <atomic>

namespace hanse::node {

template <class Object>
class LifetimeGuard {
 public:
  void open(Object& object) { object_ = &object; }
  void close() {  // Must not be called from within use().
    object_ = nullptr;
    for (int users = users_; users != 0; users = users_) users_.wait(users);
  }
  bool is_open() const { return object_ != nullptr; }

  // Calls use(object), which must not block. Returns false without calling it if the guard is closed.
  template <class Use>
  bool use(Use&& use) {
    if (!is_open()) return false;
    ++users_;
    Object* const object = object_;
    if (object) use(*object);
    if (--users_ == 0 && !is_open()) users_.notify_all();
    return object != nullptr;
  }

 private:
  std::atomic<Object*> object_ = nullptr;
  std::atomic<int> users_ = 0;
};

}  // namespace hanse::node
