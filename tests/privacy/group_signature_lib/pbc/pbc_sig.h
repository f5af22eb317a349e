// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// In place of the library pbc_sig, of which group-signature-lib uses only the records that hold its keys.
#pragma once

#include <pbc/pbc.h>

#define RECORD(name, ...)   \
  typedef struct name##_s { \
    __VA_ARGS__;            \
  } name##_t[1], *name##_ptr

RECORD(bbs_sys_param, pairing_ptr pairing; int signature_length);
RECORD(bbs_group_public_key, bbs_sys_param_ptr param;
       element_t g1, g2, h, u, v, w, pr_g1_g2, pr_g1_g2_inv, pr_h_g2, pr_h_w);
RECORD(bbs_group_private_key, bbs_sys_param_ptr param; element_t A, x, pr_A_g2);
RECORD(bbs_manager_private_key, bbs_sys_param_ptr param; element_t xi1, xi2);
