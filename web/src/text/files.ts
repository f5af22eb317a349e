// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Files as people save them, and as their programs open them.
import { t } from './language';

const FILE_SIZE_MAX = 4 << 20;

export async function readBytes(file: File): Promise<Uint8Array> {
  if (file.size > FILE_SIZE_MAX) throw new Error(t(`${file.name} exceeds 4 MiB`, `${file.name} 超过 4 MiB`));
  return new Uint8Array(await file.arrayBuffer());
}

/** From UTF-8, or UTF-16 with a mark or beginning with an ASCII letter; without the mark, with \n. */
export async function readText(file: File): Promise<string> {
  const saved = await readBytes(file);
  const [first, second] = saved;
  const encoding =
    first === 0xff || (first && second === 0)
      ? 'utf-16le'
      : first === 0xfe || (first === 0 && second)
        ? 'utf-16be'
        : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(saved).replace(/\r\n?/g, '\n');
  } catch {
    throw new Error(
      t(
        `${file.name} has an unsupported encoding; save it as UTF-8 or UTF-16`,
        `${file.name} 不是 UTF-8 或 UTF-16 编码，请另存后再试`,
      ),
    );
  }
}

/** As `readText`, but an empty file is an error, so that it is never taken for a field that was left empty. */
export async function readFilledText(file: File): Promise<string> {
  const text = await readText(file);
  if (!text.trim()) throw new Error(t(`${file.name} is empty`, `${file.name} 是空文件`));
  return text;
}

export function download(name: string, content: BlobPart): void {
  const href = URL.createObjectURL(new Blob([content]));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

// A spreadsheet would run a formula, round a long number, and take hex or leading zeros for a number.
function cell(value: unknown): string {
  const text = String(value ?? '');
  const wouldChange =
    typeof value === 'string' && /^\s*[=+\-@＝＋－＠]|^[\t\r\n]|^\d{16,}$|^[\d.]{17,}$|^0\d+$/.test(text);
  return `"${wouldChange ? "'" : ''}${text.replaceAll('"', '""')}"`;
}

export const csv = (rows: unknown[][]): string => `\ufeff${rows.map(row => `${row.map(cell).join(',')}\r\n`).join('')}`;
