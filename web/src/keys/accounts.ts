// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who can sign in this tab. No key and no token of a signing service ever goes to the node.
import { computed, ref, watch } from 'vue';
import { userChanges } from '../api/client';
import { session, status } from '../api/node';

export type Account = { address: string; name: string } & (
  | { kind: 'browser'; secret: string; from?: string; isUnsaved?: boolean } // `from`: as the commands call it
  | { kind: 'wallet' }
  | { kind: 'signer'; url: string; token: string }
);

// Of the well-known test mnemonic. Everybody has these keys.
const TEST_ACCOUNTS: Account[] = [
  ['0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266', '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80'],
  ['0x70997970c51812dc3a010c7d01b50e0d17dc79c8', '0x59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d'],
  ['0x3c44cdddb6a900fa2b585dd299e03d12fa4293bc', '0x5de4111afa1a4b94908f83103eb1f1706367c2e68ca870fc3fb9a804cdab365a'],
].map(([address, secret], i) => ({ kind: 'browser', address, secret, name: `test${i}`, from: `test${i}` }));

// In memory alone: a browser writes even the storage of a session to its disk.
export const added = ref<Account[]>([]);
export const chosenAddress = ref('');
watch(
  userChanges,
  () => {
    added.value = [];
    chosenAddress.value = '';
  },
  { flush: 'sync' },
);

addEventListener('beforeunload', event => {
  if (added.value.some(one => one.kind === 'browser' && one.isUnsaved)) event.preventDefault();
});

export const accounts = computed(() => {
  const tests = session.value?.is_development
    ? TEST_ACCOUNTS.filter(test => !added.value.some(one => one.address === test.address))
    : [];
  return [...tests, ...added.value].filter(one => !status.value?.is_sm || one.kind === 'signer');
});
export const account = computed<Account | undefined>(
  () => accounts.value.find(one => one.address === chosenAddress.value) ?? accounts.value[0],
);

export function removeAccount(address: string): void {
  added.value = added.value.filter(one => one.address !== address);
}

export function addAccount(one: Account): void {
  const address = one.address.toLowerCase();
  removeAccount(address);
  added.value = [...added.value, { ...one, address }];
  chosenAddress.value = address;
}

/** The value of --from. */
export const fromOption = (): string =>
  (account.value?.kind === 'browser' && account.value.from) || account.value?.address || 'ACCOUNT';
