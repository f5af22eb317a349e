<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The node has no index of holders, so this asks the contracts that appear in `transfers`.
import { useQuery } from '../api/query';
import { t } from '../text/language';
import { readOptional } from './metadata';
import TokenAmount from './TokenAmount.vue';
import type { Holding } from './transfers';

const SHOWN_MAX = 10, REFRESH_MS = 5_000;

const props = defineProps<{ owner: string; transfers: Holding[] }>();
const keyOf = (one: Holding): string => `${one.token} ${one.standard === 'ERC-1155' ? one.id : ''}`;

async function balanceOf({ token, standard, id }: Holding): Promise<Holding[]> {
  const hasIds = standard === 'ERC-1155';
  const amount = await (hasIds ? readOptional<bigint>(token, 'balanceOf(address, uint256) returns (uint256)', props.owner, id)
    : readOptional<bigint>(token, 'balanceOf(address) returns (uint256)', props.owner));
  return amount === undefined ? [] : [{ token, standard, amount, id: hasIds ? id : undefined }];
}

const balances = useQuery(async () => {
  const tokens = [...new Map(props.transfers.map(one => [keyOf(one), one])).values()];
  return (await Promise.all(tokens.slice(0, SHOWN_MAX).map(balanceOf))).flat();
}, [() => props.transfers.map(keyOf).join()], REFRESH_MS);
</script>

<template>
  <div v-if="balances.value?.length" class="note" data-balances>
    <p class="faint">{{ t(`Current balances of the tokens listed below (up to ${SHOWN_MAX})`, `下列代币的当前余额（最多 ${SHOWN_MAX} 种）`) }}</p>
    <p v-for="one in balances.value" :key="keyOf(one)"><TokenAmount :of="one" /></p>
  </div>
</template>
