// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A session with a token (PKCS #11 2.40), logged in as its user. The vendor's module is loaded at the first session and
// stays loaded. It is initialised while it has a session, because some modules find a token that came back only then.
// One thread uses a session at a time, and any call may block for ever: pkcs11_token.hpp is what other code calls.
#pragma once

#include <p11-kit/pkcs11.h>

#include <memory>
#include <optional>
#include <vector>

#include "base/bytes.hpp"
#include "keys/device/pkcs11_uri.hpp"

namespace hanse::pkcs11 {

// Converts any code but CKR_OK to an `unreachable` error that names the function and the code.
Result<void> checked(std::string_view function, CK_RV code);

// Attributes of an object. It borrows the values, and owns nothing but its list.
class Template {
 public:
  Template& bytes(CK_ATTRIBUTE_TYPE type, BytesView value);
  Template& number(CK_ATTRIBUTE_TYPE type, const CK_ULONG& value);
  Template& number(CK_ATTRIBUTE_TYPE type, CK_ULONG&& value) = delete;
  Template& flags(std::initializer_list<CK_ATTRIBUTE_TYPE> types, bool value);
  Template& named(const DeviceUri& uri);  // label and id, as far as the URI has them
  CK_ATTRIBUTE* data() { return all_.data(); }
  CK_ULONG size() const { return all_.size(); }

 private:
  std::vector<CK_ATTRIBUTE> all_;
};

struct Module;

class Session {
 public:
  // Errors: io (the module), not_found (the token), bad_config, refused (the PIN), unreachable.
  static Result<std::unique_ptr<Session>> open(const DeviceUri& uri, bool writes);
  ~Session();
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  // Returns the object of this class that the URI names, if any. Errors: bad_config (several match), unreachable.
  Result<std::optional<CK_OBJECT_HANDLE>> find(CK_OBJECT_CLASS kind) const;
  // Like find(), but a missing object is a not_found error.
  Result<CK_OBJECT_HANDLE> get(CK_OBJECT_CLASS kind) const;
  Result<Bytes> attribute(CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type) const;

  const CK_FUNCTION_LIST& calls() const;
  CK_SESSION_HANDLE handle() const { return handle_; }
  const DeviceUri& uri() const { return uri_; }

 private:
  Session(Module& module, DeviceUri uri) : module_(module), uri_(std::move(uri)) {}
  Result<void> connect(bool writes);
  Result<void> log_in(CK_SLOT_ID slot, const CK_TOKEN_INFO& token);

  Module& module_;  // never destroyed
  const DeviceUri uri_;
  CK_SESSION_HANDLE handle_ = CK_INVALID_HANDLE;
};

}  // namespace hanse::pkcs11
