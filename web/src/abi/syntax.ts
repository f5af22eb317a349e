// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The syntax of lists and objects in forms. It is a superset of JSON, in which text needs quotes only if it would be
// ambiguous without them. src/client/requests/argument_syntax.cpp is the command line's version, and both must pass the
// cases in tests/console/arguments.json.
import { t } from '../text/language';

export interface ListElement {
  /** Set only in an object. */
  key?: string;
  /** The value of a JSON string, or else the trimmed text. A nested list is not split, and numbers are not rounded. */
  text: string;
  isQuoted: boolean;
  /** No whitespace precedes it. */
  touchesComma: boolean;
}

const trim = (text: string): string => text.replace(/^[ \t\r\n]+|[ \t\r\n]+$/g, '');

/** Returns the position of the quote that closes the string which opens at `at`, or `at` if there is none. */
function closingQuote(text: string, at: number): number {
  for (let i = at + 1; i < text.length; i++) {
    if (text[i] === '\\') i++;
    else if (text[i] === '"') return i;
  }
  return at;
}

// Quotes and braces are syntax only at the start of a value, so unquoted text may contain them.
function splitAtCommas(text: string, isObject: boolean): string[] {
  const unmatched = t(
    'a bracket is unmatched; if it is part of a text, put that text in double quotes',
    '括号不匹配；如果它是文本的一部分，请给该文本加上双引号',
  );
  const parts: string[] = [];
  let depth = 0;
  let braceDepth = 0;
  let first = 0;
  let startsValue = true;
  for (let i = 0; i < text.length; i++) {
    const c = text[i];
    if (' \t\r\n'.includes(c)) continue;
    const opensBrace: boolean = c === '{' && startsValue;
    const closesBrace = c === '}' && braceDepth > 0;
    const opens: boolean = c === '[' || c === '(' || opensBrace;
    if (c === '"' && startsValue) i = closingQuote(text, i);
    braceDepth += Number(opensBrace) - Number(closesBrace);
    depth += Number(opens) - Number(c === ']' || c === ')' || closesBrace);
    startsValue = opens || c === ',' || (c === ':' && (isObject || braceDepth > 0));
    if (c !== ',' || depth > 0) continue;
    if (depth < 0) throw new Error(unmatched);
    parts.push(text.slice(first, i));
    first = i + 1;
  }
  const last = text.slice(first);
  if (depth !== 0 && last.includes(',')) throw new Error(unmatched);
  return parts.length || trim(last) ? [...parts, last] : [];
}

function withoutQuotes(text: string): string {
  try {
    return text.startsWith('"') ? JSON.parse(text) : text;
  } catch {
    throw new Error(
      t(
        'an element that starts with a double quote must be one JSON string',
        '以双引号开头的元素必须是一个 JSON 字符串',
      ),
    );
  }
}

function parseElement(part: string, hasKey: boolean): ListElement {
  const colon = hasKey ? part.indexOf(':') : -1;
  if (hasKey && colon < 0)
    throw new Error(t('expected NAME: VALUE between the commas of an object', '对象的每一项应写作“名称: 值”'));
  const text = trim(part.slice(colon + 1));
  if (text === 'null')
    throw new Error(t('the ABI has no null; write "" or "null" for a text', 'ABI 没有 null；文本请写作 "" 或 "null"'));
  return {
    key: hasKey ? withoutQuotes(trim(part.slice(0, colon))) : undefined,
    text: withoutQuotes(text),
    isQuoted: text.startsWith('"'),
    touchesComma: !/^\s/.test(part),
  };
}

/** Splits "[a, b]", "(a, b)" or "{x: a, y: b}". The caller checks that the first and last characters are a pair. */
export function splitElements(list: string): ListElement[] {
  const isObject = list.startsWith('{');
  const elements = splitAtCommas(list.slice(1, -1), isObject).map(part => parseElement(part, isObject));
  // Other quotes than JSON's would become part of the text.
  const bare = elements.map(one => (one.isQuoted ? '' : one.text));
  for (const [opening, closing] of ["''", '“”', '‘’']) {
    const first = bare.findIndex(text => text.startsWith(opening));
    if (first >= 0 && [bare[first].slice(1), ...bare.slice(first + 1)].some(text => text.endsWith(closing)))
      throw new Error(t('put text in straight double quotes', '请给文本加上英文双引号'));
  }
  return elements;
}
