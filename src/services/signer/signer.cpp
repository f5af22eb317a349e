// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/signer.hpp"

#include <atomic>
#include <mutex>
#include <set>

#include "access/rpc/jsonrpc.hpp"
#include "access/sdk/account.hpp"
#include "base/utc_time.hpp"
#include "codec/json_writer.hpp"
#include "keys/device/device_key.hpp"
#include "net/http/http_server.hpp"
#include "net/tls/tls.hpp"
#include "services/signer/daily_spending.hpp"
#include "services/signer/node_reader.hpp"
#include "services/signer/payment_methods.hpp"
#include "services/signer/signature_log.hpp"

namespace hanse::signer {
namespace {

constexpr int kNotSigned = -32000;
constexpr std::size_t kDeviceThreads = 16, kAtDevicesMax = 256;  // Further requests get status 503.
constexpr std::chrono::milliseconds kDeviceCheckInterval{500};
constexpr std::size_t kBatchCountMax = 1'000;
constexpr std::uint32_t kNodeTimeoutMs = 5'000;

// Any origin is allowed, because the token authenticates the caller.
const std::vector<net::HttpField> kCrossOrigin{
    {"Access-Control-Allow-Origin", "*"},
    {"Access-Control-Allow-Headers", "Authorization, Content-Type, Idempotency-Key"}};

// Fees that the caller leaves out are zero. A gasPrice selects a transaction type that has one.
Transaction read_fields(rpc::Params& params) {
  rpc::TransactionParam param = params.transaction(0);
  port::CallContract& call = param.call;
  if (!call.authorizations.empty())
    params.refuse("invalid params: authorizationList: the signer does not support EIP-7702 transactions");
  Transaction tx{.type = 2, .sender = call.from, .to = call.to, .value = call.value, .gas_limit = call.gas_limit};
  if (param.gas_price) tx.type = call.access_list.empty() ? 0 : 1;
  tx.max_priority_fee = param.max_tip.value_or(U256());
  tx.gas_price = std::max(call.gas_price, tx.max_priority_fee);
  tx.input = std::move(call.input);
  tx.access_list = std::move(call.access_list);
  return tx;
}

Transaction read_web3(rpc::Params& params) {
  Transaction tx = read_fields(params);
  const rpc::TransactionParam param = params.transaction(0);
  tx.chain_id = param.call.chain_id;
  tx.nonce = param.nonce.value_or(0);
  if (!param.nonce || !tx.chain_id || tx.gas_limit == 0)
    params.refuse("nonce, gas and chainId are required because the signer does not query a node");
  return tx;
}

Transaction read_native(rpc::Params& params) {
  Transaction tx = read_fields(params);
  tx.kind = TransactionKind::native;
  tx.chain_text = params.text(1, "chain");
  tx.group_text = params.text(2, "group");
  tx.block_limit = params.integer(3, "block limit");
  if (params.has(4)) tx.abi = params.text(4, "abi");
  return tx;
}

// `origin` is the caller's address, or a payment's ID.
std::string log_line(const std::string& caller, const char* origin_key, const std::string& origin,
                     const Transaction& tx, const Result<Bytes>& signed_bytes, Suite suite) {
  JsonWriter json;
  json.begin_object().key("time").text(utc_text(wall_clock_ms()));
  json.key("caller").text(caller).key(origin_key).text(origin).key("from").hex(tx.sender).key("to");
  tx.to ? json.hex(*tx.to) : json.null();
  json.key("value")
      .text(tx.value.to_decimal())
      .key("selector")
      .hex(BytesView(tx.input).first(std::min<std::size_t>(4, tx.input.size())));
  write_token_payments(json, tx.input);
  if (!signed_bytes) json.key("refused").text(signed_bytes.error().text);
  else if (tx.kind == TransactionKind::web3) json.key("hash").hex(keccak256(*signed_bytes));
  else if (const auto read = decode_transaction(suite, tx.kind, *signed_bytes)) json.key("hash").hex(read->hash);
  return json.end_object().take() + "\n";
}

std::string approval_line(const Address& account, const outbox::Payment& approval) {
  JsonWriter json;
  json.begin_object().key("time").text(utc_text(wall_clock_ms())).key("caller").text(approval.caller);
  json.key("approves").text(approval.id).key("from").hex(account).key("digest").hex(approval.digest);
  return json.end_object().take() + "\n";
}

std::string denial_line(const std::string& caller, std::string_view method, std::string_view reason) {
  JsonWriter json;
  json.begin_object().key("time").text(utc_text(wall_clock_ms())).key("caller").text(caller);
  return json.key("method").text(method).key("refused").text(reason).end_object().take() + "\n";
}

// Returns the most that any caller with a limit can spend in one transaction of this account and token.
std::optional<U256> largest_payment(const std::vector<Caller>& callers, const Transaction& tx) {
  std::optional<U256> largest;
  for (const Caller& one : callers)
    if (one.token && one.token->token == tx.to && std::ranges::contains(one.accounts, tx.sender))
      largest = std::max(largest, one.token->amount_max ? one.token->amount_max : one.token->daily_max);
  return largest;
}

// What the drafts of one round share.
struct SigningRound {
  std::size_t node_index = 0;
  std::map<Address, Result<Spent>> spent;     // by token
  std::uint64_t deferred_nonce = UINT64_MAX;  // Later calls wait too, so that they leave no gap.
};

// The same request gets the same bytes, unless it is for a FISCO BCOS transaction.
Result<Bytes> sign_for_caller(const KeyPair& key, Transaction tx) {
  if (tx.kind == TransactionKind::web3 && key.suite == Suite::sm)
    return fail(Code::not_supported, "SM2 keys require hanse_signTransaction");
  if (tx.kind == TransactionKind::web3) return signed_with(key, [&] { return sign_web3_transaction(key, tx); });
  return signed_with(key, [&] {
    return sdk::sign_native({key, tx.sender}, {tx.chain_text, tx.group_text, tx.block_limit, tx.to, tx.value, tx.input,
                                               tx.gas_limit, tx.abi, tx.nonce_text + sdk::random_nonce()});
  });
}

std::optional<std::string> idempotency_header(const net::HttpRequest& request) {
  for (const net::HttpField& field : request.fields)
    if (net::equal_ignoring_case(field.name, "Idempotency-Key")) return field.value;
  return std::nullopt;
}

std::string_view token_of(const net::HttpRequest& request) {
  constexpr std::string_view kKeyPath = "/key/";
  return request.target.starts_with(kKeyPath) ? std::string_view(request.target).substr(kKeyPath.size())
                                              : request.bearer_token();
}

}  // namespace

struct Signer::Impl {
  ~Impl() {
    is_stopping = true;
    for (std::size_t count = at_devices; count != 0; count = at_devices) at_devices.wait(count);
    server.reset();
    io.stop();
    senders.clear();
    reader.reset();
  }
  void handle(net::HttpRequest request, net::HttpReply reply);
  void serve(const Caller& caller, const net::HttpRequest& request, net::HttpReply reply);
  void serve_on_device_thread(Caller caller, net::HttpRequest request, net::HttpReply reply);
  void check_devices();
  std::optional<Caller> caller_of(const net::HttpRequest& request);
  void dispatch(const Caller& caller, const net::HttpRequest& request, std::string_view method, rpc::Params& params,
                rpc::Reply reply);
  rpc::Outcome answer(const Caller& caller, const net::HttpRequest& request, std::string_view method,
                      rpc::Params& params);
  net::HttpResponse health() const;
  void start_senders(const SignerConfig& config);
  Result<void> check_draft(const outbox::Draft& draft, SigningRound& round);
  std::vector<Result<Bytes>> sign_drafts(std::span<const outbox::Draft> drafts, std::size_t node_index);

