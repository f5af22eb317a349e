// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keys in their order, as rows: the state reads rows one by one, and range conditions and listings need what comes next.
// A B+ tree whose pages are rows. A page that has become empty is taken out; pages are not merged, so that a change
// writes one page, and seldom more.
#pragma once

#include <functional>
#include <string>

#include "computing/precompiled/contract.hpp"

namespace hanse::precompiled {

class OrderedKeys {
 public:
  // Of a table or folder. `call` outlives it.
  OrderedKeys(Call& call, std::string_view path) : call_(call), table_(fmt::format("keys of {}", path)) {}

  Result<void> insert(std::string_view key);  // which is not there
  Result<void> erase(std::string_view key);   // which is
  Result<std::uint64_t> size();

  // From `first` on, in order, until `visit` answers false. It changes nothing here.
  using Visit = std::function<Result<bool>(const std::string& key)>;
  Result<void> walk(std::string_view first, const Visit& visit);

 private:
  using PageId = std::uint64_t;
  struct Head {
    std::uint64_t size = 0;  // keys
    PageId root = 0;
    PageId last = 0;         // id given to a page
    static void fields(auto& self, auto&& field) { field(1, self.size), field(2, self.root), field(3, self.last); }
  };
  struct Page {
    PageId id = 0;
    std::vector<std::string> keys;  // above the leaves: the least of each page below; that of the first is not read
    std::vector<PageId> below;      // none: a leaf
    static void fields(auto& self, auto&& field) { field(1, self.keys), field(2, self.below); }
  };
  struct Step {
    Page page;
    std::size_t place = 0;          // of the next step's page in this one
  };

  Result<Head> head();
  Result<void> put(const Head& head);
  Result<Page> page(PageId id);
  Result<void> put(const Page& page);
  Result<std::vector<Step>> path_to(std::string_view key, PageId root);
  Result<void> split(std::vector<Step>& path, Head& head);
  Result<bool> walk(const Page& page, std::string_view first, const Visit& visit);

  Call& call_;
  const std::string table_;
};

}  // namespace hanse::precompiled
