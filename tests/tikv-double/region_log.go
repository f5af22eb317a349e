// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/pingcap/kvproto/pkg/kvrpcpb"
)

// A regionRecord is one atomic change of the region table: Regions replace the regions that they cover.
type regionRecord struct {
	API     kvrpcpb.APIVersion
	NextID  uint64
	Regions []*region
}

// A regionLog is the file DIR/regions, with one JSON record per line. Without a directory it discards records.
type regionLog struct {
	file *os.File
}

// openRegionLog also returns the stored records. It drops a last line that a crash left incomplete.
func openRegionLog(dir string) (regionLog, []regionRecord) {
	if dir == "" {
		return regionLog{}, nil
	}
	file, err := os.OpenFile(filepath.Join(dir, "regions"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	must(err)
	content, err := os.ReadFile(file.Name())
	must(err)
	content = content[:bytes.LastIndexByte(content, '\n')+1]
	must(file.Truncate(int64(len(content))))
	var records []regionRecord
	for decoder := json.NewDecoder(bytes.NewReader(content)); decoder.More(); {
		var record regionRecord
		must(decoder.Decode(&record))
		records = append(records, record)
	}
	return regionLog{file}, records
}

func (l regionLog) append(record regionRecord) {
	if l.file != nil {
		must(json.NewEncoder(l.file).Encode(record))
	}
}

// readSplitsFile reads DIR/splits, which has one hex key per line. The directories in tests/released describe their
// regions this way, and all use API V1. The second result is false if there is no such file.
func readSplitsFile(dir string) ([][]byte, bool) {
	if dir == "" {
		return nil, false
	}
	content, err := os.ReadFile(filepath.Join(dir, "splits"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false
	}
	must(err)
	var keys [][]byte
	for line := range strings.FieldsSeq(string(content)) {
		key, err := hex.DecodeString(line)
		must(err)
		keys = append(keys, key)
	}
	return keys, true
}
