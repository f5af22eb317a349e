// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// State values that CouchDB and Go's encoding/json may change. There are fewer than 100, so one response has them all.
import { createHash } from 'node:crypto';

const range = count => [...Array(count).keys()];
const randomBytes = seed => createHash('sha256').update(String(seed)).digest();
const bytes = text => Buffer.from(text, 'latin1');

const kObjects = [
  ' { "b" : [ 1 , { "z" : null , "_id" : true } , [ ] ] , "a" : { } } ', '{}',
  String.raw`{"é":1,"a":2,"B":3,"":4,"😀":5,"\uff5e":6}`,
  String.raw`{"a":{"x":1},"\u0061":{"y":2}}`,
  String.raw`{"<":"a&b>\/\u00e9\u2028\u2029"}`,
  String.raw`{"a":"\u0008\u000C\u000a\r\t\u0000\u001F\u007f\"\\"}`,
  String.raw`{"size":3,"a":"\ud83d\ude00 \ud83d \ude00 \ud83d\ud83d\ude00 \ud83d\u0041 \\ud83d"}`,
  String.raw`{"a":"\ufffe\uffff\ufdd0\udbff\udfff\ufeff"}`,
  bytes('{"size":2.0,"a":"\xff \xc0\x80 \xed\xa0\x80 \xf0\x9f\x98"}'), bytes('{"\xff":1,"\xfe":2}'),
  '{"a":[1.10,5.0,1E2,-0,-0.0,1e-999,-1.5,0.000001,0.0000001,1.5e-7]}',
  '{"a":[9007199254740993,9223372036854775807,123456789012345678901,1e20,1e21,1e23]}',
  '{"a":[1.7976931348623157e308,5e-324,-5e-324,1.5e-323,3e-310]}', '{"size":9007199254740993}',
];
const kAttachments = [
  'null', '1.10', '[ 1.10 ]', '"<"', '{ } { }', '{ }\0', '\ufeff{"size": 1}', '{"a": 1,}', '{"a": 01}', '{"a": "\t"}',
  String.raw`{"a": "\ud83d\ud8"}`, bytes('{"a": "\\\xff"}'), bytes('{ \xff}'), '{"n": 1e999}', '{"n": 1e999, "n": 1}',
];

const powersOfTen = range(632).flatMap(i => range(9).map(digit => `${digit + 1}e${i - 324}`));
const doubles = range(2000).map(i => randomBytes(i).readDoubleBE()).filter(Number.isFinite).map(number => number.toExponential(19));
const decimals = range(2000).map(i => `${randomBytes(i).readBigInt64BE() >> BigInt(i % 60)}e${i % 47 - 30}`);
const text = Buffer.concat(range(200).map(randomBytes)).filter(byte => byte >= 0x20 && byte !== 0x22 && byte !== 0x5c);
const kGenerated = [...[powersOfTen, doubles, decimals].map(list => `{"n":[${list}]}`), Buffer.concat([bytes('{"a":"'), text, bytes('"}')])];

export const kValues = [...kObjects, ...kAttachments, ...kGenerated].map(value => Buffer.from(value));
