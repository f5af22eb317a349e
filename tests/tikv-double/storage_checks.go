// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

// The checks of TiKV's storage layer, which do not depend on regions.

import (
	"bytes"
	"fmt"

	"github.com/pingcap/kvproto/pkg/kvrpcpb"
)

const (
	keyBytesMax         = 8 << 10
	rawKeyMode          = 'r'
	keyspacePrefixBytes = 4
)

// A storageError has two texts because TiKV formats it in two ways. A write returns Rust's Display form in the
// response's error field. A read returns the Debug form in error.abort of a single pair.
type storageError struct {
	display, debug string
}

func (e *storageError) asPairs() []*kvrpcpb.KvPair {
	return []*kvrpcpb.KvPair{{Error: &kvrpcpb.KeyError{Abort: "Error(" + e.debug + ")"}}}
}

// A rawCommand is the part of a request that every check needs.
type rawCommand struct {
	name                   string
	storageAPI, requestAPI kvrpcpb.APIVersion
	cf                     string
}

// family returns the column family of a command that passed checkFamily.
func (c rawCommand) family() string {
	if c.cf == "" {
		return "default"
	}
	return c.cf
}

func (c rawCommand) checkFamily() *storageError {
	if c.cf != "" && c.storageAPI == kvrpcpb.APIVersion_V2 {
		return &storageError{"cf is deprecated in API V2, cf name: " + c.cf, fmt.Sprintf("CfDeprecated(%q)", c.cf)}
	}
	if familyDirs[c.family()] == "" {
		return &storageError{"invalid cf name: " + c.cf, fmt.Sprintf("InvalidCf(%q)", c.cf)}
	}
	return nil
}

func (c rawCommand) checkAPIVersion() *storageError {
	if c.requestAPI == c.storageAPI {
		return nil
	}
	return &storageError{
		fmt.Sprintf("Api version in request does not match with TiKV storage, cmd: %s, storage: %v, request: %v",
			c.name, c.storageAPI, c.requestAPI),
		fmt.Sprintf("ApiVersionNotMatched { cmd: %s, storage_api_version: %v, req_api_version: %v }",
			c.name, c.storageAPI, c.requestAPI),
	}
}

// checkKeyModes checks the API version, and under V2 the prefix of each key.
func (c rawCommand) checkKeyModes(keys [][]byte) *storageError {
	if err := c.checkAPIVersion(); err != nil || c.storageAPI != kvrpcpb.APIVersion_V2 {
		return err
	}
	for _, key := range keys {
		if len(key) < keyspacePrefixBytes || key[0] != rawKeyMode {
			return &storageError{
				fmt.Sprintf("Key mode mismatched with the request mode, cmd: %s, storage: V2, key: %X", c.name, key),
				fmt.Sprintf(`InvalidKeyMode { cmd: %s, storage_api_version: V2, key: "%X" }`, c.name, key),
			}
		}
	}
	return nil
}

// checkRangeModes checks the API version, and under V2 that each range has two bounds within the raw keys.
func (c rawCommand) checkRangeModes(ranges ...*kvrpcpb.KeyRange) *storageError {
	if err := c.checkAPIVersion(); err != nil || c.storageAPI != kvrpcpb.APIVersion_V2 {
		return err
	}
	prefix := []byte{rawKeyMode}
	for _, r := range ranges {
		endIsRaw := bytes.HasPrefix(r.EndKey, prefix) || bytes.Equal(r.EndKey, []byte{rawKeyMode + 1})
		if !bytes.HasPrefix(r.StartKey, prefix) || !endIsRaw {
			bounds := fmt.Sprintf(`(Some("%X"), Some("%X"))`, r.StartKey, r.EndKey)
			return &storageError{
				fmt.Sprintf("Key mode mismatched with the request mode, cmd: %s, storage: V2, range: %s", c.name, bounds),
				fmt.Sprintf("InvalidKeyRangeMode { cmd: %s, storage_api_version: V2, range: %s }", c.name, bounds),
			}
		}
	}
	return nil
}

// checkWrite checks a batch of puts or deletes.
func (c rawCommand) checkWrite(keys [][]byte) *storageError {
	if err := firstError(c.checkKeyModes(keys), c.checkFamily(), checkKeySizes(keys...)); err != nil {
		return err
	}
	if len(keys) == 0 {
		return &storageError{display: "an empty request"}
	}
	return nil
}

func (c rawCommand) checkTTLs(ttls []uint64) *storageError {
	for _, ttl := range ttls {
		if ttl != 0 && c.storageAPI == kvrpcpb.APIVersion_V1 {
			return &storageError{display: "ttl is not enabled, but get put request with ttl"}
		}
	}
	return nil
}

func checkKeySizes(keys ...[]byte) *storageError {
	for _, key := range keys {
		if len(key) > keyBytesMax {
			return &storageError{display: fmt.Sprintf("max key size exceeded, size: %d, limit: %d", len(key), keyBytesMax)}
		}
	}
	return nil
}

// rangeEnd returns the end of a scan's range. A range without an end stops at the start of the next range.
func rangeEnd(ranges []*kvrpcpb.KeyRange, index int) []byte {
	if len(ranges[index].EndKey) == 0 && index+1 < len(ranges) {
		return ranges[index+1].StartKey
	}
	return ranges[index].EndKey
}

func checkRangesAreNotEmpty(ranges []*kvrpcpb.KeyRange) *storageError {
	for i, r := range ranges {
		if !isBefore(r.StartKey, rangeEnd(ranges, i)) {
			return &storageError{debug: `Other("[src/storage/mod.rs]: Invalid KeyRanges")`}
		}
	}
	return nil
}

func firstError(results ...*storageError) *storageError {
	for _, err := range results {
		if err != nil {
			return err
		}
	}
	return nil
}
