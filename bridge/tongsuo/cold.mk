# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Extends Tongsuo's Makefile. Code that runs a few times per handshake, or that no SM suite uses, is compiled without
# optimisation. Everything else keeps the configured flags: SM2, SM3, SM4, cipher modes, big numbers and records.

cold_directories := ssl providers/common providers/implementations \
  $(addprefix crypto/,asn1 cmac conf dh encode_decode ess evp ffc hpke http pem pkcs7 pkcs12 rsa sdf store tsapi ui x509)

# The exceptions within those directories: what runs for each record, all constant-time code, and the sources that
# define _GNU_SOURCE, which must precede the system headers in cold.h.
hot_sources := \
  $(addprefix crypto/evp/,digest.c evp_enc.c evp_lib.c evp_utils.c mac_lib.c) \
  $(wildcard $(addprefix providers/implementations/,ciphers/ciphercommon*.c ciphers/cipher_sm4*.c digests/sm3_prov.c)) \
  $(wildcard ssl/record/*.c ssl/record/methods/*.c providers/implementations/rands/drbg*.c) \
  $(shell grep -rl --include='*.c' -e constant_time -e _GNU_SOURCE $(cold_directories))

# make applies the pattern with the shortest stem last, so an exception overrides its directory.
$(addsuffix /%.o,$(cold_directories)): cold_flags = -O0 -include cold.h
$(foreach source,$(hot_sources),$(dir $(source))%-lib-$(notdir $(source:.c=.o))): cold_flags =
LIB_CFLAGS += $(cold_flags)

cold.h.gch: cold.h; $(CC) -I. -Iinclude $(LIB_CFLAGS) $(LIB_CPPFLAGS) -O0 -o $@ $<

# This generator takes seconds to write AES-GCM code, which no SM suite uses. It runs $(CC) only to learn the
# assembler's version, and writes stubs for one that lacks AVX-512.
crypto/modes/aes-gcm-avx512.s: CC = echo GNU assembler version 2.26
