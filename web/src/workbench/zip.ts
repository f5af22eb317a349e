// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { strToU8, zipSync } from 'fflate';
import { download } from '../text/files';

export function downloadZip(name: string, files: Record<string, string>): void {
  download(name, new Uint8Array(zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])))));
}
