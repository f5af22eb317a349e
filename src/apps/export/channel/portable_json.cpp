// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/channel/portable_json.hpp"

#include <nlohmann/json.hpp>
#include <set>

#include "apps/export/model/values.hpp"
#include "base/display/clean_text.hpp"

namespace hanse::exporter {
namespace {

constexpr std::size_t kJsonLevelsMax = 30;       // MariaDB's limit is 31.
constexpr std::size_t kJsonKeySizeMax = 65'535;  // MySQL's limit
constexpr std::size_t kJsonNumberSizeMax = 100;
constexpr std::size_t kExponentDigitsMax = 2;  // PostgreSQL writes a number out in full.

class PortabilityCheck final : public nlohmann::json_sax<nlohmann::json> {
 public:
  bool null() override { return true; }
  bool boolean(bool) override { return true; }
  bool number_integer(number_integer_t) override { return true; }
  bool number_unsigned(number_unsigned_t) override { return true; }
  bool number_float(number_float_t, const string_t& text) override {
    const std::size_t exponent = text.find_first_of("0123456789", text.find_first_of("eE"));
    if (exponent != std::string::npos && text.size() - exponent > kExponentDigitsMax) return false;
    return text.size() <= kJsonNumberSizeMax;
  }
  bool string(string_t& text) override { return !text.contains('\0'); }
  bool binary(binary_t&) override { return false; }
  bool key(string_t& name) override {
    return name.size() <= kJsonKeySizeMax && string(name) && keys_by_level_.back().insert(name).second;
  }
  bool start_object(std::size_t) override {
    keys_by_level_.emplace_back();
    return keys_by_level_.size() <= kJsonLevelsMax;
  }
  bool end_object() override {
    keys_by_level_.pop_back();
    return true;
  }
  bool start_array(std::size_t size) override { return start_object(size); }
  bool end_array() override { return end_object(); }
  bool parse_error(std::size_t, const std::string&, const nlohmann::json::exception&) override { return false; }

 private:
  std::vector<std::set<std::string>> keys_by_level_;
};

}  // namespace

bool is_portable_json(std::string_view bytes) {
  // The parser skips a byte-order mark and stops at NUL, but databases reject both.
  if (bytes.starts_with("\uFEFF") || !is_clean_text(bytes)) return false;
  PortabilityCheck check;
  return nlohmann::json::sax_parse(bytes, &check);
}

}  // namespace hanse::exporter
