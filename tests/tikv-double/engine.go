// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"path/filepath"

	"github.com/pingcap/goleveldb/leveldb"
	"github.com/pingcap/goleveldb/leveldb/opt"
	"github.com/pingcap/goleveldb/leveldb/storage"
	"github.com/pingcap/goleveldb/leveldb/util"
)

// The subdirectory of each column family.
var familyDirs = map[string]string{"default": "rows", "write": "rows-write", "lock": "rows-lock"}

// The engine stores the one copy of the data that all stores share, in a LevelDB per column family. Keys are encoded.
// It is not thread-safe.
type engine struct {
	dir        string
	families   map[string]*leveldb.DB
	checkpoint map[string]*leveldb.Snapshot
}

// family opens the column family on first use.
func (e *engine) family(name string) *leveldb.DB {
	if db := e.families[name]; db != nil {
		return db
	}
	var db *leveldb.DB
	var err error
	if e.dir == "" {
		db, err = leveldb.Open(storage.NewMemStorage(), nil)
	} else {
		db, err = leveldb.OpenFile(filepath.Join(e.dir, familyDirs[name]), &opt.Options{BlockCacheCapacity: 600 << 20})
	}
	must(err)
	e.families[name] = db
	return db
}

// snapshot returns a snapshot that the caller must release.
func (e *engine) snapshot(family string) *leveldb.Snapshot {
	snapshot, err := e.family(family).GetSnapshot()
	must(err)
	return snapshot
}

// forEach visits the entries in [start, end) until visit returns false. An empty end means no bound. The slices
// passed to visit are valid only during that call.
func forEach(source leveldb.Reader, start, end []byte, visit func(key, value []byte) bool) {
	if !isBefore(start, end) {
		return
	}
	bounds := &util.Range{Start: start}
	if len(end) > 0 {
		bounds.Limit = end
	}
	iterator := source.NewIterator(bounds, nil)
	defer iterator.Release()
	for iterator.Next() {
		if !visit(iterator.Key(), iterator.Value()) {
			break
		}
	}
	must(iterator.Error())
}

// replaceRange atomically replaces the entries in [start, end) with those of source, or deletes them if source is nil.
func (e *engine) replaceRange(family string, start, end []byte, source *leveldb.Snapshot) {
	batch := &leveldb.Batch{}
	forEach(e.family(family), start, end, func(key, _ []byte) bool {
		batch.Delete(key)
		return true
	})
	if source != nil {
		forEach(source, start, end, func(key, value []byte) bool {
			batch.Put(key, value)
			return true
		})
	}
	must(e.family(family).Write(batch, nil))
}

func (e *engine) takeCheckpoint() {
	for _, snapshot := range e.checkpoint {
		snapshot.Release()
	}
	e.checkpoint = map[string]*leveldb.Snapshot{}
	for family := range familyDirs {
		e.checkpoint[family] = e.snapshot(family)
	}
}
