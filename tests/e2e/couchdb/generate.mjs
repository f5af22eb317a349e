// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Documents, indexes and queries from a seed. Values come from small sets, so that selectors match and sort keys tie.
import { generator } from '../history/faults.mjs';

const kTexts = ['', 'a', 'A', 'aa', 'ab', 'a b', 'a-b', 'a_b', 'a\u0001b', 'a\n', 'b', 'B', 'e', 'é', 'e\u0301', 'É', 'Ä', 'ß', 'ss', 'z', '10', '9', '~', '$', 'я', '中', '文', '한', '😀', '\ufff0'];
const kNumbers = [-7, -1.5, 0, 1, 2, 3, 4, 2.5, 10, 1e15, 1e30];
const kKeyStems = ['a', 'A', 'B', 'b', 'asset', 'Asset', 'asset-', 'asset_', 'asset~', 'é', 'z', '中', '😀', '\0own\0ann\0', '\0owner\0'];
const kPatterns = ['^a', 'a$', '(?i)^a', '(?i)é', '^.$', '^..$', '^\\w', '^[a-z]+$', '^(?!a)', '(?<=a)b', '(.)\\1', '\\d+', '^[\\w-.]+$', '[é中]', '\\bb', '\\s', '[[:upper:]]', '\\p{Lu}', '(*UTF8)^.$', 'a++b', '^\\x00own'];
const kCommonFields = ['kind', 'name', 'size'];
const kRareFields = ['_id', '_id', 'any', 'any', 'any.x', 'tags', 'tags.0', 'parts', 'parts.1.x', 'owner', 'owner.x', 'owner.y', 'dot\\.ted', 'missing'];
const kComparisons = ['$eq', '$ne', '$lt', '$lte', '$gt', '$gte'];

export class Generator {
  constructor(seed) {
    this.random = generator(seed);
    this.indexes = this.list(4, 9, (_, number) => this.index(number));
  }

  chance(probability) { return this.random.next() < probability; }
  pick(items) { return items[this.random.below(items.length)]; }
  list(min, max, item) { return Array.from({ length: min + this.random.below(max - min + 1) }, item); }
  key() { return this.pick(kKeyStems) + this.pick(['', '1', '2', '10', '\0']); }
  field() { return this.pick(this.chance(0.55) ? kCommonFields : kRareFields); }
  fields() { return [...new Set(this.list(1, 3, () => this.field()))]; }
  object(names) { return Object.fromEntries(names.filter(() => this.chance(0.85)).map(name => [name, this.value(name)])); }

  // Returns a value that is typical for the field.
  value(field) {
    switch (this.chance(0.05) ? 'any' : field.split('.').at(-1)) {
      case '_id': return this.key();
      case 'kind': case 'y': case '0': return this.pick(['x', 'X', 'y']);
      case 'name': return this.pick(kTexts);
      case 'size': return this.pick(kNumbers);
      case 'x': return this.random.below(3);
      case 'tags': return this.list(0, 3, () => this.value('kind'));
      case 'parts': return this.list(0, 3, () => this.value('owner'));
      case 'owner': return this.object(['x', 'y']);
      default: return this.chance(0.3) ? this.pick([null, false, true, {}, [['x']]]) : this.value(this.pick(['name', 'size', 'tags', 'owner']));
    }
  }

  // Returns [key, value] pairs with distinct keys.
  documents(count) {
    const value = () => (this.chance(0.05) ? 'not JSON' : this.object([...kCommonFields, 'any', 'tags', 'parts', 'owner', 'dot.ted']));
    return [...new Map(this.list(count, count, () => [this.key(), value()]))];
  }

  comparison(field) { return Object.fromEntries(this.list(1, 2, () => [this.pick(kComparisons), this.value(field)])); }

