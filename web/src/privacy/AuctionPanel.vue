<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { read } from '../abi/contracts';
import { group, head } from '../api/node';
import { useAction, useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import TextField from '../components/TextField.vue';
import { account } from '../keys/accounts';
import { count, short } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { randomScalar, seal, unseal } from './commitments';
import source from './CommittedAuction.sol?raw';
import { auctions, deploy, send, wholeNumber } from './examples';

type Bid = [bidder: string, commitment: string, isOpen: boolean, amount: bigint];

const auction = computed(() => auctions.get(group.value)),
  typed = ref(''),
  action = useAction();
const chain = useQuery(
  async () => {
    const address = auction.value?.address;
    if (!address) return undefined;
    const [[bids], [isClosed], [highest]] = await Promise.all([
      read<[Bid[]]>(address, 'bids() returns ((address,bytes,bool,uint32)[])'),
      read<[boolean]>(address, 'isClosed() returns (bool)'),
      read<[bigint]>(address, 'highest() returns (uint32)'),
    ]);
    return { bids, isClosed, highest };
  },
  [auction],
  { on: [head] },
);

const start = (): Promise<void> =>
  action.run(async () => {
    auctions.set(group.value, { address: await deploy('CommittedAuction', source), openings: new Map() });
  });

const bid = (): Promise<void> =>
  action.run(async () => {
    const { address, openings } = auction.value!,
      amount = wholeNumber(typed.value, 1_000_000_000),
      blinding = randomScalar();
    const [base] = await read<[string]>(address, 'blindingBase(address) returns (bytes)', account.value!.address);
    const [commitment, proof] = seal(amount, blinding, base);
    openings.set(commitment, { amount, blinding, base });
    await send(address, 'bid(bytes,bytes)', commitment, proof);
    typed.value = '';
  });

const close = (): Promise<void> => action.run(() => send(auction.value!.address, 'close()'));

const open = (index: number, commitment: string, more: bigint): Promise<void> =>
  action.run(() => {
    const { address, openings } = auction.value!,
      { amount, blinding, base } = openings.get(commitment)!;
    return send(address, 'open(uint256,uint32,bytes,bytes)', index, amount + more, ...unseal(blinding, base));
  });
</script>

<template>
  <section class="panel" :aria-label="t('Sealed-bid auction', '密封竞价拍卖')">
    <h2>{{ t('Sealed-bid auction', '密封竞价拍卖') }}</h2>
    <p class="faint">
      {{
        t(
          'Each bid is submitted as a commitment with a zero-knowledge proof. After bidding closes, the revealed amount must match the commitment.',
          '出价以承诺和零知识证明的形式上链。投标结束后，揭示的金额必须与承诺一致。',
        )
      }}
    </p>
    <div class="row">
      <NButton :disabled="action.isBusy" @click="start">{{ t('Start an auction', '发起拍卖') }}</NButton>
      <AddressLink v-if="auction" :address="auction.address" />
    </div>
    <template v-if="auction && chain.value">
      <form v-if="!chain.value.isClosed" class="row fields" @submit.prevent="bid">
        <TextField v-model="typed" :label="t('Amount', '金额')" />
        <NButton type="primary" attr-type="submit" :disabled="action.isBusy">{{
          t('Place sealed bid', '密封出价')
        }}</NButton>
        <NButton :disabled="action.isBusy" @click="close">{{ t('Close bidding', '结束投标') }}</NButton>
      </form>
      <DataTable
        :label="t('Bids', '出价')"
        :count="chain.value.bids.length"
        :heads="[t('Bidder', '投标人'), t('On-chain data', '链上数据'), t('Revealed amount', '揭示金额'), '']">
        <tr v-for="([bidder, commitment, isOpen, amount], i) in chain.value.bids" :key="i">
          <td><AddressLink :address="bidder" /></td>
          <td class="mono" :title="commitment">{{ short(commitment) }}</td>
          <td>{{ isOpen ? count(amount) : t('sealed', '已密封') }}</td>
          <td>
            <div v-if="chain.value.isClosed && !isOpen && auction.openings.has(commitment)" class="row">
              <NButton size="small" :disabled="action.isBusy" @click="open(i, commitment, 0n)">{{
                t('Reveal', '揭示')
              }}</NButton>
              <NButton size="small" :disabled="action.isBusy" @click="open(i, commitment, 1n)">{{
                t('Try a false amount', '尝试虚报金额')
              }}</NButton>
            </div>
          </td>
        </tr>
      </DataTable>
      <p v-if="chain.value.bids.some(one => one[2])" class="note good" role="status">
        {{ t('Highest revealed bid:', '已揭示的最高出价为') }} {{ count(chain.value.highest) }}
      </p>
    </template>
    <ErrorNote
      :error="
        action.error.includes('the amount does not match the commitment')
          ? t(action.error, '合约拒绝了该请求：金额与承诺不符。')
          : action.error || chain.error
      " />
    <details>
      <summary>{{ t('Contract source', '合约源码') }}</summary>
      <pre tabindex="0">{{ source }}</pre>
    </details>
  </section>
</template>
