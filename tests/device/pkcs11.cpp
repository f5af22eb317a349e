// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// PKCS#11: SoftHSM, with the switches in front of finding a token and of signing. A folder with softhsm.so and
// softhsm2.conf has a SoftHSM of its own: version 2.6 aborts now and then when processes share a folder of tokens.
#include <openssl/rand.h>
#include <p11-kit/pkcs11.h>

#include <algorithm>
#include <array>

#include "tests/device/switches.hpp"

namespace {

const CK_FUNCTION_LIST& soft_hsm() {
  static const CK_FUNCTION_LIST calls = [] {
    const auto own = test_device::folder() / "softhsm.so";
    void* const library =
        ::dlopen(exists(own) ? own.c_str() : "/usr/lib/softhsm/libsofthsm2.so", RTLD_NOW | RTLD_LOCAL);
    CK_FUNCTION_LIST* list = nullptr;
    if (library != nullptr) reinterpret_cast<CK_C_GetFunctionList>(::dlsym(library, "C_GetFunctionList"))(&list);
    return list != nullptr ? *list : CK_FUNCTION_LIST{};
  }();
  return calls;
}

std::atomic<bool> is_cut = false;
std::array<CK_BYTE, 16> appended_nonce;

bool is_away(const test_device::Mode& mode) {
  if (mode.name == "cut") is_cut = true;
  return mode.name == "gone" || is_cut;
}

CK_RV initialize(void* arguments) {
  is_cut = false;
  if (const auto own = test_device::folder() / "softhsm2.conf"; exists(own)) ::setenv("SOFTHSM2_CONF", own.c_str(), 1);
  return soft_hsm().C_Initialize(arguments);
}

CK_RV get_slot_list(CK_BBOOL with_token, CK_SLOT_ID* slots, CK_ULONG* count) {
  if (!is_away(test_device::enter())) return soft_hsm().C_GetSlotList(with_token, slots, count);
  if (is_cut) std::this_thread::sleep_for(std::chrono::milliseconds(400));  // so that the attempts of keys overlap
  *count = 0;
  return CKR_OK;
}

CK_RV sign(CK_SESSION_HANDLE session, CK_BYTE* digest, CK_ULONG size, CK_BYTE* signature, CK_ULONG* signature_size) {
  const test_device::Mode mode = test_device::enter();
  if (is_away(mode)) return CKR_DEVICE_REMOVED;
  const CK_RV code = soft_hsm().C_Sign(session, digest, size, signature, signature_size);
  if (code == CKR_OK && signature != nullptr) test_device::finish_signature(mode, signature[*signature_size - 1]);
  return code;
}

CK_RV get_token_info(CK_SLOT_ID slot, CK_TOKEN_INFO* token) {
  const CK_RV code = soft_hsm().C_GetTokenInfo(slot, token);
  if (test_device::enter().name == "final-try") token->flags |= CKF_USER_PIN_FINAL_TRY;
  return code;
}

CK_RV log_in(CK_SESSION_HANDLE session, CK_USER_TYPE user, CK_BYTE* pin, CK_ULONG size) {
  const CK_RV code = soft_hsm().C_Login(session, user, pin, size);
  if (code != CKR_PIN_INCORRECT) return code;
  std::ofstream(test_device::folder() / "refused", std::ios::app) << "1\n";
  return test_device::enter().name == "vendor-code" ? CKR_VENDOR_DEFINED : code;
}

CK_RV start_encryption(CK_SESSION_HANDLE session, CK_MECHANISM* mechanism, CK_OBJECT_HANDLE key) {
  const test_device::Mode mode = test_device::enter();
  CK_GCM_PARAMS gcm = *static_cast<CK_GCM_PARAMS*>(mechanism->pParameter);
  auto& [nonce, nonce_size, nonce_bits, aad, aad_size, tag_bits] = gcm;
  if (mode.name == "cloudhsm" || mode.name == "zero-nonce") {
    if (nonce_size != 12 || std::count(nonce, nonce + nonce_size, 0) != 12) return CKR_MECHANISM_PARAM_INVALID;
  } else if (mode.name == "luna") {
    if (nonce_size != 0) return CKR_MECHANISM_PARAM_INVALID;
    nonce = appended_nonce.data();
    nonce_size = appended_nonce.size();
    nonce_bits = 8 * nonce_size;
  }
  if (mode.name == "cloudhsm" || mode.name == "luna") RAND_bytes(nonce, static_cast<int>(nonce_size));
  CK_MECHANISM changed{CKM_AES_GCM, &gcm, sizeof gcm};
  return soft_hsm().C_EncryptInit(session, &changed, key);
}

CK_RV encrypt_data(CK_SESSION_HANDLE session, CK_BYTE* input, CK_ULONG size, CK_BYTE* output, CK_ULONG* output_size) {
  const CK_ULONG capacity = *output_size;
  const CK_RV code = soft_hsm().C_Encrypt(session, input, size, output, output_size);
  if (code != CKR_OK || test_device::enter().name != "luna") return code;
  if (capacity < *output_size + appended_nonce.size()) return CKR_BUFFER_TOO_SMALL;
  std::ranges::copy(appended_nonce, output + *output_size);
  *output_size += appended_nonce.size();
  return CKR_OK;
}

}  // namespace

extern "C" [[gnu::visibility("default")]] CK_RV C_GetFunctionList(CK_FUNCTION_LIST** list) {
  static CK_FUNCTION_LIST calls = [] {
    CK_FUNCTION_LIST changed = soft_hsm();
    changed.C_Initialize = initialize;
    changed.C_GetSlotList = get_slot_list;
    changed.C_Sign = sign;
    changed.C_GetTokenInfo = get_token_info;
    changed.C_Login = log_in;
    changed.C_EncryptInit = start_encryption;
    changed.C_Encrypt = encrypt_data;
    return changed;
  }();
  *list = &calls;
  return soft_hsm().C_Initialize != nullptr ? CKR_OK : CKR_GENERAL_ERROR;
}
