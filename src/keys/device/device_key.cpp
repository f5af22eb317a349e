// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/device/device_key.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <condition_variable>
#include <deque>
#include <future>
#include <list>
#include <mutex>

#include "crypto/p256.hpp"
#include "keys/device/sdf_device.hpp"

namespace hanse {
namespace {

using Clock = std::chrono::steady_clock;
using Lock = std::unique_lock<std::mutex>;
using std::chrono::milliseconds;

constexpr milliseconds kWatchdogInterval{100}, kProbeWhenSuspect{2'000}, kProbeInOutage{500};
constexpr std::size_t kStuckMax = 32;  // Extra threads to replace stuck ones; with back-off they last 18 hours.

// When any key of this process last failed. A vendor's library is initialised again only once all keys have closed
// their dead sessions, so keys that are seldom probed must notice the failures of others.
std::atomic<Clock::time_point> last_failure_at{Clock::time_point()};

// No message of the ledger has this hash.
Hash probe_digest() { return sha256(as_bytes("hanse asks whether the device still signs")); }

Result<Bytes> checked_signature(const DeviceReference& key, const Hash& digest, const FixedBytes<64>& given) {
  if (!key.is_p256) return wire_signature(key.suite, key.public_key, digest, given);
  const p256::Signature signature{key.public_key, digest, given};
  if (p256::verify_each({&signature, 1}).front()) return to_bytes(BytesView(given));
  return fail(Code::bad_signature, "the device's key does not match the certificate, or the device is faulty");
}

// Callbacks that are collected under the lock and run without it.
class Completions {
 public:
  void add(DeviceKey::Done& done, Result<Bytes> result) {
    if (done) all_.emplace_back(std::exchange(done, nullptr), std::move(result));
  }
  void run(Lock& lock) {
    if (all_.empty()) return;
    lock.unlock();
    for (auto& [done, result] : all_) done(std::move(result));
    all_.clear();
    lock.lock();
  }

 private:
  std::vector<std::pair<DeviceKey::Done, Result<Bytes>>> all_;
};

}  // namespace

struct DeviceKey::Impl : std::enable_shared_from_this<Impl> {
  struct Request {
    Hash digest;
    DeviceKey::Done done;  // empty: a probe
    Clock::time_point deadline;
  };

  struct Worker {
    std::thread thread;
    std::optional<Clock::time_point> deadline;  // Set during a call into the vendor's library.
    DeviceKey::Done done;                       // of that call
    bool is_stuck = false;                      // that deadline has passed
    bool has_ended = false;
  };

  Impl(DeviceReference given, std::optional<Error> refused)
      : reference(std::move(given)), refusal(std::move(refused)), status{refusal} {}

  // Without the lock.
  Result<Bytes> sign_with(SigningSession& session, const Hash& digest) const;
  void work(Worker& self);
  void run_watchdog();

  // With the lock held.
  void start();
  void enqueue(Request request, Urgency urgency);
  void serve(Worker& self, SigningSession& session, Lock& lock);
  void supervise(Completions& completions);
  void begin_outage(const Error& error, Completions& completions);
  Error with_key_name(const Error& error) const;
  std::size_t waiting() const { return queues[0].size() + queues[1].size(); }
  std::size_t count(bool (*which)(const Worker&)) const { return std::ranges::count_if(workers, which); }
  std::size_t stuck() const {
    return count([](const Worker& one) { return one.is_stuck; });
  }
  std::size_t usable() const {
    return count([](const Worker& one) { return !one.is_stuck && !one.has_ended; });
  }
  std::size_t idle() const {
    return count([](const Worker& one) { return !one.deadline && !one.has_ended; });
  }

