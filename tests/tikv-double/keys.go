// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import "github.com/pingcap/kvproto/pkg/kvrpcpb"

// The memcomparable format has groups of 8 bytes, each followed by 0xff minus its number of padding bytes. The last
// group always has padding.
const groupSize = 8

// encodeKey converts a client's key to the form used for stored entries and region boundaries: unchanged under API V1,
// memcomparable under V2. The empty key, which means "no bound", stays empty.
func encodeKey(api kvrpcpb.APIVersion, key []byte) []byte {
	if api != kvrpcpb.APIVersion_V2 || len(key) == 0 {
		return key
	}
	encoded := make([]byte, 0, (len(key)/groupSize+1)*(groupSize+1))
	for offset := 0; offset <= len(key); offset += groupSize {
		var group [groupSize]byte
		padding := groupSize - copy(group[:], key[offset:])
		encoded = append(encoded, group[:]...)
		encoded = append(encoded, byte(0xff-padding))
	}
	return encoded
}

// decodeKey reverses encodeKey. The result never shares memory with the argument.
func decodeKey(api kvrpcpb.APIVersion, encoded []byte) []byte {
	key := make([]byte, 0, len(encoded))
	if api != kvrpcpb.APIVersion_V2 {
		return append(key, encoded...)
	}
	for ; len(encoded) > groupSize; encoded = encoded[groupSize+1:] {
		padding := int(0xff - encoded[groupSize])
		key = append(key, encoded[:groupSize-padding]...)
	}
	return key
}
