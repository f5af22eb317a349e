// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a tool's script found on one chain: facts by name. One that does not hold stops nothing but is counted; an
// exception ends its step only.

export const show = value =>
  JSON.stringify(value, (_, each) => (typeof each === 'bigint' ? each.toString() : each)) ?? 'undefined';

export class Checks {
  // name → { holds, saw }: the kind of an answer, which is compared between the chains, or what was wrong
  facts = new Map();
  #step = '';

  note(fact, holds, saw) {
    const name = this.#step ? `${this.#step}: ${fact}` : fact;
    if (this.facts.has(name)) throw new Error(`two facts are named '${name}'`);
    this.facts.set(name, { holds: Boolean(holds), saw });
  }

  async step(name, body) {
    this.#step = name;
    try {
      await body();
    } catch (error) {
      this.note('goes through', false, `${error.shortMessage ?? error.message}`.split('\n')[0]);
    }
    this.#step = '';
  }

  equal(fact, actual, expected) {
    const holds = show(actual) === show(expected);
    this.note(fact, holds, holds ? undefined : `${show(actual).slice(0, 300)}, not ${show(expected).slice(0, 300)}`);
  }
  ok(fact, condition, saw) {
    this.note(fact, condition, condition ? undefined : show(saw));
  }

  // The promise must fail, and `test` hold for its error.
  async fails(fact, promise, test = () => true) {
    try {
      this.note(fact, false, `no failure: ${show(await promise).slice(0, 200)}`);
    } catch (error) {
      const holds = test instanceof RegExp ? test.test(error.message) : test(error);
      this.note(fact, holds, holds ? undefined : error.message.split('\n')[0]);
    }
  }
}
