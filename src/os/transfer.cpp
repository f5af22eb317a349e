// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/transfer.hpp"

#include <curl/curl.h>

#include <array>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <memory>
#include <mutex>

#include "base/check.hpp"
#include "os/shared_library.hpp"

namespace hanse {
namespace {

struct CurlLibrary : SharedLibrary {
  CurlLibrary() : SharedLibrary("libcurl.so.4", "libcurl4", "libcurl") {}

  SHARED_FUNCTION(curl_easy_cleanup);
  SHARED_FUNCTION(curl_easy_getinfo);
  SHARED_FUNCTION(curl_easy_init);
  SHARED_FUNCTION(curl_easy_setopt);
  SHARED_FUNCTION(curl_easy_strerror);
  SHARED_FUNCTION(curl_global_init);
  SHARED_FUNCTION(curl_multi_add_handle);
  SHARED_FUNCTION(curl_multi_cleanup);
  SHARED_FUNCTION(curl_multi_info_read);
  SHARED_FUNCTION(curl_multi_init);
  SHARED_FUNCTION(curl_multi_perform);
  SHARED_FUNCTION(curl_multi_poll);
  SHARED_FUNCTION(curl_multi_remove_handle);
  SHARED_FUNCTION(curl_multi_wakeup);
  SHARED_FUNCTION(curl_slist_append);
  SHARED_FUNCTION(curl_slist_free_all);
};

// A failure is not remembered: a node that was out of descriptors or memory must still send its later alerts.
Result<const CurlLibrary*> load_curl() {
  static std::mutex mutex;
  static std::optional<CurlLibrary> loaded;
  const std::lock_guard lock(mutex);
  if (loaded) return &*loaded;
  CurlLibrary library;
  TRY(library.status());
  const CURLcode initialised = library.curl_global_init(CURL_GLOBAL_DEFAULT);
  CHECK(initialised == CURLE_OK);
  return &loaded.emplace(std::move(library));
}

template <class T, class Return = void>
using CurlHandle = std::unique_ptr<T, Return (*)(T*)>;

class CurlTransfer {
 public:
  CurlTransfer(const CurlLibrary& api, const TransferRequest& request)
      : api_(api), request_(request), unsent_(request.body) {
    CHECK(easy_ != nullptr);
    set(CURLOPT_ERRORBUFFER, message_.data());
    set(CURLOPT_URL, request.url.c_str());
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_QUICK_EXIT, 1L);  // A hanging DNS lookup must not outlast the timeout.
    set(CURLOPT_TIMEOUT, long{request.timeout.count()});
    set(CURLOPT_WRITEFUNCTION, &on_receive);
    set(CURLOPT_WRITEDATA, this);
    if (!request.uses_curl_environment) set(CURLOPT_PROXY, "");
    if (!request.login.empty()) set(CURLOPT_USERPWD, request.login.c_str());
    if (!request.resolve.empty()) set_list(CURLOPT_RESOLVE, {request.resolve});
    configure_tls();
    if (request.mail) configure_mail(*request.mail);
    else configure_http();
  }
  CurlTransfer(const CurlTransfer&) = delete;
  CurlTransfer& operator=(const CurlTransfer&) = delete;

  std::expected<TransferResponse, TransferError> run(const std::stop_token& stop) {
    const CURLcode code = setup_error_ == CURLE_OK ? perform(stop) : setup_error_;
    if (code == CURLE_OK || response_.is_truncated) {
      response_.status = static_cast<int>(info(CURLINFO_RESPONSE_CODE));
      return std::move(response_);
    }
    const std::string message = message_.front() != '\0' ? message_.data() : api_.curl_easy_strerror(code);
    return std::unexpected(TransferError{classify(code, message).error(),
                                         fmt::format("curl: ({}) {}", static_cast<int>(code), message),
                                         info(CURLINFO_SSL_VERIFYRESULT)});
  }

