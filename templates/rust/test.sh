# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Runs the unit tests, then the tests in tests/chain on a standard chain and on an SM chain.
set -eu
cargo test --lib
cargo build --release --target wasm32-unknown-unknown
hanse dev --free-ports -q -- cargo test --test chain
hanse dev --free-ports -q --sm -- cargo test --test chain
