// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// web/library-abi.mjs generates this module.
declare module 'virtual:library-abi' {
  const entries: string[];
  export default entries;
}