  condition(field, depth) {
    if (depth <= 0 || this.chance(0.3)) return this.comparison(field);
    return this.pick([
      () => ({ $gt: null }),
      () => ({ $exists: this.chance(0.5) }),
      () => ({ $type: this.pick(['null', 'boolean', 'number', 'string', 'array', 'object']) }),
      () => ({ [this.pick(['$in', '$nin'])]: this.list(0, 4, () => this.value(this.chance(0.8) ? field : 'kind')) }),
      () => ({ $regex: this.pick(kPatterns) }),
      () => ({ $not: this.condition(field, depth - 1) }),
      () => ({ [this.pick(['$and', '$or'])]: this.list(1, 2, () => this.condition(field, depth - 1)) }),
    ])();
  }

  // There is no $nor inside an item selector: CouchDB never matches it, and Hanse evaluates it.
  typedMember(depth) {
    const ofItems = this.pick(['$elemMatch', '$allMatch']), part = { x: this.condition('x', depth) };
    const [field, condition] = this.pick([
      ['tags', { $all: this.chance(0.8) ? this.value('tags') : [this.value('tags')] }],
      ['tags', { $size: this.random.below(3) }],
      ['tags', { [ofItems]: this.condition('kind', depth) }],
      ['parts', { [ofItems]: this.pick([part, { $not: part }, { ...part, y: 'x' }, {}]) }],
      ['owner', { $keyMapMatch: this.condition('kind', depth) }],
      ['owner', part],
      ['name', { $regex: this.pick(kPatterns) }],
      ['size', { $mod: [this.pick([2, 3, -2]), this.pick([0, 1, -1])] }],
    ]);
    return [this.chance(0.8) ? field : 'any', condition];
  }

  member(depth) {
    const field = this.field();
    if (depth > 0 && this.chance(0.2)) return [this.pick(['$and', '$or', '$or', '$nor']), this.list(0, 3, () => this.selector(depth - 1))];
    if (depth > 0 && this.chance(0.1)) return ['$not', this.selector(depth - 1)];
    if (this.chance(0.3)) return this.typedMember(depth);
    return [field, this.chance(0.15) ? this.value(field) : this.condition(field, 2)];
  }

  selector(depth) { return this.chance(0.03) ? {} : Object.fromEntries(this.list(1, this.pick([1, 2]), () => this.member(depth))); }

  index(number) {
    const direction = this.pick(['asc', 'desc']), fields = this.fields().map(name => (number % 2 ? name : { [name]: direction }));
    const field = this.field(), filter = this.chance(0.3) ? { [field]: this.condition(field, 2) } : undefined;
    return { index: { fields, partial_filter_selector: filter }, ddoc: this.pick(['a', 'B', 'c', '_design/d']), name: this.pick(['i', 'J', 'k', 'l']), type: 'json' };
  }

  // Most queries are shaped after one of the indexes, because CouchDB sorts only with an index.
  query() {
    const { index, ddoc, name } = this.chance(0.1) ? { index: { fields: ['_id'] }, ddoc: 'none', name: 'none' } : this.pick(this.indexes);
    const columns = index.fields.map(one => (typeof one === 'string' ? one : Object.keys(one)[0]));
    const query = { selector: this.selector(2) };
    if (this.chance(0.6)) {
      const constants = this.chance(0.3) ? 1 : 0, direction = this.pick(['asc', 'desc']);
      if (this.chance(0.6)) query.selector = {};
      for (const column of [...columns, ...this.list(0, 1, () => this.pick(kCommonFields))])
        if (this.chance(0.9)) query.selector[column] = this.chance(0.5) ? { $gte: null } : this.condition(column, 1);
      if (constants) query.selector[columns[0]] = { $eq: this.value(columns[0]) };
      if (this.chance(0.5)) query.sort = columns.slice(constants, constants + this.pick([1, 2])).map(column => ({ [column]: direction }));
    }
    if (this.chance(index.partial_filter_selector ? 0.8 : 0.3)) query.use_index = this.pick([ddoc, [ddoc], [ddoc, name], `${ddoc}/${name}`]);
    if (this.chance(0.15)) query.skip = this.random.below(4);
    if (this.chance(0.1)) query.limit = 1;
    // CouchDB corrupts an array that is selected together with one of its items.
    if (this.chance(0.2)) query.fields = this.fields().filter((field, _, all) => !/\.\d/.test(field) || !all.includes(field.split('.')[0]));
    return query;
  }
}
