// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chaincode that decides by the attributes in its caller's certificate.
const { Contract } = require('fabric-contract-api');

class Vault extends Contract {
  async Put(ctx, key) {
    if (!ctx.clientIdentity.assertAttributeValue('vault.writer', 'true')) throw new Error('the caller is not a vault.writer');
    await ctx.stub.putState(key, Buffer.from(ctx.clientIdentity.getID()));
    ctx.stub.setEvent('put', Buffer.from(key));
  }

  async Writer(ctx, key) { return Buffer.from(await ctx.stub.getState(key)).toString(); }
}

module.exports.contracts = [Vault];
