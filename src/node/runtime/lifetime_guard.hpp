// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Guards an object that begins later than those who use it and ends before them: the gateway, for the hosts. While the
// guard is closed, use() does nothing; close() waits for the calls under way, so that the object can go. Any thread.
#pragma once

#include <mutex>
#include <shared_mutex>

namespace hanse::node {

template <class Object>
class LifetimeGuard {
 public:
  void open(Object& object) {
    const std::unique_lock lock(mutex_);
    object_ = &object;
  }
  void close() {  // not from within use()
    const std::unique_lock lock(mutex_);
    object_ = nullptr;
  }

  // Calls use(object), which must not block; false: the guard is closed.
  template <class Use>
  bool use(Use&& use) {
    const std::shared_lock lock(mutex_);
    if (object_) use(*object_);
    return object_ != nullptr;
  }

 private:
  std::shared_mutex mutex_;
  Object* object_ = nullptr;
};

}  // namespace hanse::node
