// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// PKCS#11: SoftHSM, with the switches in front of finding a token and of signing. A folder with softhsm.so and
// softhsm2.conf has a SoftHSM of its own: version 2.6 aborts now and then when processes share a folder of tokens.
#include <p11-kit/pkcs11.h>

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

CK_RV initialize(void* arguments) {
  if (const auto own = test_device::folder() / "softhsm2.conf"; exists(own)) ::setenv("SOFTHSM2_CONF", own.c_str(), 1);
  return soft_hsm().C_Initialize(arguments);
}

CK_RV get_slot_list(CK_BBOOL with_token, CK_SLOT_ID* slots, CK_ULONG* count) {
  if (test_device::enter().name != "gone") return soft_hsm().C_GetSlotList(with_token, slots, count);
  *count = 0;
  return CKR_OK;
}

CK_RV sign(CK_SESSION_HANDLE session, CK_BYTE* digest, CK_ULONG size, CK_BYTE* signature, CK_ULONG* signature_size) {
  const test_device::Mode mode = test_device::enter();
  if (mode.name == "gone") return CKR_DEVICE_REMOVED;
  const CK_RV code = soft_hsm().C_Sign(session, digest, size, signature, signature_size);
  if (code == CKR_OK && signature != nullptr) test_device::finish_signature(mode, signature[*signature_size - 1]);
  return code;
}

}  // namespace

extern "C" [[gnu::visibility("default")]] CK_RV C_GetFunctionList(CK_FUNCTION_LIST** list) {
  static CK_FUNCTION_LIST calls = [] {
    CK_FUNCTION_LIST changed = soft_hsm();
    changed.C_Initialize = initialize, changed.C_GetSlotList = get_slot_list, changed.C_Sign = sign;
    return changed;
  }();
  *list = &calls;
  return soft_hsm().C_Initialize != nullptr ? CKR_OK : CKR_GENERAL_ERROR;
}
