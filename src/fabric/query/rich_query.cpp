// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/rich_query.hpp"

#include <re2/re2.h>

#include <algorithm>

#include "fabric/query/collation.hpp"

namespace hanse::fabric {

using FieldPath = std::vector<std::string>;

// Negations stand at the leaves, as in CouchDB: only `$exists: false` matches a field that is missing.
struct RichQuery::Condition {
  enum class Kind : std::uint8_t {
    all,
    any,
    eq,
    lt,
    gt,
    lte,
    gte,
    in,
    has_all,
    exists,
    type,
    size,
    mod,
    regex,
    prefix,
    some_item,
    each_item
  };
  Kind kind = Kind::all;
  bool is_negated = false;
  FieldPath path;
  Json operand;
  std::vector<std::string> keys;  // the collation key of the operand, or of its items in order
  std::shared_ptr<const re2::RE2> pattern;
  std::vector<Condition> below;
};

namespace {

using Condition = RichQuery::Condition;
using Kind = Condition::Kind;

constexpr std::size_t kQueryBytesMax = 1u << 20, kPathSizeMax = 100, kPathBytesMax = 1000;
constexpr std::size_t kConditionCountMax = 10'000, kPatternCountMax = 100, kFieldCountMax = 256;
constexpr std::int64_t kPatternBytesMax = 256u << 10;
constexpr char kBeyond = '\xff';  // no collation key begins with it

struct Operator {
  std::string_view name;
  Kind kind;
  bool is_negated = false;
  Json::value_t needs = Json::value_t::null;  // null: any operand
};
constexpr Operator kOperators[] = {{"$eq", Kind::eq},
                                   {"$ne", Kind::eq, true},
                                   {"$lt", Kind::lt},
                                   {"$lte", Kind::lte},
                                   {"$gt", Kind::gt},
                                   {"$gte", Kind::gte},
                                   {"$in", Kind::in, false, Json::value_t::array},
                                   {"$nin", Kind::in, true, Json::value_t::array},
                                   {"$all", Kind::has_all, false, Json::value_t::array},
                                   {"$exists", Kind::exists, false, Json::value_t::boolean},
                                   {"$type", Kind::type, false, Json::value_t::string},
                                   {"$size", Kind::size, false, Json::value_t::number_unsigned},
                                   {"$mod", Kind::mod, false, Json::value_t::array},
                                   {"$regex", Kind::regex, false, Json::value_t::string},
                                   {"$beginsWith", Kind::prefix, false, Json::value_t::string},
                                   {"$elemMatch", Kind::some_item, false, Json::value_t::object},
                                   {"$allMatch", Kind::each_item, false, Json::value_t::object}};

FieldPath path_of(std::string_view name, FieldPath path = {}) {
  path.emplace_back();
  for (std::size_t i = 0; i < name.size(); ++i) {
    if (name[i] == '.') path.emplace_back();
    else path.back().push_back(name[i] == '\\' && i + 1 < name.size() ? name[++i] : name[i]);
  }
  return path;
}

const Json* field_of(const Json& document, const FieldPath& path) {
  const Json* at = &document;
  for (const std::string& name : path) {
    char* end = nullptr;
    const std::size_t place = std::strtoul(name.c_str(), &end, 10);
    if (at->is_array() && !name.empty() && *end == 0 && place < at->size()) at = &(*at)[place];
    else if (const auto found = at->find(name); found != at->end()) at = &*found;
    else return nullptr;
  }
  return at;
}

std::vector<std::string> sorted_keys_of(const Json& items) {
  std::vector<std::string> keys;
  std::ranges::transform(items, std::back_inserter(keys), collation_key);
  std::ranges::sort(keys);
  keys.erase(std::ranges::unique(keys).begin(), keys.end());
  return keys;
}

Result<void> check_path(const FieldPath& path) {
  std::size_t bytes = 0;
  for (const std::string& name : path) bytes += name.size();
  if (path.size() <= kPathSizeMax && bytes <= kPathBytesMax) return {};
  return fail(Code::bad_request, "a field is more than {} deep, or its name has more than {} bytes", kPathSizeMax,
              kPathBytesMax);
}

// What one selector has taken so far.
struct Counts {
  std::size_t conditions = 0, patterns = 0;
};

Result<Condition> compile(const Json& selector, const FieldPath& path, bool is_negated, Counts& counts);

Result<Condition> compile_leaf(const std::string& name, const Json& operand, const FieldPath& path, bool is_negated,
                               Counts& counts) {
  const auto* known = std::ranges::find(kOperators, name, &Operator::name);
  if (known == std::end(kOperators)) return fail(Code::bad_request, "invalid operator: {:.100}", name);
  const auto bad_operand = fail(Code::bad_request, "bad argument for operator {}", name);
  if (known->needs != Json::value_t::null && operand.type() != known->needs) return bad_operand;
  Condition leaf{known->kind, is_negated != known->is_negated, path};
  if (known->needs != Json::value_t::object) leaf.operand = operand;
  if (leaf.kind == Kind::in || leaf.kind == Kind::has_all) {
    leaf.keys = sorted_keys_of(operand);
  } else if (leaf.kind == Kind::mod) {
    if (operand.size() != 2 || !operand[0].is_number_integer() || !operand[1].is_number_integer() ||
        operand[0].get<std::int64_t>() <= 0)
      return bad_operand;
  } else if (leaf.kind == Kind::regex) {
    if (++counts.patterns > kPatternCountMax)
      return fail(Code::bad_request, "a selector has {} of $regex at most", kPatternCountMax);
    re2::RE2::Options options(re2::RE2::Quiet);
    options.set_max_mem(kPatternBytesMax);
    leaf.pattern = std::make_shared<re2::RE2>(operand.get<std::string>(), options);
    if (!leaf.pattern->ok())
      return fail(Code::bad_request, "bad argument for operator $regex: {}", leaf.pattern->error());
  } else if (leaf.kind == Kind::some_item || leaf.kind == Kind::each_item) {
    auto inner = compile(operand, {}, false, counts);
    if (!inner) return inner;
    leaf.below.push_back(std::move(*inner));
  } else {
    leaf.keys = {collation_key(operand)};
  }
  return leaf;
}

Result<Condition> compile_member(const std::string& name, const Json& operand, const FieldPath& path, bool is_negated,
                                 Counts& counts) {
  if (!name.starts_with('$')) return compile(operand, path_of(name, path), is_negated, counts);
  if (name == "$not") return compile(operand, path, !is_negated, counts);
  if (name != "$and" && name != "$or" && name != "$nor") return compile_leaf(name, operand, path, is_negated, counts);
  if (!operand.is_array()) return fail(Code::bad_request, "bad argument for operator {}", name);
  is_negated ^= name == "$nor";
  Condition gate{(name == "$and") != is_negated || operand.empty() ? Kind::all : Kind::any};
  for (const Json& item : operand) {
    auto one = compile(item, path, is_negated, counts);
    if (!one) return one;
    gate.below.push_back(std::move(*one));
  }
  return gate;
}

Result<Condition> compile(const Json& selector, const FieldPath& path, bool is_negated, Counts& counts) {
  if (const auto good = check_path(path); !good) return pass(good);
  if (++counts.conditions > kConditionCountMax)
    return fail(Code::bad_request, "a selector has {} conditions at most: use $in for lists", kConditionCountMax);
  if (!selector.is_object() || (selector.empty() && !path.empty()))
    return compile_leaf("$eq", selector, path, is_negated, counts);
  Condition gate{is_negated ? Kind::any : Kind::all};
  for (const auto& [name, operand] : selector.items()) {
    auto one = compile_member(name, operand, path, is_negated, counts);
    if (!one) return one;
    gate.below.push_back(std::move(*one));
  }
  return gate;
}

bool holds(const Condition& condition, const Json& document);

bool leaf_holds(const Condition& leaf, const Json& value) {
  const auto is_listed = [&](const Json& one) { return std::ranges::binary_search(leaf.keys, collation_key(one)); };
  const auto matches = [&](const Json& item) { return holds(leaf.below.front(), item); };
  const auto* text = value.get_ptr<const std::string*>();
  switch (leaf.kind) {
    case Kind::eq:
      return collation_key(value) == leaf.keys.front();
    case Kind::lt:
      return collation_key(value) < leaf.keys.front();
    case Kind::gt:
      return collation_key(value) > leaf.keys.front();
    case Kind::lte:
      return collation_key(value) <= leaf.keys.front();
    case Kind::gte:
      return collation_key(value) >= leaf.keys.front();
    case Kind::in:
      return is_listed(value) || (value.is_array() && std::ranges::any_of(value, is_listed));
    case Kind::has_all:
      return value.is_array() && !leaf.keys.empty() && std::ranges::includes(sorted_keys_of(value), leaf.keys);
    case Kind::type:
      return leaf.operand == value.type_name();
    case Kind::size:
      return value.is_array() && leaf.operand == value.size();
    case Kind::mod:
      return value.is_number_integer() &&
             leaf.operand[1] == value.get<std::int64_t>() % leaf.operand[0].get<std::int64_t>();
    case Kind::regex:
      return text && re2::RE2::PartialMatch(*text, *leaf.pattern);
    case Kind::prefix:
      return text && text->starts_with(leaf.operand.get_ref<const std::string&>());
    case Kind::some_item:
      return value.is_array() && std::ranges::any_of(value, matches);
    default:
      return value.is_array() && !value.empty() && std::ranges::all_of(value, matches);
  }
}

bool holds(const Condition& condition, const Json& document) {
  const auto matches = [&](const Condition& one) { return holds(one, document); };
  if (condition.kind == Kind::all) return std::ranges::all_of(condition.below, matches);
  if (condition.kind == Kind::any) return std::ranges::any_of(condition.below, matches);
  const Json* value = field_of(document, condition.path);
  if (condition.kind == Kind::exists) return (condition.operand == (value != nullptr)) != condition.is_negated;
  return value && leaf_holds(condition, *value) != condition.is_negated;
}

// What every match says of one field.
struct Bounds {
  bool exists = false;
  std::string equal, low, high;

