// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses exported JSON with its numbers and booleans as strings, because JSON.parse() would round 64-bit integers.
export function parseAsText(json) {
  JSON.parse(json); // The original must be valid too.
  // A quote inside a string is always escaped, so this pattern matches only real members.
  return JSON.parse(json.replace(/([{,]"\w+":)(-?\d+|true|false)(?=[,}])/g, '$1"$2"'));
}
