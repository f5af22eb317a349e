// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Connects the confidential client to this node and to a signing account of this tab.
import { decode, encodeCall, entriesOf, entryOf, topicOf } from '../abi/coding';
import { explained, revertReason } from '../abi/contracts';
import { group, web3 } from '../api/node';
import type { Connection, Log } from '@hanse/wallet';
import { accounts } from '../keys/accounts';
import { decided, submit } from '../keys/send';
import { t } from '../text/language';

// The token's errors that a wallet can cause, so that they are readable without a saved ABI.
const ERRORS = entriesOf(
  [
    'AccountFrozen(address account)',
    'AlreadyRegistered(address account)',
    'AuditorRequired()',
    'EnforcedPause()',
    'KeyNotApproved(bytes32 key)',
    'NotAdmitted(address account)',
    'NotSettler(address caller)',
    'PoolFull(uint256 available)',
    'UnknownBucket(uint64 id)',
    'UnknownHold(uint256 id)',
  ].map(line => `error ${line}`),
);

export function connect(token: string, account: string): Connection {
  const ownGroup = group.value;

  // One operation can take several requests, and all of them go to the group that the page shows.
  function requireSameGroup(): void {
    if (group.value !== ownGroup)
      throw new Error(t('The operation stopped because you selected another group.', '已切换群组，操作中止。'));
  }

  async function request<Result>(method: string, params: unknown[]): Promise<Result> {
    requireSameGroup();
    return explained(web3<Result>(method, ...params), ERRORS);
  }

  return {
    token,
    request,
    topicOf: signature => topicOf(entryOf(`event ${signature}`)),
    async call(signature, values, block) {
      const entry = entryOf(`function ${signature}`);
      return decode(entry.outputs, await request('eth_call', [{ to: token, data: encodeCall(entry, values) }, block]));
    },
    async send(signature, values) {
      requireSameGroup();
      const signer = accounts.value.find(one => one.address === account);
      if (!signer) throw new Error(t('The signing account has been removed.', '签名账户已被移除。'));
      const data = encodeCall(entryOf(`function ${signature}`), values);
      const sent = await submit(signer, { to: token, data, abi: ERRORS, command: '' });
      const { hash, status, output, message } = await decided(sent);
      if (status !== 0) throw new Error((await revertReason(ERRORS, output)) || message);
      return { hash, logs: (await request<{ logs: Log[] }>('eth_getTransactionReceipt', [hash])).logs };
    },
  };
}
