// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/tikv/client/connections.hpp"

#include "net/client/server_ca.hpp"
#include "os/files.hpp"

namespace hanse::kv::tikv {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kQuietMax{1'000}, kHealthTimeout{3'000}, kCheckInterval{250};
constexpr char kHealthCheck[] = "/grpc.health.v1.Health/Check";
constexpr char kNotResponding[] = "the server is not responding";

// Reads the files for each new connection, so that renewed certificates need no restart.
Result<std::shared_ptr<const net::TlsContext>> tls_context(const TikvCluster& cluster, const std::string& host) {
  if (!net::uses_tls(cluster.ca_file)) return nullptr;
  auto ca = TRY(read_text_file(cluster.ca_file));
  auto certificate = TRY(read_text_file(cluster.cert_file));
  auto key = TRY(read_text_file(cluster.key_file));
  return net::grpc_client_tls({cluster.ca_file, std::move(ca)}, host, {cluster.cert_file, std::move(certificate)},
                              {cluster.key_file, std::move(key)});
}

}  // namespace

struct Connections::Pending {
  std::condition_variable changed;
  std::vector<std::pair<std::size_t, Reply>> arrived;  // With the index of each call.
};

Result<void> check_tls_files(const TikvCluster& cluster) {
  const bool uses_tls = net::uses_tls(cluster.ca_file);
  if (uses_tls == cluster.cert_file.empty() || uses_tls == cluster.key_file.empty())
    return fail(Code::bad_config, "TLS requires all three files: CA, certificate and key");
  if (const auto tls = tls_context(cluster, {}); !tls) return fail(Code::bad_config, "{}", tls.error().text);
  return {};
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): the analyser misses that a callback frees its closure.
std::vector<Reply> Connections::call_all(std::vector<Call> calls, Clock::time_point deadline,
                                         const std::function<bool(const Reply&)>& is_enough) {
  const auto timeout = std::max(milliseconds(1), std::chrono::ceil<milliseconds>(deadline - Clock::now()));
  std::vector<Reply> replies(calls.size(), fail(Code::timeout, "the request timed out"));
  const auto pending = std::make_shared<Pending>();  // The callbacks share it, because they may come after a timeout.
  loop_.post([this, calls = std::move(calls), timeout, pending] {
    for (std::size_t i = 0; i < calls.size(); ++i)
      send(calls[i], timeout, [this, pending, i](Reply reply) {
        const std::lock_guard lock(mutex_);
        pending->arrived.emplace_back(i, std::move(reply));
        pending->changed.notify_one();
      });
  });
  std::unique_lock lock(mutex_);
  waiting_.insert(pending.get());
  const auto has_news = [&] { return is_closed_ || !pending->arrived.empty(); };
  std::size_t count = 0;
  bool is_done = replies.empty();
  while (!is_done && pending->changed.wait_until(lock, deadline, has_news) && !is_closed_)
    for (auto& [index, reply] : std::exchange(pending->arrived, {})) {
      replies[index] = std::move(reply);
      ++count;
      is_done = is_done || count == replies.size() || (is_enough && is_enough(replies[index]));
    }
  waiting_.erase(pending.get());
  return replies;
}

Result<void> Connections::connect(const std::string& address, Server& server) {
  if (server.client) return {};
  auto parsed = TRY(net::parse_host_port(address));
  // PD names the stores, so the node's settings do not show all addresses.
  if (!net::may_connect(parsed.host, cluster_.ca_file))
    return fail(Code::bad_config, "{} is not a loopback address, and needs TLS; set [tikv] ca, or pass --tikv-ca",
                address);
  auto tls = TRY(tls_context(cluster_, parsed.host));
  server.client = std::make_unique<net::GrpcClient>(loop_, std::move(parsed), std::move(tls));
  return {};
}

void Connections::send(const Call& call, milliseconds timeout, std::move_only_function<void(Reply)> done) {
  Server& server = servers_[call.address];
  if (const auto connected = connect(call.address, server); !connected) {
    done(fail(Code::bad_config, "{}", connected.error().text));
    return;
  }
  if (server.call_count++ == 0) server.heard_at = Clock::now();
  auto on_answer = [this, &server, address = call.address, hang_count = server.hang_count,
                    done = std::move(done)](net::GrpcAnswer answer) mutable {
    --server.call_count;
    if (!answer && server.hang_count > hang_count) answer.error() = {net::GrpcCode::unavailable, kNotResponding};
    done(record(address, std::move(answer)));
  };
  server.client->call(call.method, call.request, timeout, std::move(on_answer));
  if (!server.is_watched) watch(call.address);
}

// Updates what is known about the server, and converts its answer.
Reply Connections::record(const std::string& address, net::GrpcAnswer answer) {
  const net::GrpcCode code = answer ? net::GrpcCode::ok : answer.error().code;
  if (code == net::GrpcCode::deadline_exceeded) return fail(Code::timeout, "the request timed out");
  Server& server = servers_[address];
  const std::lock_guard lock(mutex_);
  if (code == net::GrpcCode::unavailable) {
    Error error{Code::unreachable, std::move(answer.error().message)};
    failures_.insert_or_assign(address, Failure{error, Clock::now()});
    if (server.call_count == 0) server.client.reset();
    return std::unexpected(std::move(error));
  }
  server.heard_at = Clock::now();
  failures_.erase(address);
  if (!answer) return fail(Code::io, "{:.300}", answer.error().message);
  return std::move(*answer);
}

void Connections::watch(const std::string& address) {
  Server& server = servers_[address];
  server.is_watched = server.call_count > 0;
  if (!server.is_watched) return;
  loop_.after(kCheckInterval, [this, address] { watch(address); });
  if (Clock::now() - server.heard_at > kQuietMax) check_health(address);
}

// Any reply shows that the server is running, even an error.
void Connections::check_health(const std::string& address) {
  Server& server = servers_[address];
  if (std::exchange(server.is_checking, true)) return;
  send({address, kHealthCheck, {}}, kHealthTimeout, [this, address, &server](const Reply& reply) {
    server.is_checking = false;
    if (reply || reply.error().code != Code::timeout || Clock::now() - server.heard_at < kHealthTimeout) return;
    ++server.hang_count;
    server.client.reset();
    const std::lock_guard lock(mutex_);
    failures_.insert_or_assign(address, Failure{{Code::unreachable, kNotResponding}, Clock::now()});
  });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

std::optional<Error> Connections::failure_of(const std::string& address) {
  const std::lock_guard lock(mutex_);
  const auto found = failures_.find(address);
  if (found == failures_.end()) return std::nullopt;
  if (Failure& failure = found->second; Clock::now() - failure.checked_at > kCheckInterval) {
    failure.checked_at = Clock::now();
    loop_.post([this, address] { check_health(address); });
  }
  return found->second.error;
}

bool Connections::pause(Clock::duration duration) {
  std::unique_lock lock(mutex_);
  return !closed_.wait_for(lock, duration, [this] { return is_closed_; });
}

void Connections::close() {
  const std::lock_guard lock(mutex_);
  is_closed_ = true;
  closed_.notify_all();
  for (Pending* pending : waiting_) pending->changed.notify_one();
}

}  // namespace hanse::kv::tikv
