// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What Hanse calls of GM/T 0018-2012, over OpenSSL's SM2. Key N is the file keyN.pem, and its password the file
// passwordN, if there is one. Each wrong password adds a line to the file `refused`.
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/pem.h>

#include <array>
#include <cstring>
#include <map>
#include <memory>
#include <set>

#include "tests/device/switches.hpp"

namespace {

using test_device::enter;
using test_device::folder;
using test_device::outages;

constexpr int kOk = 0, kCommFail = 0x01000003, kOpenDevice = 0x01000005, kOpenSession = 0x01000006,
              kParDeny = 0x01000007, kKeyNotExist = 0x01000008, kSignError = 0x0100000d;

struct Device {
  int outages_before = outages;
};

struct Session {
  int outages_before = outages;
  std::set<unsigned> rights;
  std::map<unsigned, std::shared_ptr<EVP_PKEY>> keys;

  EVP_PKEY* key(unsigned index) {
    if (keys[index]) return keys[index].get();
    const std::string file = folder() / ("key" + std::to_string(index) + ".pem");
    const std::unique_ptr<BIO, decltype(&BIO_free)> in(BIO_new_file(file.c_str(), "r"), BIO_free);
    if (in) keys[index].reset(PEM_read_bio_PrivateKey(in.get(), nullptr, nullptr, nullptr), EVP_PKEY_free);
    return keys[index].get();
  }
};

std::string password_of(unsigned index) {
  std::string password;
  std::getline(std::ifstream(folder() / ("password" + std::to_string(index))), password);
  return password;
}

}  // namespace

#pragma GCC visibility push(default)
extern "C" {

struct ECCrefPublicKey {
  unsigned bits;
  unsigned char x[64], y[64];
};
struct ECCSignature {
  unsigned char r[64], s[64];
};

int SDF_OpenDevice(Device** device) {
  if (enter().name == "gone") return kOpenDevice;
  *device = new Device;
  return kOk;
}

int SDF_CloseDevice(Device* device) {
  enter();
  delete device;
  return kOk;
}

int SDF_OpenSession(Device* device, Session** session) {
  enter();
  if (device->outages_before != outages) return kOpenSession;
  *session = new Session;
  return kOk;
}

int SDF_CloseSession(Session* session) {
  enter();
  delete session;
  return kOk;
}

int SDF_GetPrivateKeyAccessRight(Session* session, unsigned index, const char* password, unsigned size) {
  enter();
  if (session->outages_before != outages) return kCommFail;
  if (session->key(index) == nullptr) return kKeyNotExist;
  if (std::string(password, size) != password_of(index)) {
    std::ofstream(folder() / "refused", std::ios::app) << index << '\n';
    return kParDeny;
  }
  session->rights.insert(index);
  return kOk;
}

int SDF_ReleasePrivateKeyAccessRight(Session* session, unsigned index) {
  session->rights.erase(index);
  return kOk;
}

int SDF_ExportSignPublicKey_ECC(Session* session, unsigned index, ECCrefPublicKey* out) {
  enter();
  if (session->outages_before != outages) return kCommFail;
  std::array<unsigned char, 65> point{};
  const EVP_PKEY* key = session->key(index);
  if (key == nullptr || EVP_PKEY_get_octet_string_param(key, OSSL_PKEY_PARAM_PUB_KEY, point.data(), 65, nullptr) != 1)
    return kKeyNotExist;
  *out = {.bits = 256, .x = {}, .y = {}};
  std::memcpy(out->x + 32, point.data() + 1, 32);
  std::memcpy(out->y + 32, point.data() + 33, 32);
  return kOk;
}

int SDF_InternalSign_ECC(Session* session, unsigned index, const unsigned char* digest, unsigned size,
                         ECCSignature* out) {
  const test_device::Mode mode = enter();
  if (session->outages_before != outages) return kCommFail;
  EVP_PKEY* key = session->key(index);
  if (key == nullptr) return kKeyNotExist;
  if (!session->rights.contains(index) && !password_of(index).empty()) return kParDeny;
  const std::unique_ptr<EVP_PKEY_CTX, decltype(&EVP_PKEY_CTX_free)> context(EVP_PKEY_CTX_new(key, nullptr),
                                                                            EVP_PKEY_CTX_free);
  std::array<unsigned char, 80> der{};
  std::size_t der_size = der.size();
  if (size != 32 || EVP_PKEY_sign_init(context.get()) != 1 ||
      EVP_PKEY_sign(context.get(), der.data(), &der_size, digest, size) != 1)
    return kSignError;
  const unsigned char* at = der.data();
  ECDSA_SIG* numbers = d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(der_size));
  BN_bn2binpad(ECDSA_SIG_get0_r(numbers), out->r, sizeof out->r);
  BN_bn2binpad(ECDSA_SIG_get0_s(numbers), out->s, sizeof out->s);
  ECDSA_SIG_free(numbers);
  test_device::finish_signature(mode, out->s[63]);
  return kOk;
}
}
#pragma GCC visibility pop
