// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chaincode as developers write one, on Fabric's own contract API.
const { Contract } = require('fabric-contract-api');

async function all(iterator, read) {
  const rows = [];
  for await (const row of iterator) rows.push(read(row));
  return JSON.stringify(rows);
}

class Shelf extends Contract {
  async Put(ctx, id, document) {
    await ctx.stub.putState(id, Buffer.from(document));
    ctx.stub.setEvent('Put', Buffer.from(id));
  }

  Pid(ctx, delayMs) { return new Promise(done => setTimeout(() => done(String(process.pid)), Number(delayMs))); }
  Fail(ctx, message) { throw new Error(message); }

  Crash(ctx, message) {
    console.error(message);
    process.exit(1);
  }

  Find(ctx, query) { return all(ctx.stub.getQueryResult(query), row => row.key); }
  History(ctx, id) { return all(ctx.stub.getHistoryForKey(id), row => JSON.parse(Buffer.from(row.value)).size); }

  async Page(ctx, query, bookmark) {
    const found = ctx.stub.getQueryResultWithPagination(query, 2, bookmark);
    return `[${await all(found, row => row.key)},${JSON.stringify((await found).metadata.bookmark)}]`;
  }
}

module.exports.contracts = [Shelf];
