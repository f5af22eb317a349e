// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { strToU8, unzipSync, zipSync, type UnzipFileInfo } from 'fflate';
import { download, readBytes, readText } from '../text/files';
import { t } from '../text/language';

const SIZE_MAX = 4 << 20,
  FILES_MAX = 200;

/** Returns the Solidity files of a ZIP file, without the leading contracts/ of their paths. */
export async function sourcesInZip(zip: File): Promise<[string, string][]> {
  let size = 0,
    count = 0;
  function filter(entry: UnzipFileInfo): boolean {
    if (!/\.sol$/i.test(entry.name) || entry.name.startsWith('__MACOSX/')) return false;
    size += Math.max(entry.size, entry.originalSize);
    if (size > SIZE_MAX || ++count > FILES_MAX)
      throw new Error(
        t(
          `${zip.name} has more than ${FILES_MAX} Solidity files or 4 MiB of source`,
          `${zip.name} 中的 Solidity 文件超过 ${FILES_MAX} 个或 4 MiB`,
        ),
      );
    return true;
  }
  const entries = Object.entries(unzipSync(await readBytes(zip), { filter }));
  if (!entries.length) throw new Error(t(`${zip.name} contains no Solidity files`, `${zip.name} 中没有 Solidity 文件`));
  const paths = entries.map(([path]) => path.replaceAll('\\', '/')),
    prefix = paths.every(path => path.startsWith('contracts/')) ? 'contracts/' : '';
  return Promise.all(
    entries.map(async ([, bytes], i): Promise<[string, string]> => [
      paths[i].slice(prefix.length),
      await readText(new File([new Uint8Array(bytes)], paths[i])),
    ]),
  );
}

export function downloadZip(name: string, files: Record<string, string>): void {
  download(
    name,
    new Uint8Array(zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])))),
  );
}
