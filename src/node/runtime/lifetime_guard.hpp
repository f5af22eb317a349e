// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Guards an object that begins later than those who use it and ends before them: the gateway for the hosts, and a host
// for the access layer. While the guard is closed, use() does nothing; close() waits for the calls under way, so that
// the object can go. Uses may nest, and no stream of them holds close() up. Any thread.
#pragma once

#include <atomic>

namespace hanse::node {

template <class Object>
class LifetimeGuard {
 public:
  void open(Object& object) { object_ = &object; }
  void close() {  // not from within use()
    object_ = nullptr;
    for (int users = users_; users != 0; users = users_) users_.wait(users);
  }
  bool is_open() const { return object_ != nullptr; }

  // Calls use(object), which must not block; false: the guard is closed.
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
