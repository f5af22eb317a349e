// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/site_link.hpp"

#include "crypto/x509/x509.hpp"
#include "protocol/release_window.hpp"

namespace hanse::site {
namespace {

// Send queue limits. Large frames are dropped first, then small ones. Frames that must not be dropped use the
// remainder, and close the link if that fills up. On a gateway link, AMOP gets less space than consensus; on an RPC
// link, it may queue as much as the router lets clients leave unread.
constexpr std::size_t kLongQueueBytes = 128u << 20, kAmopToGatewayBytes = 64u << 20;
constexpr std::size_t kShortQueueBytes = kLongQueueBytes + port::kBodyBytesMax + (16u << 20);
constexpr std::size_t kQueueBytesMax = kShortQueueBytes + (16u << 20);
constexpr std::uint32_t kKeepAliveMs = 150;
constexpr std::uint32_t kLongHeartbeatTimeoutMs = 5'000;  // For the side that cannot fail over.
constexpr TimeMs kHelloWithinMs = 5'000;

class SiteLink : public std::enable_shared_from_this<SiteLink> {
 public:
  SiteLink(std::shared_ptr<net::Link> link, const LinkSide& side, std::string label)
      : link_(std::move(link)), side_(side), label_(std::move(label)) {}

  void start(std::function<void(const Error&, bool)> on_closed) {
    const std::string name = link_->peer().name();
    Hello own = side_.hello;
    if (side_.groups) own.groups = side_.groups();
    if (side_.node_progress) own.progress = *side_.node_progress;
    if (!is_name_for(side_.peer_role, name))
      refuse(fmt::format("{} does not have the {} role that this port requires", name, name_of(side_.peer_role)));
    else if (side_.on_open) LinkWire::notify(*channel_, own);
    tick_later();
    link_->start({[self = shared_from_this()](net::Frame frame) { self->receive(std::move(frame)); },
                  [self = shared_from_this(), on_closed = std::move(on_closed)](const Error& why) {
                    on_closed(why, self->end(why));
                  }});
  }

  void handle(const Bye& bye) { link_->close({Code::refused, "closed by the peer: " + bye.reason.substr(0, 500)}); }
  void handle(Progress told) {
    if (endpoint_ && side_.node_progress) *side_.node_progress = std::move(told.report);
  }
  void handle(Hello hello) {
    const Hello& own = side_.hello;
    if (endpoint_) return refuse("duplicate hello message");
    if (hello.version < own.oldest_version || hello.oldest_version > own.version)
      return refuse(fmt::format("versions {} and {} use incompatible site protocols; upgrade the process that runs {}",
                                hello.build, own.build, hello.version < own.version ? hello.build : own.build));
    if (const auto checked = check_peer_build(link_->peer().name(), hello.build); !checked) {
      refuse(checked.error().text);
      return;
    }
    if (hello.chain_id != own.chain_id)
      return refuse(fmt::format("chain ID mismatch: \"{}\" and \"{}\"", hello.chain_id, own.chain_id));
    const auto checked = side_.progress ? side_.progress->check(link_->peer().name(), hello.progress) : Result<void>();
    if (!side_.on_open) return link_->close({Code::unreachable, "the node is starting"});
    if (!checked) return refuse("this node is stale: " + checked.error().text);
    link_->set_body_bytes_max(port::kBodyBytesMax);
    side_.log.info("linked to {} at {}, build {}", link_->peer().name(), link_->remote(), hello.build);
    meters_.emplace(side_.metrics, label_);
    endpoint_ = side_.on_open({link_->peer().name(), std::move(hello), channel_});
    link_up_metric(side_.metrics, label_).add(1);
  }

 private:
  struct Meters {
    Meters(Registry& metrics, const std::string& to)
        : bytes_in(metrics.counter("hanse_link_bytes_total", kBytesHelp, {{"to", to}, {"direction", "in"}})),
          bytes_out(metrics.counter("hanse_link_bytes_total", kBytesHelp, {{"to", to}, {"direction", "out"}})),
          drops(metrics.counter("hanse_link_drops_total",
                                "Frames dropped because the send queue of a site link was full.", {{"to", to}})),
          queued(metrics.gauge("hanse_link_queued_bytes", "Bytes waiting to be sent on a site link.", {{"to", to}})),
          calls(metrics.gauge("hanse_link_calls", "Calls in progress on a site link.", {{"to", to}})) {}
    static constexpr const char* kBytesHelp = "Bytes sent and received on a site link.";
    Counter &bytes_in, &bytes_out, &drops;
    Gauge &queued, &calls;
  };

  // Any thread, under the channel's lock.
  bool write(BytesView head, port::SharedBytes body, port::Delivery delivery) {
    const std::size_t bytes = head.size() + body->size(), queued = link_->queued_bytes();
    const std::size_t bound = delivery.is_ordered
                                  ? (side_.peer_role == Role::rpc ? kLongQueueBytes : kAmopToGatewayBytes)
                              : body->size() > net::kShortBytesMax ? kLongQueueBytes
                                                                   : kShortQueueBytes;
    if (delivery.may_drop && queued > bound) {
      if (meters_) meters_->drops.add();
      return false;
    }
    if (meters_) meters_->bytes_out.add(bytes);
    if (queued + bytes > kQueueBytesMax) link_->close({Code::rate_limited, "the peer is reading too slowly"});
    else link_->send(head, std::make_shared<const net::FrameBody>(std::move(body)), delivery.is_ordered);
    return true;  // If the link was closed instead, all its calls fail.
  }

