// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/confined/confined_view.hpp"

#include <chrono>

#include "access/rpc/confined/request_rules.hpp"
#include "access/rpc/confined/visibility.hpp"
#include "access/rpc/confined/visible_logs.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/ports/allowed_functions.hpp"

namespace hanse::rpc::confined {
namespace {

using port::ReplyTo;

// Wallets and libraries pin their reads to the block number that they polled last, so a block's state stays readable
// for this long after the next block. A window counted in blocks would never close on an idle chain.
constexpr std::chrono::seconds kStateReadableFor{60};

bool is_recent(TimeMs timestamp_ms) {
  return std::chrono::abs(std::chrono::milliseconds(wall_clock_ms() - timestamp_ms)) <= kStateReadableFor;
}

// Requests whose replies hold nothing about any account. Paths are looked up only for the addresses of visible logs.
template <class Request>
concept Unrestricted = std::same_as<Request, port::GetHead> || std::same_as<Request, port::WaitBlocks> ||
                       std::same_as<Request, port::GetRetention> || std::same_as<Request, port::GetContractPaths>;

// Returns a callback that passes an error on to `reply`, and otherwise calls `next(value, reply)`.
template <class Value, class Next>
auto on_success(port::OneReply<Value> reply, Next next) {
  return [reply = std::move(reply), next = std::move(next)](auto result) mutable {
    if (result) next(*result, std::move(reply));
    else reply(pass(result));
  };
}

// Callbacks hold a copy of the view, because a reply may arrive after the handler has released it.
struct ConfinedView {
  template <class Request>
  void handle(const Request& request, ReplyTo<Request> reply) const {
    if constexpr (Unrestricted<Request>) node->send(request, std::move(reply));
    else reply(deny("this request is not available to a confined client"));
  }

  void handle(port::GetGroupInfo request, ReplyTo<port::GetGroupInfo> reply) const {
    node->send(request, [reply = std::move(reply)](Result<port::GetGroupInfo::Reply> info) mutable {
      if (info) info->genesis.clear();  // It lists the initial balances.
      reply(std::move(info));
    });
  }

  void handle(port::GetStatus request, ReplyTo<port::GetStatus> reply) const {
    node->send(request, [reply = std::move(reply)](Result<port::GetStatus::Reply> status) mutable {
      if (status) status->state_root = {};
      reply(std::move(status));
    });
  }

  void handle(const port::GetLogs& request, ReplyTo<port::GetLogs> reply) const {
    find_visible_logs(node, *confinement, request, std::move(reply));
  }

  void handle(port::GetPool request, ReplyTo<port::GetPool> reply) const {
    if (request.sender && owns(*confinement, *request.sender)) node->send(request, std::move(reply));
    else reply(deny("a confined client sees only its own transactions in the pool"));
  }

  void handle(const port::GetPayment& request, ReplyTo<port::GetPayment> reply) const {
    if (owns(*confinement, request.sender)) node->send(request, std::move(reply));
    else reply(deny("a confined client sees only its own payments"));
  }

  void handle(port::GetTransaction request, ReplyTo<port::GetTransaction> reply) const {
    node->send(request, filter_transaction(std::move(reply)));
  }

  void handle(port::WaitReceipt request, ReplyTo<port::WaitReceipt> reply) const {
    node->send(request, filter_transaction(std::move(reply)));
  }

  void handle(port::GetBlock request, ReplyTo<port::GetBlock> reply) const {
    auto redact = [view = *this, request](port::BlockView& block, ReplyTo<port::GetBlock> reply) {
      redact_block(view.suite, *view.confinement, true, block);
      if (!request.with_transactions) block.transactions.clear();
      reply(std::move(block));
    };
    node->send(port::GetBlock{request.block, true}, on_success(std::move(reply), std::move(redact)));
  }

  void handle(port::GetPendingBlock request, ReplyTo<port::GetPendingBlock> reply) const {
    auto redact = [view = *this](port::BlockView& block, ReplyTo<port::GetPendingBlock> reply) {
      redact_block(view.suite, *view.confinement, false, block);
      block.size = 0;
      for (const Transaction& tx : block.transactions) block.size += tx.encoded.size();
      reply(std::move(block));
    };
    node->send(request, on_success(std::move(reply), std::move(redact)));
  }

