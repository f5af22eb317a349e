// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors

package main

import (
	"compress/gzip"
	"compress/zlib"
	"io"
)

// compressor names a gRPC encoding. As with TiKV's server.grpc-compression-type, it is used whatever the client accepts.
type compressor string

func (c compressor) Type() string { return string(c) }

func (c compressor) Do(to io.Writer, message []byte) error {
	var writer io.WriteCloser = gzip.NewWriter(to)
	if c == "deflate" {
		writer = zlib.NewWriter(to)
	}
	if _, err := writer.Write(message); err != nil {
		return err
	}
	return writer.Close()
}
