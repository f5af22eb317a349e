// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/sending.hpp"

#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <locale>
#include <thread>

#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "client/requests/account_store.hpp"
#include "client/requests/unseen_payment.hpp"
#include "os/poll_until.hpp"

namespace hanse::client {
namespace {

using Clock = std::chrono::steady_clock;
using outbox::Outbox;
using outbox::Payment;
using outbox::State;

constexpr std::chrono::seconds kFailingMax{5};

// Prints a message if SIGINT or SIGTERM ends the process during the object's lifetime. There can be only one at a time.
class InterruptNotice {
 public:
  explicit InterruptNotice(std::string text) {
    message() = std::move(text);
    for (const int signal : {SIGINT, SIGTERM}) replace_handler(signal, SIG_DFL, print_and_end);
  }
  ~InterruptNotice() {
    for (const int signal : {SIGINT, SIGTERM}) replace_handler(signal, print_and_end, SIG_DFL);
  }
  InterruptNotice(const InterruptNotice&) = delete;
  InterruptNotice& operator=(const InterruptNotice&) = delete;

 private:
  using Handler = void (*)(int);

  static std::string& message() {
    static std::string text;
    return text;
  }
  static void replace_handler(int signal, Handler expected, Handler handler) {
    struct sigaction action{};
    if (::sigaction(signal, nullptr, &action) != 0 || action.sa_handler != expected) return;
    action.sa_handler = handler;
    ::sigaction(signal, &action, nullptr);
  }
  static void print_and_end(int signal) {
    std::ignore = ::write(STDERR_FILENO, message().data(), message().size());
    replace_handler(signal, print_and_end, SIG_DFL);
    std::ignore = ::raise(signal);
  }
};

std::string shell_word(const std::string& id) {
  const auto is_plain = [](char c) {
    return std::isalnum(c, std::locale::classic()) || std::string_view("-_.:/").contains(c);
  };
  if (std::ranges::all_of(id, is_plain)) return id;
  std::string word = "'";
  for (const char c : id) word += c == '\'' ? std::string(R"('\'')") : std::string(1, c);
  return word + "'";
}

std::string how_to_finish(const std::string& id) {
  return fmt::format("Run `hanse outbox finish {0}` or `hanse outbox cancel {0}`, with the same --from and --rpc",
                     shell_word(id));
}

std::unexpected<Error> unknown_outcome(const Payment& payment, const std::string& cause, bool is_durable) {
  const std::string what = payment.transaction ? "Transaction " + to_hex0x(*payment.transaction) : "The payment";
  return fail(Code::timeout, "the outcome is unknown: {}. {} may still be executed. {}", cause, what,
              is_durable ? how_to_finish(payment.id) : "Run `hanse chain status DIR` to find the cause");
}

// With `gives_up_early`, a failure withdraws a payment that was never signed. A node that has just started needs a
// moment to become current.
Result<Payment> drive(Outbox& outbox, const std::string& id, bool gives_up_early) {
  const bool is_durable = outbox.store().is_durable();
  std::optional<InterruptNotice> notice;
  if (is_durable)
    notice.emplace(fmt::format("\ninterrupted: the payment may still be executed. {}.\n", how_to_finish(id)));
  const auto deadline = Clock::now() + std::chrono::milliseconds(kDecidedWithinMs);
  auto failing_since = Clock::time_point::max();
  Payment payment{.id = id};
  while (true) {
    const auto advanced = outbox.advance(id);
    const std::optional<Error> failure = advanced ? outbox.problem() : advanced.error();
    failing_since = failure ? std::min(failing_since, Clock::now()) : Clock::time_point::max();
    const bool is_late = Clock::now() >= deadline || Clock::now() - kFailingMax >= failing_since;
    if (failure && gives_up_early && (is_late || failure->code != Code::not_current))
      std::ignore = outbox.withdraw(id, *failure);
    const auto found = outbox.find(id);
    if (found) payment = found->value_or(payment);
    if (payment.state != State::pending) return payment;
    if (!advanced) return unknown_outcome(payment, advanced.error().text, is_durable);
    if (is_late) return unknown_outcome(payment, found ? outbox.explain_wait(payment) : found.error().text, is_durable);
    if (!*advanced) std::this_thread::sleep_for(kDefaultPollInterval * (failure ? 10 : 1));
  }
}

struct Queued {
  Outbox outbox;
  outbox::Added added;
  std::optional<UnseenPayment> unseen;
};

// A command without an ID or a note also works where its outbox cannot be stored, for example on a full disk,
// unless it may repeat an interrupted one.
Result<Queued> queue_payment(outbox::Options options, const Tracking& tracking, Payment payment) {
  const bool is_tracked = !tracking.id.empty() || !tracking.note.empty();
  std::optional<UnseenPayment> unseen;
  const auto queue = [&]() -> Result<Queued> {
    Outbox outbox = TRY(Outbox::open(options));
    if (!tracking.id.empty()) TRY(outbox.check_can_keep_ids());
    if (!is_tracked && outbox.store().is_durable())
      payment.id = unseen.emplace(TRY(UnseenPayment::claim(outbox.store().path() + ".unseen", payment.digest))).id();
    auto added = TRY(outbox.add({payment}));
    TRY(added.front());
    return Queued{std::move(outbox), std::move(*added.front()), std::move(unseen)};
  };
  auto queued = queue();
  const bool is_disk_error = !queued && (queued.error().code == Code::io || queued.error().code == Code::corrupt ||
                                         queued.error().code == Code::newer_data);
  if (!is_disk_error || is_tracked || options.directory.empty()) return queued;
  if ((unseen && unseen->is_taken_over()) || UnseenPayment::is_kept(options.directory, payment.digest, payment.id))
    return queued;
  options.directory.clear();
  return queue();
}

Error error_of(const Payment& payment, bool names_id) {
  const outbox::Failure failure = payment.failure.value_or(outbox::Failure{
      Code::refused, payment.state == State::expired ? "the payment expired" : "the payment was cancelled"});
  if (!names_id) return {failure.code, failure.text};
  if (payment.state == State::not_sent && payment.transaction)
    return {failure.code, fmt::format("{}; a copy of this payment may still be executed, so repeat the command or run "
                                      "`hanse outbox cancel {}`",
                                      failure.text, shell_word(payment.id))};
  if (payment.state == State::not_sent)
    return {failure.code, fmt::format("{}; payment {} was not sent, and can be repeated", failure.text, payment.id)};
  return {failure.code, fmt::format("{}; the ID {} will never be executed", failure.text, payment.id)};
}

}  // namespace

std::string default_outbox_directory() {
  return std::filesystem::path(default_account_folder()).replace_filename("outbox");
}

outbox::Connect connector_of(const Endpoint& endpoint) {
  return outbox::connector(server_of(endpoint), endpoint.group, sdk::JsonRpcClient::kAnswerWithinMs);
}

// After a failure it signs nothing more, so that a wrong PIN is tried only once.
outbox::Sign signer_of(const KeyPair& key) {
  return [key](std::span<const outbox::Draft> drafts) {
    std::vector<Result<Bytes>> results;
    for (const outbox::Draft& draft : drafts)
      results.push_back(results.empty() || results.back() ? outbox::sign_draft(key, draft) : results.back());
    return results;
  };
}

Result<Outbox> open_outbox(const Endpoint& endpoint, const Address& account, const KeyPair* key) {
  outbox::Options options{default_outbox_directory(), account, {connector_of(endpoint)}};
  options.creates_file = key != nullptr;
  if (key != nullptr) options.sign = signer_of(*key);
  return Outbox::open(std::move(options));
}

Result<Payment> finish_payment(Outbox& outbox, const std::string& id) {
  const std::optional<Payment> payment = TRY(outbox.find(id));
  if (!payment) return fail(Code::not_found, "neither the ledger nor this account's outbox has payment {}", id);
  if (payment->state != State::pending) return *payment;
  const auto pending = TRY(outbox.pending());
  if (std::ranges::count(pending, id, &Payment::id) == 0 &&
      TRY(outbox.find(id)).value_or(*payment).state == State::pending)
    return fail(Code::not_found,
                "payment {} was sent through the other API, or before the chain ID changed. Add or remove --group, "
                "or look its transaction up with `hanse tx show`",
                id);
  return drive(outbox, id, false);
}

Result<Outcome> send_through_outbox(const outbox::Connect& connect, const KeyPair& key, const Order& order) {
  const Tracking& tracking = order.tracking;
  const bool has_id = !tracking.id.empty();
  Payment request{.id = has_id ? TRY(parse_payment_id(tracking.id)) : outbox::random_id(), .note = tracking.note};
  request.call = {order.to, order.value, order.input, order.abi, order.path};
  if (order.gas_limit_max != UINT64_MAX) request.call.gas_limit = order.gas_limit_max;
  request.has_own_digest = has_id && tracking.digest;
  request.digest = has_id && tracking.digest ? *tracking.digest : outbox::digest_of(request.call);
  outbox::Options options{tracking.directory, address_of(key.suite, key.public_key), {connect}};
  bool has_signed = false;
  options.sign = [&has_signed, sign = signer_of(key)](std::span<const outbox::Draft> drafts) {
    has_signed = true;
    return sign(drafts);
  };
  Queued queued = TRY(queue_payment(std::move(options), tracking, std::move(request)));
  Outbox& outbox = queued.outbox;
  const outbox::Added& added = queued.added;
  const bool is_first = !has_id && !(queued.unseen && queued.unseen->is_taken_over());
  const Payment payment =
      is_final(added.payment.state) ? added.payment : TRY(drive(outbox, added.payment.id, is_first));
  if (queued.unseen && (is_final(payment.state) || (is_first && !payment.transaction)))
    std::move(*queued.unseen).settle();
  TRY(outbox::check_content(payment, added.content));
  if (payment.state > State::reverted || !payment.transaction) return std::unexpected(error_of(payment, !is_first));
  return Outcome{.transaction_hash = to_hex0x(*payment.transaction),
                 .succeeded = payment.state == State::succeeded,
                 .message = payment.failure.value_or(outbox::Failure()).text,
                 .block_number = payment.block_number,
                 .contract_address = payment.contract ? to_hex0x(*payment.contract) : "",
                 .receipt = outbox.receipt(*payment.transaction).value_or("null"),
                 .is_repeat = !has_signed};
}

}  // namespace hanse::client