  const DeviceReference reference;
  const std::optional<Error> refusal;
  mutable std::mutex mutex;
  std::condition_variable has_work, changed;
  std::array<std::deque<Request>, 2> queues;  // by urgency
  std::list<Worker> workers;
  std::thread watchdog;
  Status status;
  std::uint64_t generation = 0;  // Older sessions are closed, so that the library can be reinitialised.
  Clock::time_point probe_at, outage_at, signed_at;
  bool is_stopping = false;
  std::map<std::thread::id, Error> untaken_failures;
};

Result<Bytes> DeviceKey::Impl::sign_with(SigningSession& session, const Hash& digest) const {
  if (refusal) return std::unexpected(*refusal);
  if (!session) {
    session = TRY(reference.suite == Suite::sm ? sdf_signing_session(reference.uri, reference.public_key)
                                               : pkcs11_signing_session(reference.uri));
  }
  const auto given = session(digest);
  auto signature = given ? checked_signature(reference, digest, *given) : pass(given);
  if (!signature) session = nullptr;
  return signature;
}

Error DeviceKey::Impl::with_key_name(const Error& error) const {
  const std::string uri = reference.uri_text();
  return error.with_text(fmt::format("cannot sign with key {}: {}", uri.substr(0, uri.find('?')), error.text));
}

void DeviceKey::Impl::start() {
  if (!watchdog.joinable()) watchdog = start_device_thread([self = shared_from_this()] { self->run_watchdog(); });
}

void DeviceKey::Impl::enqueue(Request request, Urgency urgency) {
  queues[static_cast<std::size_t>(urgency)].push_back(std::move(request));
  const std::size_t sessions = reference.uri.sessions;
  if (waiting() > idle() && usable() < sessions && usable() + stuck() < sessions + kStuckMax) {
    Worker& worker = workers.emplace_back();
    worker.thread = start_device_thread([self = shared_from_this(), &worker] { self->work(worker); });
  }
  has_work.notify_one();
}

void DeviceKey::Impl::begin_outage(const Error& error, Completions& completions) {
  status.trouble = error;
  outage_at = Clock::now();
  for (auto& queue : queues)
    for (Request& request : std::exchange(queue, {})) completions.add(request.done, std::unexpected(error));
  const std::size_t replaced = stuck() - std::min(stuck(), reference.uri.sessions);
  probe_at = Clock::now() + kProbeInOutage * (1 << (replaced / 2));
}

void DeviceKey::Impl::work(Worker& self) {
  SigningSession session;
  std::uint64_t opened_in = 0;
  Lock lock(mutex);
  for (;;) {
    const auto ends = [&] { return is_stopping || usable() > reference.uri.sessions; };
    const auto is_outdated = [&] { return session && opened_in != generation; };
    has_work.wait(lock, [&] { return ends() || is_outdated() || waiting() > 0; });
    if (session && (ends() || is_outdated())) {
      self.deadline = Clock::now() + reference.uri.timeout;
      lock.unlock();
      session = nullptr;
      lock.lock();
      self.deadline.reset();
      self.is_stuck = false;
    } else if (ends()) {
      break;
    } else {
      opened_in = generation;
      serve(self, session, lock);
    }
  }
  self.has_ended = true;
  has_work.notify_one();  // it may have been woken for a request
  changed.notify_all();
}

void DeviceKey::Impl::serve(Worker& self, SigningSession& session, Lock& lock) {
  auto& queue = queues[queues[0].empty() ? 1 : 0];
  const Hash digest = queue.front().digest;
  const Clock::time_point began = Clock::now();
  self.done = std::move(queue.front().done);
  self.deadline = began + reference.uri.timeout;
  queue.pop_front();
  lock.unlock();
  const bool was_open = static_cast<bool>(session);
  Result<Bytes> result = sign_with(session, digest);
  const bool tries_again = !result && was_open;  // A device restart invalidates open sessions.
  if (tries_again) result = sign_with(session, digest);
  lock.lock();
  self.deadline.reset();
  // The caller has timed out. A probe will check whether the device is back.
  if (std::exchange(self.is_stuck, false)) {
    probe_at = std::min(probe_at, Clock::now());
    return;
  }
  Completions completions;
  status.failures += (tries_again ? 1 : 0) + (result ? 0 : 1);
  if (result) {
    ++status.signatures;
    status.busy_us += std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - began).count();
    if (began > outage_at) {
      status.trouble.reset();
      signed_at = Clock::now();
      probe_at = signed_at + reference.uri.probe_interval;
    }
  } else {
    last_failure_at = Clock::now();
    if (stuck() > 0)
      result.error().text +=
          ". A call is stuck in the vendor's library: if `hanse key check` succeeds, restart this process";
    result = std::unexpected(with_key_name(result.error()));
    begin_outage(result.error(), completions);
    ++generation;
    has_work.notify_all();
  }
  completions.add(self.done, std::move(result));
  completions.run(lock);
}

void DeviceKey::Impl::supervise(Completions& completions) {
  const Clock::time_point now = Clock::now();
  const auto timeout_ms = reference.uri.timeout.count();
  for (Worker& worker : workers) {
    if (worker.is_stuck || !worker.deadline || now < *worker.deadline) continue;
    const Error error =
        with_key_name({Code::timeout, fmt::format("the device did not respond within {} ms", timeout_ms)});
    worker.is_stuck = true;
    ++status.failures;
    completions.add(worker.done, std::unexpected(error));
    begin_outage(error, completions);
  }
  for (auto& queue : queues)
    for (; !queue.empty() && queue.front().deadline <= now; queue.pop_front(), ++status.failures)
      completions.add(
          queue.front().done,
          std::unexpected(with_key_name(
              {Code::rate_limited, fmt::format("no device session became available within {} ms", timeout_ms)})));
  for (Worker& worker : workers)
    if (worker.has_ended) worker.thread.join();
  workers.remove_if([](const Worker& worker) { return worker.has_ended; });
  if (!status.trouble && last_failure_at.load() > signed_at)
    probe_at = std::min(probe_at, signed_at + kProbeWhenSuspect);
  if (now >= probe_at && waiting() == 0 && idle() == usable())
    enqueue({probe_digest(), nullptr, now + reference.uri.timeout}, Urgency::later);
}

void DeviceKey::Impl::run_watchdog() {
  for (Lock lock(mutex); !is_stopping; changed.wait_for(lock, kWatchdogInterval, [this] { return is_stopping; })) {
    Completions completions;
    supervise(completions);
    completions.run(lock);
  }
}

DeviceKey::DeviceKey(DeviceReference reference, std::optional<Error> refusal)
    : impl_(std::make_shared<Impl>(std::move(reference), std::move(refusal))) {}

DeviceKey::~DeviceKey() {
  Impl& impl = *impl_;
  const auto join_or_detach = [](std::thread& thread, bool ends) {
    if (!thread.joinable()) return;
    if (ends && thread.get_id() != std::this_thread::get_id()) thread.join();
    else thread.detach();
  };
  Lock lock(impl.mutex);
  impl.is_stopping = true;
  Completions completions;
  const Error error = impl.with_key_name({Code::unreachable, "the key is being closed"});
  impl.begin_outage(error, completions);
  for (Impl::Worker& worker : impl.workers) completions.add(worker.done, std::unexpected(error));
  impl.has_work.notify_all();
  impl.changed.notify_all();
  completions.run(lock);
  impl.changed.wait_for(lock, impl.reference.uri.timeout, [&] { return impl.usable() == 0; });
  for (Impl::Worker& worker : impl.workers) join_or_detach(worker.thread, worker.has_ended);
  lock.unlock();
  join_or_detach(impl.watchdog, true);
}

const DeviceReference& DeviceKey::reference() const { return impl_->reference; }

DeviceKey::Status DeviceKey::status() const {
  const std::lock_guard lock(impl_->mutex);
  return impl_->status;
}

void DeviceKey::watch() {
  const std::lock_guard lock(impl_->mutex);
  impl_->start();
}

void DeviceKey::request(const Hash& digest, Urgency urgency, Done done) {
  Lock lock(impl_->mutex);
  impl_->start();
  std::optional<Error> error = impl_->status.trouble;
  if (!error && impl_->queues[static_cast<std::size_t>(urgency)].size() >= kWaitingMax)
    error = impl_->with_key_name(
        {Code::rate_limited, fmt::format("the device's queue is full ({} signing requests)", kWaitingMax)});
  if (!error) return impl_->enqueue({digest, std::move(done), Clock::now() + impl_->reference.uri.timeout}, urgency);
  lock.unlock();
  done(std::unexpected(std::move(*error)));
}

Result<Bytes> DeviceKey::sign(const Hash& digest) {
  std::promise<Result<Bytes>> promise;
  auto answer = promise.get_future();
  request(digest, Urgency::first,
          [promise = std::move(promise)](Result<Bytes> result) mutable { promise.set_value(std::move(result)); });
  return answer.get();
}

Result<void> DeviceKey::probe() {
  const auto signature = sign(probe_digest());
  return signature ? Result<void>() : pass(signature);
}

Bytes DeviceKey::sign_or_zeros(const Hash& digest) {
  auto signature = sign(digest);
  if (signature) return std::move(*signature);
  const std::lock_guard lock(impl_->mutex);
  impl_->untaken_failures[std::this_thread::get_id()] = std::move(signature.error());
  return Bytes(impl_->reference.suite == Suite::sm ? 128 : 65);
}

std::optional<Error> DeviceKey::take_failure() {
  const std::lock_guard lock(impl_->mutex);
  auto found = impl_->untaken_failures.extract(std::this_thread::get_id());
  return found ? std::optional(std::move(found.mapped())) : std::nullopt;
}

KeyPair key_in_device(DeviceReference reference, std::optional<Error> refusal) {
  KeyPair key{reference.suite, {}, reference.public_key};
  key.device = std::make_shared<DeviceKey>(std::move(reference), std::move(refusal));
  key.sign_in_device = [](DeviceKey& device, const Hash& digest) { return device.sign_or_zeros(digest); };
  return key;
}

Result<PublicKey> ask_public_key(const DeviceReference& reference) {
  return reference.suite == Suite::sm ? sdf_public_key(reference.uri) : pkcs11_public_key(reference.uri);
}

}  // namespace hanse