  void narrow(const Condition& condition, const FieldPath& path) {
    if (condition.kind == Kind::all)
      for (const Condition& one : condition.below) narrow(one, path);
    if (condition.path != path) return;
    exists |= condition.kind != Kind::exists || condition.operand != condition.is_negated;
    if (condition.is_negated) return;
    if (condition.kind == Kind::eq) equal = condition.keys.front();
    if (condition.kind == Kind::gt || condition.kind == Kind::gte) low = condition.keys.front();
    if (condition.kind == Kind::lt || condition.kind == Kind::lte) high = condition.keys.front();
  }
};

// Each item is a name, or {name: "asc" | "desc"}.
Result<FieldNames> names_in(const Json& list, std::string_view what, std::size_t* descending_count = nullptr) {
  if (list.size() > kFieldCountMax) return fail(Code::bad_request, "`{}` has {} fields at most", what, kFieldCountMax);
  FieldNames names;
  for (const Json& item : list) {
    const bool has_direction =
        item.is_object() && item.size() == 1 && (item.front() == "asc" || item.front() == "desc");
    if (!list.is_array() || (!item.is_string() && !has_direction))
      return fail(Code::bad_request, "`{}` must be a list of fields", what);
    names.push_back(has_direction ? item.begin().key() : item.get<std::string>());
    if (const auto good = check_path(path_of(names.back())); !good) return pass(good);
    if (descending_count && has_direction && item.front() == "desc") ++*descending_count;
  }
  return names;
}

std::optional<Json> document_of(std::string_view key, std::string_view value) {
  auto document = parse_object(value);
  if (document) (*document)["_id"] = key;
  return document;
}

std::optional<std::string> keys_of(const Json& document, const FieldNames& names) {
  std::string keys;
  for (const std::string& name : names) {
    const Json* value = field_of(document, path_of(name));
    if (!value) return std::nullopt;
    keys += collation_key(*value);
  }
  return keys;
}

std::string only_fields(const Json& document, const FieldNames& names) {
  Json shown = Json::object();
  for (const std::string& name : names) {
    const FieldPath path = path_of(name);
    const Json* value = field_of(document, path);
    if (!value || path.front() == "_id") continue;
    Json* at = &shown;
    for (const std::string& step : path)
      if (at) at = at->is_object() || at->is_null() ? &(*at)[step] : nullptr;
    if (at) *at = *value;
  }
  return shown.dump();
}

}  // namespace

Result<FieldNames> parse_index(std::string_view text) {
  auto file = parse_object(text);
  if (!file || !(*file)["index"].is_object())
    return fail(Code::bad_config, "it is no JSON object with a member `index`");
  auto names = names_in((*file)["index"]["fields"], "fields");
  if (names && names->empty()) return fail(Code::bad_config, "the index has no fields");
  return names;
}

std::optional<std::string> index_entry(const FieldNames& fields, std::string_view key, std::string_view value) {
  const auto document = document_of(key, value);
  return document ? keys_of(*document, fields) : std::nullopt;
}

Result<RichQuery> RichQuery::parse(std::string_view text) {
  auto json = text.size() <= kQueryBytesMax ? parse_object(text) : std::nullopt;
  if (!json)
    return fail(Code::bad_request, "a query is a JSON object of up to 1 MiB, nested {} deep at most", kJsonDepthMax);
  if (!(*json)["selector"].is_object()) return fail(Code::bad_request, "the query has no object `selector`");
  if (json->value("skip", Json(0)) != 0) return fail(Code::bad_request, "`skip` is not supported: use pagination");
  std::size_t descending_count = 0;
  Counts counts;
  auto selector = compile((*json)["selector"], {}, false, counts);
  auto sorted = selector ? names_in((*json)["sort"], "sort", &descending_count) : pass(selector);
  auto shown = sorted ? names_in((*json)["fields"], "fields") : sorted;
  if (!shown) return pass(shown);
  if (descending_count != 0 && descending_count != sorted->size())
    return fail(Code::bad_request, "all fields of `sort` must have one direction");
  RichQuery query;
  query.selector_ = std::make_shared<const Condition>(std::move(*selector));
  query.sorted_ = std::move(*sorted), query.shown_ = std::move(*shown), query.is_descending_ = descending_count != 0;
  return query;
}

std::optional<RichQuery::Match> RichQuery::match(std::string_view key, std::string_view value) const {
  const auto document = document_of(key, value);
  auto order = document && holds(*selector_, *document) ? keys_of(*document, sorted_) : std::nullopt;
  if (!order) return std::nullopt;
  return Match{std::move(*order), shown_.empty() ? std::string(value) : only_fields(*document, shown_)};
}

std::optional<IndexRange> RichQuery::range_in(const FieldNames& index) const {
  IndexRange range{.last = {kBeyond}};
  std::size_t sorted_count = 0;
  bool is_prefix = true, keeps_order = true;
  for (const std::string& name : index) {
    Bounds bounds;
    bounds.narrow(*selector_, path_of(name));
    if (!bounds.exists && std::ranges::count(sorted_, name) == 0) return std::nullopt;
    if (sorted_count < sorted_.size() && sorted_[sorted_count] == name) ++sorted_count;
    else if (sorted_count < sorted_.size() && bounds.equal.empty()) keeps_order = false;
    if (!is_prefix) continue;
    is_prefix = !bounds.equal.empty();
    range.last = range.first + (is_prefix ? bounds.equal : bounds.high) + kBeyond;
    range.first += is_prefix ? bounds.equal : bounds.low;
    range.selectivity += is_prefix ? 3 : int{!bounds.low.empty()} + int{!bounds.high.empty()};
  }
  range.gives_order = keeps_order && sorted_count == sorted_.size();
  return range;
}

}  // namespace hanse::fabric
