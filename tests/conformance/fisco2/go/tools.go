// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

//go:build tools

package main

// Keeps the dependencies of the SDK's console in go.mod.
import _ "github.com/FISCO-BCOS/go-sdk/cmd/commandline"