  void handle(port::GetBlockReceipts request, ReplyTo<port::GetBlockReceipts> reply) const {
    auto next = [view = *this](port::BlockView& block, ReplyTo<port::GetBlockReceipts> reply) {
      view.get_visible_receipts(std::move(block), std::move(reply));
    };
    node->send(port::GetBlock{request.block, true}, on_success(std::move(reply), std::move(next)));
  }

  // For a listed contract, the balance and the nonces are zero. A handler that returns them must check the account.
  void handle(port::GetAccount request, ReplyTo<port::GetAccount> reply) const {
    if (!request.path.empty()) {  // A link is not followed, because it may lead to any contract.
      request.address = contract_address_of_path(suite, canonical_contract_path(request.path).value_or(""));
      request.path.clear();
    }
    const bool is_own = owns(*confinement, request.address);
    if (!is_own && !port::lists_contract(confinement->functions, request.address)) {
      reply(deny(to_hex0x(request.address) + " is neither an account of this client nor a listed contract"));
      return;
    }
    auto redact = [is_own](port::GetAccount::Reply& account, ReplyTo<port::GetAccount> reply) {
      if (is_own) reply(std::move(account));
      else reply(port::GetAccount::Reply{.code = account.code, .abi = account.abi, .path = account.path});
    };
    const port::BlockRef at = request.at;
    send_if_recent(at, std::move(request), on_success(std::move(reply), redact));
  }

  void handle(port::CallContract request, ReplyTo<port::CallContract> reply) const {
    if (const auto confined = confine(request); !confined) {
      reply(pass(confined));
      return;
    }
    const port::BlockRef at = request.at;
    send_if_recent(at, std::move(request), std::move(reply));
  }

  void handle(port::EstimateGas request, ReplyTo<port::EstimateGas> reply) const {
    if (const auto confined = confine(request.call); !confined) {
      reply(pass(confined));
      return;
    }
    const port::BlockRef at = request.call.at;
    send_if_recent(at, std::move(request), std::move(reply));
  }

  void handle(port::SubmitTransaction request, ReplyTo<port::SubmitTransaction> reply) const {
    const auto transaction = decode_transaction(suite, request.transaction.kind, request.transaction.bytes);
    if (!transaction) {
      reply(pass(transaction));
      return;
    }
    const auto submission = check_submission(suite, *confinement, *transaction);
    if (!submission) reply(deny(submission.error().text));
    else if (*submission == Submission::transfer) submit_transfer(*transaction, std::move(request), std::move(reply));
    else submit_after_trial(*transaction, std::move(request), std::move(reply));
  }

  std::unexpected<Error> deny(const std::string& reason) const {
    if (on_denial) on_denial(reason);
    return fail(Code::refused, "access denied: {}", reason);
  }

  Result<void> confine(port::CallContract& call) const {
    if (const auto allowed = check_call(*confinement, call); !allowed) return deny(allowed.error().text);
    call.is_confined = true;
    call.allowed_functions = confinement->functions;
    return {};
  }

  // A hidden transaction gives the same error as an unknown one. So does one whose block this node no longer keeps.
  port::OneReply<port::TransactionView> filter_transaction(port::OneReply<port::TransactionView> reply) const {
    return [confinement = confinement, reply = std::move(reply)](Result<port::TransactionView> found) mutable {
      const bool is_unknown = found
                                  ? !is_visible(*confinement, found->transaction, found->receipt.has_value())
                                  : found.error().code == Code::not_found || found.error().code == Code::not_supported;
      if (is_unknown) found = fail(Code::not_found, "no transaction has this hash");
      else if (found && found->receipt) redact_receipt(*confinement, *found->receipt);
      reply(std::move(found));
    };
  }

  void get_visible_receipts(port::BlockView block, ReplyTo<port::GetBlockReceipts> reply) const {
    auto select = [confinement = confinement, transactions = std::move(block.transactions)](
                      std::vector<Receipt>& receipts, ReplyTo<port::GetBlockReceipts> reply) {
      std::vector<Receipt> visible;
      for (std::size_t i = 0; i < std::min(receipts.size(), transactions.size()); ++i) {
        if (!is_visible(*confinement, transactions[i], true)) continue;
        redact_receipt(*confinement, receipts[i]);
        visible.push_back(std::move(receipts[i]));
      }
      reply(std::move(visible));
    };
    node->send(port::GetBlockReceipts{block.hash}, on_success(std::move(reply), std::move(select)));
  }

