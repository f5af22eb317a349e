// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/page_files.hpp"

#include <fmt/format.h>
#include <zlib.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <ranges>

#include "base/bytes.hpp"
#include "base/check.hpp"
#include "os/own_program.hpp"

extern "C" const char hanse_page_begin[], hanse_page_end[];  // cmake/page.cmake

namespace hanse::console {
namespace {

namespace fs = std::filesystem;

struct PackedFile {
  std::string_view gzip;
  std::uint32_t size = 0;
};

std::optional<PackedFile> find_packed(std::string_view name) {
  for (std::string_view rest(hanse_page_begin, hanse_page_end); !rest.empty();) {
    const std::string_view its_name = rest.substr(0, rest.find('\0'));
    const BytesView sizes = as_bytes(rest.substr(its_name.size() + 1, 8));
    const std::string_view gzip = rest.substr(its_name.size() + 1 + sizes.size(), read_be<std::uint32_t>(sizes.data()));
    if (its_name == name) return PackedFile{gzip, read_be<std::uint32_t>(&sizes[4])};
    rest.remove_prefix(its_name.size() + 1 + sizes.size() + gzip.size());
  }
  return std::nullopt;
}

std::string unpacked(const PackedFile& file) {
  constexpr int kGzipWindow = 16 + MAX_WBITS;
  std::string text(file.size, '\0');
  z_stream stream{.next_in = const_cast<Bytef*>(as_bytes(file.gzip).data()),
                  .avail_in = static_cast<uInt>(file.gzip.size()),
                  .next_out = reinterpret_cast<Bytef*>(text.data()),
                  .avail_out = file.size};
  CHECK(inflateInit2(&stream, kGzipWindow) == Z_OK);
  CHECK(inflate(&stream, Z_FINISH) == Z_STREAM_END);
  inflateEnd(&stream);
  return text;
}

const char* media_type(std::string_view name) {
  if (name.ends_with(".js")) return "text/javascript; charset=utf-8";
  if (name.ends_with(".css")) return "text/css; charset=utf-8";
  if (name.ends_with(".wasm")) return "application/wasm";
  if (name.ends_with(".html")) return "text/html; charset=utf-8";
  return name.ends_with(".svg") ? "image/svg+xml" : "text/plain; charset=utf-8";
}

}  // namespace

net::HttpResponse plain_response(int status, std::string_view text) {
  return {.status = status, .content_type = "text/plain; charset=utf-8", .body = fmt::format("{}\n", text)};
}

// Styles may be inline: the libraries of widgets and of the editor write theirs as they run.
std::vector<net::HttpField> security_fields(const std::vector<std::string>& signers) {
  return {{"Content-Security-Policy",
           fmt::format("default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self' 'unsafe-inline'; "
                       "img-src 'self' data:; "
                       "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; connect-src 'self' {}",
                       fmt::join(signers, " "))},
          {"X-Content-Type-Options", "nosniff"},
          {"Referrer-Policy", "same-origin"}};
}

net::HttpResponse page_file(const net::HttpRequest& request, std::string_view path) {
  const std::string_view name = path == "/" ? "index.html" : path.substr(1);
  const auto file = find_packed(name);
  if (!file) return plain_response(404, "page not found; try /, /api/v1, /metrics, /healthz, /readyz or /problems");
  const bool takes_gzip = request.field("Accept-Encoding").contains("gzip");
  // The name of an asset changes with its content.
  net::HttpResponse response{
      .content_type = media_type(name),
      .fields = {{"Cache-Control", name.starts_with("assets/") ? "max-age=31536000, immutable" : "no-cache"},
                 {"Vary", "Accept-Encoding"}},
      .body = takes_gzip ? std::string(file->gzip) : unpacked(*file)};
  if (takes_gzip) response.fields.push_back({"Content-Encoding", "gzip"});
  return response;
}

net::HttpResponse compiler_file(const net::HttpRequest& request, std::string_view path) {
  const std::string_view name = path.substr(kCompilerPath.size());
  if (name != "soljson.js" && name != "LICENSE") return plain_response(404, "file not found");
  std::error_code failed;
  const fs::path file = bundled_directory("solc") / name;
  if (const std::uintmax_t size = fs::file_size(file, failed); !failed) {
    const std::string tag =
        fmt::format("\"{}-{}\"", size, fs::last_write_time(file, failed).time_since_epoch().count());
    net::HttpResponse response{.content_type = media_type(name),
                               .fields = {{"ETag", tag}, {"Cache-Control", "no-cache"}}};
    if (request.field("If-None-Match") == tag) {
      response.status = 304;
      return response;
    }
    response.body.resize(size);
    if (std::ifstream(file, std::ios::binary).read(response.body.data(), std::ssize(response.body))) return response;
  }
  return plain_response(
      404, "Solidity compiler not found; install it in solc/ or ../share/hanse/solc, relative to the hanse binary");
}

std::optional<std::string> explorer_location(std::string_view path, std::string_view group) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '/' || c == '-' || c == '_' || c == '.';
  };
  if (!std::ranges::all_of(path, is_plain)) return std::nullopt;
  std::vector<std::string_view> parts;
  for (const auto part : std::views::split(path, '/'))
    if (!part.empty()) parts.emplace_back(part.begin(), part.end());
  if (parts.size() >= 2 && parts[0] == "groups") {
    group = parts[1];
    parts.erase(parts.begin(), parts.begin() + 2);
    if (parts.empty()) return fmt::format("/#/{}/", group);
  }
  if (parts.size() != 2) return std::nullopt;
  const std::string_view kind = parts[0], id = parts[1];
  if (kind == "tx") return fmt::format("/#/{}/transaction/{}", group, id);
  if (kind == "address" || kind == "token") return fmt::format("/#/{}/address/{}", group, id);
  if (kind != "block") return std::nullopt;
  return fmt::format("/#/{}/{}{}", group, id.starts_with("0x") ? "search?text=" : "block/", id);
}

}  // namespace hanse::console