  void receive(net::Frame frame) {
    if (meters_) meters_->bytes_in.add(frame.head.size() + frame.body.size());
    const auto taken = channel_->receive(frame.head, std::move(frame.body),
                                         [this](const port::Head& head, BytesView body, port::RawReply reply) {
                                           if (head.port == port::PortId::link)
                                             LinkWire::serve(*this, head, body, std::move(reply));
                                           else if (endpoint_) endpoint_->serve(head, body, std::move(reply));
                                           else refuse("received a frame before the hello message");
                                         });
    if (!taken) refuse(taken.error().text);
  }

  void refuse(const std::string& reason) {
    LinkWire::notify(*channel_, Bye{reason});
    link_->close({Code::refused, reason});
  }

  void tick_later() {
    link_->loop().after(std::chrono::milliseconds(kTickMs), [weak = weak_from_this()] {
      if (const auto self = weak.lock()) self->tick();
    });
  }
  void tick() {
    tick_later();
    age_ms_ += kTickMs;
    if (!endpoint_) return age_ms_ == kHelloWithinMs ? refuse("timed out waiting for the hello message") : void();
    channel_->advance(kTickMs);
    endpoint_->tick();
    if (side_.progress) send_progress();
    meters_->queued.set(static_cast<double>(link_->queued_bytes()));
    meters_->calls.set(static_cast<double>(channel_->call_count()));
  }

  void send_progress() {
    Bytes current = side_.progress->current();
    if (current == sent_progress_.report) return;
    sent_progress_.report = std::move(current);
    LinkWire::notify(*channel_, sent_progress_);
  }

  bool end(const Error& why) {
    const bool was_open = endpoint_ != nullptr;
    endpoint_.reset();
    channel_->close("the site link was closed: " + why.text);
    if (!was_open) return false;
    side_.log.info("lost the link to {} at {}: {}", link_->peer().name(), link_->remote(), why.text);
    link_up_metric(side_.metrics, label_).add(-1);
    meters_->queued.set(0);
    meters_->calls.set(0);
    return true;
  }

  const std::shared_ptr<net::Link> link_;  // second owner: its own pending operations
  const LinkSide& side_;
  const std::string label_;
  const std::shared_ptr<port::Channel> channel_ =
      std::make_shared<port::Channel>(std::bind_front(&SiteLink::write, this));
  std::optional<Meters> meters_;  // Set on hello, before other threads can use the channel.
  std::unique_ptr<Endpoint> endpoint_;
  Progress sent_progress_;
  TimeMs age_ms_ = 0;
};

}  // namespace

Result<net::LinkConfig> link_config(const LinkSettings& settings, Role own, Role peer) {
  auto tls = TRY(net::TlsContext::from_files(settings.ca_file, settings.cert_file, settings.key_file,
                                             net::TlsPeers::nodes, {}, {"tlcp", "tls"}));
  if (const auto valid = tls->check_own_certificate(); !valid)
    return fail(Code::bad_certificate, "[site] certificate {}: {}", settings.cert_file, valid.error().text);
  const auto certificate = TRY(x509::parse_certificate(tls->files().certificate.text));
  if (!is_name_for(own, certificate.name))
    return fail(
        Code::bad_certificate,
        "[site] certificate {} was issued to {}; this process needs a certificate whose name starts with \"{}\"",
        settings.cert_file, certificate.name, name_of(own));
  const bool has_others = own == Role::rpc || peer == Role::gateway || peer == Role::executor;
  return net::LinkConfig{
      .tls = std::move(tls),
      .body_bytes_max = port::kBodyBytesMax,
      .queue_bytes_max = 2 * kQueueBytesMax,  // so that the link itself never drops a frame
      .keepalive_ms = kKeepAliveMs,
      .silence_ms_max = has_others ? settings.silence_ms : std::max(settings.silence_ms, kLongHeartbeatTimeoutMs),
      .compresses = false};
}

void publish_expiry(const net::TlsContext& tls, Registry& metrics) {
  const auto all = x509::parse_certificates(tls.files().certificate.text + "\n" + tls.files().authorities.text);
  if (!all) return;
  metrics
      .gauge("hanse_certificate_expiry_timestamp_seconds",
             "Earliest expiry time of the TLS certificates, CAs and revocation lists.", {{"certificate", "site"}})
      .set(static_cast<double>(std::ranges::min(*all, {}, &x509::Certificate::valid_until_s).valid_until_s));
}

Gauge& link_up_metric(Registry& metrics, const std::string& to) {
  return metrics.gauge("hanse_link_up", "1 if the site link to this process is up.", {{"to", to}});
}

void run_link(const std::shared_ptr<net::Link>& link, const LinkSide& side, std::string label,
              std::function<void(const Error& why, bool was_open)> on_closed) {
  std::make_shared<SiteLink>(link, side, std::move(label))->start(std::move(on_closed));
}

}  // namespace hanse::site