 private:
  void set(CURLoption option, auto value) {
    if (setup_error_ == CURLE_OK) setup_error_ = api_.curl_easy_setopt(easy_.get(), option, value);
  }
  void set_list(CURLoption option, const std::vector<std::string>& items) {
    curl_slist* list = nullptr;
    for (const std::string& item : items) {
      list = api_.curl_slist_append(list, item.c_str());
      CHECK(list != nullptr);
    }
    lists_.emplace_back(list, api_.curl_slist_free_all);
    set(option, list);
  }
  long info(CURLINFO what) const {
    long value = 0;
    api_.curl_easy_getinfo(easy_.get(), what, &value);
    return value;
  }

  void configure_tls() {
    set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
    if (!request_.ca_pem.empty()) {
      std::string pem = request_.ca_pem;
      curl_blob blob{pem.data(), pem.size(), CURL_BLOB_COPY};
      set(CURLOPT_CAINFO_BLOB, &blob);
      set(CURLOPT_CAINFO, nullptr);
      set(CURLOPT_CAPATH, nullptr);
      return;
    }
    // The libcurl that the archive and the wheel carry knows only Debian's paths.
    const auto bundle = find_ca_bundle("/");
    const char* file = bundle ? bundle->c_str() : nullptr;
    set(CURLOPT_PROXY_CAINFO, file);
    if (!request_.ca_file.empty()) {
      set(CURLOPT_CAINFO, request_.ca_file.c_str());
      return;
    }
    if (const char* named = non_empty_variable("SSL_CERT_FILE")) file = named;
    if (const char* named = non_empty_variable("CURL_CA_BUNDLE"); named && request_.uses_curl_environment) file = named;
    set(CURLOPT_CAINFO, file);
    if (const char* directory = non_empty_variable("SSL_CERT_DIR")) set(CURLOPT_CAPATH, directory);
  }