  // Denies the state of a block that has not been the latest one within kStateReadableFor.
  void check_recent(const port::BlockRef& at, port::OneReply<void> reply) const {
    if (std::holds_alternative<std::monostate>(at)) {
      reply({});
    } else if (const auto* hash = std::get_if<Hash>(&at)) {
      auto next = [view = *this](const port::BlockView& block, port::OneReply<void> reply) {
        view.check_recent(block.header.number, std::move(reply));
      };
      node->send(port::GetBlock{*hash}, on_success(std::move(reply), std::move(next)));
    } else {
      auto next = [view = *this, number = std::get<BlockNumber>(at)](const port::GetHead::Reply& head,
                                                                     port::OneReply<void> reply) {
        if (number >= head.number) reply({});
        else view.check_recently_replaced(number, std::move(reply));
      };
      node->send(port::GetHead{}, on_success(std::move(reply), std::move(next)));
    }
  }

  void check_recently_replaced(BlockNumber number, port::OneReply<void> reply) const {
    auto check = [view = *this, number](const port::BlockView& successor, port::OneReply<void> reply) {
      if (is_recent(successor.header.timestamp_ms)) reply({});
      else reply(view.deny(fmt::format("block {} is too old for a confined client; use the latest block", number)));
    };
    node->send(port::GetBlock{number + 1}, on_success(std::move(reply), std::move(check)));
  }

  // Sends a request that reads the state after block `at`. The node rejects a call that reaches an unlisted function,
  // and that counts as a denial too.
  template <class Request>
  void send_if_recent(const port::BlockRef& at, Request request, ReplyTo<Request> reply) const {
    check_recent(
        at, [view = *this, request = std::move(request), reply = std::move(reply)](const Result<void>& recent) mutable {
          if (!recent) {
            reply(pass(recent));
            return;
          }
          view.node->send(std::move(request),
                          [view, reply = std::move(reply)](Result<typename Request::Reply> result) mutable {
                            if (!result && result.error().code == Code::refused)
                              result = view.deny(result.error().text);
                            reply(std::move(result));
                          });
        });
  }

  void submit_transfer(const Transaction& transaction, port::SubmitTransaction request,
                       ReplyTo<port::SubmitTransaction> reply) const {
    auto submit = [view = *this, request = std::move(request)](const port::GetAccount::Reply& recipient,
                                                               ReplyTo<port::SubmitTransaction> reply) mutable {
      if (recipient.code.empty()) view.node->send(std::move(request), std::move(reply));
      else reply(view.deny("the recipient is a contract that this client may not pay"));
    };
    node->send(port::GetAccount{.address = *transaction.to, .skips_pool = true},
               on_success(std::move(reply), std::move(submit)));
  }

  // The frames of a transaction cannot be confined, because every node must execute it in the same way. A trial run
  // rejects a transaction that would reach an unlisted function in the current state. A trial that reverts does not.
  void submit_after_trial(const Transaction& transaction, port::SubmitTransaction request,
                          ReplyTo<port::SubmitTransaction> reply) const {
    auto submit = [node = node, request = std::move(request)](const port::CallContract::Reply&,
                                                              ReplyTo<port::SubmitTransaction> reply) mutable {
      node->send(std::move(request), std::move(reply));
    };
    handle(trial_call(transaction), ReplyTo<port::CallContract>(on_success(std::move(reply), std::move(submit))));
  }

  port::Caller<port::NodePort> node;
  Suite suite = Suite::standard;
  std::shared_ptr<const auth::Confinement> confinement;  // Shared with the caller's identity.
  std::function<void(std::string reason)> on_denial;
};

}  // namespace
}  // namespace hanse::rpc::confined

namespace hanse::rpc {

port::Caller<port::NodePort> confined_view(port::Caller<port::NodePort> node, Suite suite,
                                           std::shared_ptr<const auth::Confinement> confinement,
                                           std::function<void(std::string reason)> on_denial) {
  return port::owning<port::NodePort>(
      confined::ConfinedView{std::move(node), suite, std::move(confinement), std::move(on_denial)});
}

}  // namespace hanse::rpc
