// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/development/development.hpp"

#include <future>
#include <limits>

namespace hanse::node {
namespace {

// Where there is nothing to tell but that it is done.
Result<bool> done(const Result<void>& outcome) { return outcome ? Result<bool>(true) : pass(outcome); }

}  // namespace

Development::Development(std::unique_ptr<DevelopmentChain> chain, Runtime& runtime, Log log, TimeMs interval_ms)
    : chain_(std::move(chain)),
      runtime_(runtime),
      log_(std::move(log)),
      interval_ms_(interval_ms),
      next_block_at_ms_(runtime.steady_ms() + interval_ms),
      jobs_(std::numeric_limits<std::size_t>::max()) {
  jobs_.start(runtime, StrandKind::group, [this] { return turn(); });
}

Development::~Development() {
  is_ending_ = true;
  jobs_.stop();
}

std::chrono::milliseconds Development::turn() {
  std::vector<Job> jobs;
  jobs_.take_all(jobs);
  for (Job& job : jobs) job();
  const TimeMs now = runtime_.steady_ms();
  TimeMs next = chain_->expire_subscribers();
  if (interval_ms_ > 0 && now >= next_block_at_ms_) {
    next_block_at_ms_ = now + interval_ms_;
    if (const auto made = chain_->mine({}); !made) log_.error("cannot mine a block: {}", made.error().text);
  }
  if (interval_ms_ > 0) next = std::min(next, next_block_at_ms_);
  if (!waiters_.empty()) answer_waiters();
  for (const Waiter& waiter : waiters_) next = std::min(next, waiter.until_ms);
  if (next == std::numeric_limits<TimeMs>::max()) return kUntilWoken;
  return std::chrono::milliseconds(std::max<TimeMs>(next - now, 1));
}

void Development::answer_waiters() {
  const TimeMs now = runtime_.steady_ms();
  std::erase_if(waiters_, [&](Waiter& waiter) {
    std::optional<Result<port::TransactionView>> found;
    chain_->read([&](NodeService& service) {
      service.handle(port::GetTransaction{waiter.request.hash}, [&](auto view) { found = std::move(view); });
    });
    const bool is_open = *found && !(**found).receipt;
    if (is_open && now < waiter.until_ms) return false;
    waiter.reply(is_open ? fail(Code::timeout, "waiting for a block or an earlier nonce") : std::move(*found));
    return true;
  });
}

void Development::handle(port::SubmitTransaction request, port::ReplyTo<port::SubmitTransaction> reply) {
  post([this, request = std::move(request), reply = std::move(reply)]() mutable {
    reply(chain_->submit(std::move(request.transaction)));
  });
}

// Without a clock, what could be in a block was in one before its hash was answered: who asks for more would wait in
// vain.
void Development::handle(port::WaitReceipt request, port::ReplyTo<port::WaitReceipt> reply) {
  if (interval_ms_ > 0)
    return post([this, request, reply = std::move(reply)]() mutable {
      waiters_.push_back({request, runtime_.steady_ms() + request.timeout_ms, std::move(reply)});
    });
  handle(port::GetTransaction{request.hash}, [reply = std::move(reply)](Result<port::TransactionView> view) mutable {
    if (view && !view->receipt) return reply(fail(Code::timeout, "waiting for a block or an earlier nonce"));
    reply(std::move(view));
  });
}

void Development::handle(port::WaitBlocks request, port::ReplyTo<port::WaitBlocks> reply) {
  follow(request, std::move(reply), fail(Code::not_found, "the chain was reverted"));
}

void Development::handle(port::WaitTransactions request, port::ReplyTo<port::WaitTransactions> reply) {
  follow(request, std::move(reply), port::WaitTransactions::Reply());
}

void Development::handle(port::GetAccount request, port::ReplyTo<port::GetAccount> reply) {
  if (request.pending || request.skips_pool) {
    handle<port::GetAccount>(request, std::move(reply));
    return;
  }
  // This thread makes the blocks, so none can come between reading the account and reading the pool.
  request.skips_pool = true;
  post([this, request = std::move(request), reply = std::move(reply)]() mutable {
    Result<port::GetAccount::Reply> account;
    chain_->read([&](NodeService& service) {
      service.handle(request, [&](Result<port::GetAccount::Reply> read) { account = std::move(read); });
    });
    if (account) account->pending_nonce = chain_->pending_nonce(request.address, account->nonce);
    reply(std::move(account));
  });
}

void Development::handle(port::GetStatus request, port::ReplyTo<port::GetStatus> reply) {
  chain_->read([&](NodeService& service) {
    service.handle(request, [this, reply = std::move(reply)](Result<port::GetStatus::Reply> status) mutable {
      if (!status) return reply(std::move(status));
      post([this, status = std::move(*status), reply = std::move(reply)]() mutable {
        status.pending = chain_->pending_count();
        reply(std::move(status));
      });
    });
  });
}

void Development::handle(port::GetPool request, port::ReplyTo<port::GetPool> reply) {
  post([this, request, reply = std::move(reply)]() mutable { reply(chain_->pool(request)); });
}

void Development::handle(port::GetPendingBlock, port::ReplyTo<port::GetPendingBlock> reply) {
  post([this, reply = std::move(reply)]() mutable { reply(chain_->pending_block()); });
}

void Development::handle(port::ListAccounts, port::ReplyTo<port::ListAccounts> reply) { reply(chain_->accounts()); }

void Development::handle(port::SignDigest request, port::ReplyTo<port::SignDigest> reply) {
  reply(chain_->sign(request.signer, request.digest));
}

void Development::handle(port::SignTransaction request, port::ReplyTo<port::SignTransaction> reply) {
  post([this, request = std::move(request), reply = std::move(reply)]() mutable {
    reply(chain_->sign(request.transaction));
  });
}

void Development::handle(port::SubmitUnsigned request, port::ReplyTo<port::SubmitUnsigned> reply) {
  post([this, request = std::move(request), reply = std::move(reply)]() mutable {
    reply(chain_->submit(request.transaction));
  });
}

void Development::handle(port::Impersonate request, port::ReplyTo<port::Impersonate> reply) {
  post([this, request, reply = std::move(reply)]() mutable {
    chain_->impersonate(request.address, request.on);
    reply(true);
  });
}

void Development::handle(port::ChangeAccount request, port::ReplyTo<port::ChangeAccount> reply) {
  post([this, request = std::move(request), reply = std::move(reply)]() mutable {
    reply(done(chain_->change(request.change)));
  });
}

void Development::handle(port::MineBlocks request, port::ReplyTo<port::MineBlocks> reply) {
  post([this, request, reply = std::move(reply)]() mutable { reply(chain_->mine(request)); });
}

void Development::handle(port::SetMining request, port::ReplyTo<port::SetMining> reply) {
  post([this, request, reply = std::move(reply)]() mutable {
    if (request.interval_ms) {
      interval_ms_ = static_cast<TimeMs>(std::min<std::uint64_t>(*request.interval_ms, 1ull << 40));
      next_block_at_ms_ = runtime_.steady_ms() + interval_ms_;
    }
    if (request.automatic)
      if (const auto made = chain_->set_automatic(*request.automatic); !made) return reply(pass(made));
    reply(port::SetMining::Reply{chain_->automatic(), static_cast<std::uint64_t>(interval_ms_)});
  });
}

void Development::handle(port::SetTime request, port::ReplyTo<port::SetTime> reply) {
  post([this, request, reply = std::move(reply)]() mutable { reply(chain_->set_time(request)); });
}

void Development::handle(port::SetNextBlock request, port::ReplyTo<port::SetNextBlock> reply) {
  post([this, request, reply = std::move(reply)]() mutable { reply(done(chain_->set_next_block(request))); });
}

void Development::handle(port::TakeSnapshot, port::ReplyTo<port::TakeSnapshot> reply) {
  post([this, reply = std::move(reply)]() mutable { reply(chain_->take_snapshot()); });
}

void Development::handle(port::RevertTo request, port::ReplyTo<port::RevertTo> reply) {
  post([this, request, reply = std::move(reply)]() mutable { reply(chain_->revert(request.snapshot)); });
}

void Development::handle(port::DropTransaction request, port::ReplyTo<port::DropTransaction> reply) {
  post([this, request, reply = std::move(reply)]() mutable { reply(chain_->drop(request.hash)); });
}

void Development::handle(port::DropTransactions request, port::ReplyTo<port::DropTransactions> reply) {
  post([this, request, reply = std::move(reply)]() mutable {
    chain_->drop_all(request.sender);
    reply(true);
  });
}

void Development::handle(port::SetReports request, port::ReplyTo<port::SetReports> reply) {
  chain_->set_reports(request.on);
  reply(true);
}

void Development::handle(port::DumpState, port::ReplyTo<port::DumpState> reply) {
  post([this, reply = std::move(reply)]() mutable {
    const auto text = chain_->dump();
    reply(text ? Result<Bytes>(gzipped(as_bytes(*text))) : pass(text));
  });
}

void Development::handle(port::LoadState request, port::ReplyTo<port::LoadState> reply) {
  post([this, request = std::move(request), reply = std::move(reply)]() mutable {
    auto state = parse_state(request.saved);
    reply(state ? done(chain_->load(std::move(*state))) : pass(state));
  });
}

Result<std::string> Development::dump() {
  std::promise<Result<std::string>> text;
  post([this, &text] { text.set_value(chain_->dump()); });
  return text.get_future().get();
}

}  // namespace hanse::node