  std::map<Address, KeyPair> keys;
  Registry metrics;
  TransactionKind sent_kind = TransactionKind::web3;
  std::map<Address, DailySpending> spending;  // Each is used only on the thread of its account's sender.
  std::map<Address, Sender> senders;
  std::optional<NodeReader> reader;
  std::mutex callers_mutex;
  std::vector<Caller> callers;
  SignatureLog log;
  std::set<Address> failing_keys;  // Used only on the `io` thread.
  std::atomic<std::size_t> at_devices = 0;
  std::atomic<bool> is_stopping = false;
  net::IoPool io{1};                          // May block on the disk, but never on a device.
  std::optional<net::IoPool> device_threads;  // for callers who have a key in a device
  std::unique_ptr<net::HttpServer> server;
};

std::optional<Caller> Signer::Impl::caller_of(const net::HttpRequest& request) {
  const std::string_view token = token_of(request);
  if (token.empty()) return std::nullopt;
  const std::lock_guard lock(callers_mutex);
  const auto found = std::ranges::find(callers, sha256(as_bytes(token)), &Caller::token_hash);
  return found == callers.end() ? std::nullopt : std::optional(*found);
}

rpc::Outcome Signer::Impl::answer(const Caller& caller, const net::HttpRequest& request, std::string_view method,
                                  rpc::Params& params) {
  if (method == "eth_accounts") {
    JsonWriter json;
    json.begin_array();
    for (const Address& account : caller.accounts) json.hex(account);
    return json.end_array().take();
  }
  if (method != "eth_signTransaction" && method != "hanse_signTransaction")
    return rpc::refuse(rpc::kMethodNotFound,
                       reader
                           ? "the signer does not serve this method"
                           : "unknown method; use eth_accounts, eth_signTransaction or hanse_signTransaction, or add "
                             "[sender] rpc to signer.ini");
  Transaction tx = method.starts_with("eth") ? read_web3(params) : read_native(params);
  const GivenId given = read_payment_id(idempotency_header(request), params);
  if (!params.ok()) return params.refusal();
  if (given.id && keys.contains(tx.sender)) {
    if (tx.kind == TransactionKind::web3) tx.type = std::max<std::uint8_t>(tx.type, 1);
    add_payment_tag({payment_key(keys.at(tx.sender).suite, *given.id), given.deadline_s}, tx);
  }
  const auto allowed =
      caller.must_send_through_signer()
          ? fail(Code::refused, "{} has a daily limit or needs approvals; use eth_sendTransaction", caller.name)
          : check_rights(caller, tx);
  const Result<Bytes> signed_bytes = allowed ? sign_for_caller(keys.at(tx.sender), tx) : pass(allowed);
  const Suite suite = allowed ? keys.at(tx.sender).suite : Suite::standard;
  if (const auto logged = log.append(log_line(caller.name, "peer", request.peer, tx, signed_bytes, suite)); !logged)
    return rpc::refuse(kNotSigned, logged.error().text);
  if (!signed_bytes) return rpc::refuse(kNotSigned, signed_bytes.error().text);
  return JsonWriter().hex(*signed_bytes).take();
}

// The permissions are checked again, because they may have changed and the fee counts towards the limit.
Result<void> Signer::Impl::check_draft(const outbox::Draft& draft, SigningRound& round) {
  using enum outbox::Draft::Kind;
  if (draft.kind != call && draft.kind != reservation) return {};
  const Transaction& tx = draft.tx;
  if (draft.kind == call && tx.nonce > round.deferred_nonce) return fail(Code::rate_limited, "");
  std::unique_lock lock(callers_mutex);
  const auto found = std::ranges::find(callers, draft.caller, &Caller::name);
  if (found == callers.end()) return fail(Code::refused, "caller {} has been removed", draft.caller);
  Caller caller = *found;
  const std::optional<U256> in_flight_max = largest_payment(callers, tx);
  lock.unlock();
  if (draft.kind == reservation) caller = {caller.name, {}, caller.accounts, {}, caller.value_max, caller.is_unlimited};
  TRY(check_rights(caller, tx));
  if (!caller.token || !caller.token->daily_max) return {};
  const TokenLimits& limits = *caller.token;
  if (!round.spent.contains(limits.token))
    round.spent[limits.token] = spending.at(tx.sender).query(limits.token, wall_clock_ms() / 1000, round.node_index);
  const Result<Spent>& spent = round.spent[limits.token];
  if (!spent) return fail(Code::refused, "cannot read the daily total: {}", spent.error().text);
  const U256 amount = TRY(check_token_call(limits, tx));
  caller.token->amount_max = in_flight_max;
  return check_daily_limit(limits, *spent, tx.nonce, amount);
}

std::vector<Result<Bytes>> Signer::Impl::sign_drafts(std::span<const outbox::Draft> drafts, std::size_t node_index) {
  std::vector<Result<Bytes>> results;
  std::string lines;
  SigningRound round{node_index};
  for (const outbox::Draft& draft : drafts) {
    const Result<void> allowed = check_draft(draft, round);
    if (!allowed && allowed.error().code == Code::rate_limited) {
      round.deferred_nonce = std::min(round.deferred_nonce, draft.tx.nonce);
      results.emplace_back(pass(allowed));
      continue;
    }
    const Result<Bytes>& bytes = results.emplace_back(allowed ? outbox::sign_draft(keys.at(draft.tx.sender), draft)
                                                              : fail(Code::bad_request, "{}", allowed.error().text));
    if (!bytes && bytes.error().code != Code::bad_request) break;
    lines += log_line(draft.caller, draft.kind == outbox::Draft::Kind::call ? "payment" : "cancels", draft.id, draft.tx,
                      bytes, keys.at(draft.tx.sender).suite);
  }
  if (const auto logged = log.append(lines); !logged) results.assign(1, pass(logged));
  results.resize(drafts.size(), Result<Bytes>(results.back()));
  return results;
}

void Signer::Impl::start_senders(const SignerConfig& config) {
  const SenderConfig& sender = config.sender;
  if (sender.nodes.empty()) return;
  sent_kind = sender.group.empty() ? TransactionKind::web3 : TransactionKind::native;
  reader.emplace(sender.nodes);
  outbox::Options options{.directory = config.folder + "/outbox"};
  for (const net::ServerUrl& url : sender.nodes)
    options.nodes.push_back(outbox::connector(url, sender.group, kNodeTimeoutMs));
  for (const auto& [account, key] : keys) {
    std::vector<sdk::Transport> nodes;
    nodes.reserve(sender.nodes.size());
    for (const net::ServerUrl& url : sender.nodes) nodes.push_back(sdk::batching_transport(url, kNodeTimeoutMs));
    spending.try_emplace(account, account, std::move(nodes));
  }
  for (const auto& [account, key] : keys) {
    options.account = account;
    senders.try_emplace(account, options, std::bind_front(&Impl::sign_drafts, this), sender.queue_count_max, metrics,
                        *reader);
  }
}

void Signer::Impl::dispatch(const Caller& caller, const net::HttpRequest& request, std::string_view method,
                            rpc::Params& params, rpc::Reply reply) {
  if (reader && is_payment_method(method)) {
    auto [account, read] = read_payment_request(caller, sent_kind, method, idempotency_header(request), params);
    if (!params.ok() && params.refusal().error().code == kNotSigned)
      std::ignore = log.append(denial_line(caller.name, method, params.refusal().error().message));
    if (!params.ok()) return reply(params.refusal());
    if (read.kind == SenderRequest::Kind::approve)
      if (const auto logged = log.append(approval_line(account, read.payment)); !logged)
        return reply(rpc::refuse(kNotSigned, logged.error().text));
    const auto shared = std::make_shared<rpc::Reply>(std::move(reply));  // Only one of the two functions is called.
    read.reply = [this, kind = read.kind, shared](const Result<void>& result, const outbox::Payment& payment) {
      if (kind == SenderRequest::Kind::approve && !result && result.error().code == Code::refused)
        std::ignore = log.append(denial_line(payment.caller, "hanse_approvePayment", result.error().text));
      (*shared)(render_payment(kind, result, payment));
    };
    if (read.kind == SenderRequest::Kind::list)
      read.list = [caller, shared](auto held, auto pending) { (*shared)(render_payments(caller, held, pending)); };
    senders.at(account).push(std::move(read));
  } else if (reader && is_read_method(method)) {
    if (!caller.may_read)
      return reply(
          rpc::refuse(kNotSigned, fmt::format("{} may not read; set `reads = true` in signer.ini", caller.name)));
    const std::string given = params.all_as_json();
    reader->forward({std::string(method), given.empty() ? "[]" : given}, std::move(reply));
  } else {
    reply(answer(caller, request, method, params));
  }
}

void Signer::Impl::check_devices() {
  for (const auto& [address, key] : keys) {
    const auto trouble = key.device ? key.device->status().trouble : std::nullopt;
    if (trouble && failing_keys.insert(address).second)
      fmt::print(stderr, "{}: {}\n", to_hex0x(address), trouble->text);
    if (!trouble && failing_keys.erase(address) > 0)
      fmt::print(stderr, "{}: key device recovered\n", to_hex0x(address));
  }
  io.at(0).after(kDeviceCheckInterval, [this] { check_devices(); });
}

net::HttpResponse Signer::Impl::health() const {
  const auto blocked_count = std::ranges::count_if(senders, [](const auto& one) { return one.second.is_blocked(); });
  return {.status = failing_keys.empty() && blocked_count == 0 ? 200 : 503,
          .body = fmt::format(R"({{"keys":{},"keys_in_trouble":{},"accounts_blocked":{}}})", keys.size(),
                              failing_keys.size(), blocked_count)};
}

void Signer::Impl::handle(net::HttpRequest request, net::HttpReply reply) {
  if (request.method == "GET" && request.target == "/healthz") return reply(health());
  if (request.method == "GET" && request.target == "/metrics" && (request.is_from_loopback || caller_of(request)))
    return reply({.content_type = "text/plain; version=0.0.4", .body = metrics.render()});
  if (request.method == "OPTIONS") return reply({.status = 204, .content_type = "", .fields = kCrossOrigin});
  auto caller = caller_of(request);
  if (!caller)
    return reply(
        {.status = 401,
         .fields = kCrossOrigin,
         .body = R"({"jsonrpc":"2.0","id":null,"error":{"code":-32000,"message":"invalid or missing token"}})"});
  if (std::ranges::none_of(caller->accounts, [this](const Address& one) { return keys.at(one).device != nullptr; }))
    return serve(*caller, request, std::move(reply));
  serve_on_device_thread(std::move(*caller), std::move(request), std::move(reply));
}

void Signer::Impl::serve_on_device_thread(Caller caller, net::HttpRequest request, net::HttpReply reply) {
  const auto busy = [](net::HttpReply& to) {
    to({.status = 503,
        .fields = kCrossOrigin,
        .body = R"({"jsonrpc":"2.0","id":null,"error":{"code":-32000,"message":"the signer is busy: try again"}})"});
  };
  const auto leave = [this] {
    if (--at_devices == 0) at_devices.notify_all();
  };
  if (++at_devices > kAtDevicesMax || is_stopping) {
    busy(reply);
    return leave();
  }
  device_threads->next().post([this, busy, leave, caller = std::move(caller), request = std::move(request),
                               reply = std::move(reply)]() mutable {
    is_stopping ? busy(reply) : serve(caller, request, std::move(reply));
    reply = nullptr;
    leave();
  });
}

void Signer::Impl::serve(const Caller& caller, const net::HttpRequest& request, net::HttpReply reply) {
  const rpc::JsonRpc rpc({.batch_count_max = kBatchCountMax},
                         [&](std::string_view method, rpc::Params& params, rpc::Reply done) {
                           dispatch(caller, request, method, params, std::move(done));
                         });
  rpc.handle(request.body, [reply = std::move(reply)](std::string body) mutable {
    reply({.fields = kCrossOrigin, .body = std::move(body)});
  });
}

Signer::Signer(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Signer::~Signer() = default;

Result<std::unique_ptr<Signer>> Signer::start(SignerConfig config, std::map<Address, KeyPair> keys) {
  std::unique_ptr<Signer> signer(new Signer(std::make_unique<Impl>()));
  Impl& impl = *signer->impl_;
  impl.keys = std::move(keys);
  TRY(signer->set_callers(std::move(config.callers)));
  TRY(impl.log.open(config.folder + "/signed.log"));
  net::HttpServerConfig http{
      .host = config.listen_host, .port = config.port, .refusal_fields = kCrossOrigin, .plain = net::Plain::loopback};
  http.limits.body_bytes_max = 3 * kTransactionBytesMax;
  if (!config.cert_file.empty()) http.tls = TRY(net::TlsContext::for_browsers(config.cert_file, config.key_file));
  for (const auto& [address, key] : impl.keys) {
    if (!key.device) continue;
    key.device->watch();
    if (impl.device_threads) continue;
    impl.device_threads.emplace(kDeviceThreads);
    impl.io.at(0).post([&impl] { impl.check_devices(); });
  }
  impl.start_senders(config);
  impl.server = TRY(net::HttpServer::start(impl.io, std::move(http), std::bind_front(&Impl::handle, &impl)));
  return signer;
}

Result<void> Signer::set_callers(std::vector<Caller> callers) {
  for (const Caller& caller : callers)
    for (const Address& account : caller.accounts)
      if (!impl_->keys.contains(account))
        return fail(Code::bad_config,
                    "caller {} uses account {}, whose key is not loaded; add the key to keys/ and restart the signer",
                    caller.name, to_hex0x(account));
  const std::lock_guard lock(impl_->callers_mutex);
  impl_->callers = std::move(callers);
  return {};
}

std::uint16_t Signer::port() const { return impl_->server->port(); }

}  // namespace hanse::signer
