# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
apiVersion: v2
name: hanse
description: One organisation's nodes of a Hanse consortium ledger
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">= 1.27.0-0"
