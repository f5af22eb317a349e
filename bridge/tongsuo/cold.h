// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The precompiled header of Tongsuo's unoptimised sources, which would otherwise spend most of their time on these.
#define OPENSSL_SUPPRESS_DEPRECATED

#include <internal/cryptlib.h>
#include <openssl/asn1t.h>
#include <openssl/core_dispatch.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/params.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>