  void configure_http() {
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    // A connection carries only one request, so HTTP/2 would gain nothing.
    set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
    set(CURLOPT_USERAGENT, "curl/" LIBCURL_VERSION);
    set(CURLOPT_FAILONERROR, long{request_.fails_on_http_error});
    set_list(CURLOPT_HTTPHEADER, request_.headers);
    if (request_.is_get) return;
    set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request_.body.size()));
    set(CURLOPT_POSTFIELDS, request_.body.data());
  }

  void configure_mail(const MailEnvelope& mail) {
    set(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    set(CURLOPT_SERVER_RESPONSE_TIMEOUT, long{request_.timeout.count()});  // CURLOPT_TIMEOUT does not cover QUIT.
    set(CURLOPT_USE_SSL, long{mail.requires_tls ? CURLUSESSL_ALL : CURLUSESSL_TRY});
    if (!mail.requires_tls) {
      set(CURLOPT_SSL_VERIFYPEER, 0L);
      set(CURLOPT_SSL_VERIFYHOST, 0L);
    }
    set(CURLOPT_MAIL_FROM, mail.from.c_str());
    set_list(CURLOPT_MAIL_RCPT, mail.recipients);
    set(CURLOPT_MAIL_RCPT_ALLLOWFAILS, 1L);
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_READFUNCTION, &on_send);
    set(CURLOPT_READDATA, this);
  }

  // Unlike curl_easy_perform(), the multi interface can be woken by a stop request.
  CURLcode perform(const std::stop_token& stop) {
    constexpr int kPollMs = 1000;
    const CurlHandle<CURLM, CURLMcode> multi(api_.curl_multi_init(), api_.curl_multi_cleanup);
    if (!multi || api_.curl_multi_add_handle(multi.get(), easy_.get()) != CURLM_OK) return CURLE_FAILED_INIT;
    const std::stop_callback wake(stop, [&] { api_.curl_multi_wakeup(multi.get()); });
    int count = 0;
    while (!stop.stop_requested()) {
      if (api_.curl_multi_perform(multi.get(), &count) != CURLM_OK || count == 0) break;
      if (api_.curl_multi_poll(multi.get(), nullptr, 0, kPollMs, nullptr) != CURLM_OK) break;
    }
    CURLcode code = stop.stop_requested() ? CURLE_OPERATION_TIMEDOUT : CURLE_UNRECOVERABLE_POLL;
    if (const CURLMsg* done = api_.curl_multi_info_read(multi.get(), &count)) code = done->data.result;
    api_.curl_multi_remove_handle(multi.get(), easy_.get());
    return code;
  }

  std::unexpected<Error> classify(CURLcode code, const std::string& message) const {
    const auto reason = static_cast<int>(info(CURLINFO_OS_ERRNO));
    switch (code) {
      case CURLE_COULDNT_RESOLVE_HOST:
        return fail(Code::unreachable, "host not found: {}", message);
      case CURLE_OPERATION_TIMEDOUT:
        return fail(Code::timeout, "no response within {} s", request_.timeout.count());
      case CURLE_PEER_FAILED_VERIFICATION:
      case CURLE_SSL_CACERT_BADFILE:
        return fail(Code::bad_certificate, "{}", message);
      case CURLE_SSL_CONNECT_ERROR:
        return fail(Code::bad_frame, "TLS: {}", message);
      case CURLE_UNSUPPORTED_PROTOCOL:
      case CURLE_WEIRD_SERVER_REPLY:
        return fail(Code::bad_frame, "the response is not HTTP");
      case CURLE_GOT_NOTHING:
      case CURLE_PARTIAL_FILE:
        return fail(Code::bad_frame, "the response is truncated");
      default:
        return fail(Code::unreachable, "the server cannot be reached: {}",
                    reason != 0 ? std::strerror(reason) : message);
    }
  }

  static const char* non_empty_variable(const char* name) {
    const char* value = std::getenv(name);
    return value != nullptr && *value != '\0' ? value : nullptr;
  }

  // Accepting fewer bytes than were offered aborts the transfer.
  static std::size_t on_receive(char* data, std::size_t size, std::size_t count, void* context) {
    auto& self = *static_cast<CurlTransfer*>(context);
    const std::size_t accepted = std::min(size * count, self.request_.response_bytes_max - self.response_.body.size());
    self.response_.body.append(data, accepted);
    self.response_.is_truncated = accepted < size * count;
    return accepted;
  }

  static std::size_t on_send(char* buffer, std::size_t size, std::size_t count, void* context) {
    std::string_view& unsent = static_cast<CurlTransfer*>(context)->unsent_;
    const std::size_t copied = unsent.copy(buffer, size * count);
    unsent.remove_prefix(copied);
    return copied;
  }

  const CurlLibrary& api_;
  const TransferRequest& request_;
  std::string_view unsent_;
  TransferResponse response_;
  std::array<char, CURL_ERROR_SIZE> message_{};
  std::vector<CurlHandle<curl_slist>> lists_;
  CURLcode setup_error_ = CURLE_OK;
  // Destroyed first, because it points into the members above.
  CurlHandle<CURL> easy_{api_.curl_easy_init(), api_.curl_easy_cleanup};
};

}  // namespace

std::expected<TransferResponse, TransferError> transfer(const TransferRequest& request, const std::stop_token& stop) {
  const auto api = load_curl();
  if (!api) return std::unexpected(TransferError{api.error(), api.error().text});
  return CurlTransfer(**api, request).run(stop);
}

std::optional<std::string> find_ca_bundle(const std::string& root) {
  constexpr std::array kBundles{
      "etc/ssl/certs/ca-certificates.crt",                 // Debian, Ubuntu, Arch
      "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // Fedora, RHEL, openEuler
      "etc/pki/tls/certs/ca-bundle.crt",                   // their older name
      "etc/ssl/ca-bundle.pem",                             // SUSE
      "etc/ssl/cert.pem",
  };
  std::error_code ignored;
  for (const char* name : kBundles)
    if (const auto path = std::filesystem::path(root) / name; std::filesystem::exists(path, ignored))
      return path.string();
  return std::nullopt;
}

}  // namespace hanse
