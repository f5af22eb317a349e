// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests and fuzz targets: archives that pack() would never write.
#pragma once
#include <zlib.h>

#include <array>
#include <string>

#include "base/check.hpp"

namespace hanse::fabric {

// Returns one gzip stream that contains `bytes` repeated `count` times.
inline std::string gzip_of(std::string bytes, std::size_t count = 1) {
  z_stream stream{};
  CHECK(deflateInit2(&stream, 1, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_RLE) == Z_OK);
  std::string out;
  for (std::array<Bytef, 16384> part; count-- > 0;) {
    stream.next_in = reinterpret_cast<Bytef*>(bytes.data());
    stream.avail_in = static_cast<uInt>(bytes.size());
    do {
      stream.next_out = part.data();
      stream.avail_out = part.size();
      deflate(&stream, count == 0 ? Z_FINISH : Z_NO_FLUSH);
      out.append(part.begin(), part.end() - stream.avail_out);
    } while (stream.avail_out == 0);
  }
  deflateEnd(&stream);
  return out;
}

}  // namespace hanse::fabric
