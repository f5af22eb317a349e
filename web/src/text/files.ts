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

/** A cell that is a number however many digits it has, as a bigint is. */
export class Quantity {
  constructor(private readonly digits: string) {}
  toString(): string {
    return this.digits;
  }
}

// A spreadsheet keeps 15 digits, and drops leading zeros.
const isNumber = (value: unknown): boolean =>
  typeof value !== 'string' || (/^(-?(0|[1-9]\d*)(\.\d+)?)?$/.test(value) && value.replace(/\D/g, '').length <= 15);

// In a column of text, an apostrophe stops a spreadsheet from running a formula or reading a number.
function cell(value: unknown, isText: boolean): string {
  const text = String(value ?? '');
  const wouldChange = isText && /^\s*[=+\-@＝＋－＠]|^[\t\r\n]|^[\d.,]+(e[+-]?\d+)?$/i.test(text);
  return `"${wouldChange ? "'" : ''}${text.replaceAll('"', '""')}"`;
}

/** Each column is all numbers or all text, because a spreadsheet's sum would silently skip the text among numbers. */
export function csv([heads, ...rows]: unknown[][]): string {
  const isText = heads.map((_, i) => !rows.every(row => isNumber(row[i])));
  const lines = [
    heads.map(head => cell(head, true)),
    ...rows.map(row => row.map((one, i) => cell(one, isText[i] ?? true))),
  ];
  return `\ufeff${lines.map(cells => `${cells.join(',')}\r\n`).join('')}`;
}
