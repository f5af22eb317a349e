// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/shared_data.hpp"

#include <sys/stat.h>

#include "node/config/paths.hpp"
#include "server/console/database.hpp"

namespace hanse::console {

SharedData::SharedData(std::string console_folder)
    : folder_(std::move(console_folder)), path_(folder_ + "/console.db") {}

SharedData::~SharedData() = default;

void SharedData::use(Database* of_console) {
  own_.reset();
  database_ = of_console;
}

Result<void> SharedData::open() {
  if (database_ != nullptr) return {};
  ::mkdir(folder_.c_str(), S_IRWXU);  // Database::open() reports any failure.
  own_ = TRY(Database::open(path_));
  database_ = own_.get();
  return {};
}

Result<std::optional<std::string>> SharedData::read() {
  if (database_ == nullptr && !node::path_exists(path_) && !node::path_exists(path_ + ".enc"))
    return std::optional<std::string>();
  TRY(open());
  return database_->export_shared();
}

Result<void> SharedData::write(const std::string& text, bool keeps_old) {
  TRY(open());
  return database_->import_shared(text, keeps_old);
}

}  // namespace hanse::console
