<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The function that an entry's transaction called. It comes from the chain, because the log has only the hash.
import { methodName } from '../abi/history';
import { call } from '../api/client';
import { useQuery } from '../api/query';
import { cut, visible } from '../text/format';

const props = defineProps<{ hash: string; group: string }>();
const found = useQuery(async () => {
  const { hash, group } = props;
  const { result } = await call<{ result?: { to: string | null; input: string } }>('web3/eth_getTransactionByHash', {
    group,
    params: [hash],
  });
  return { hash, name: result?.to && result.input.length >= 10 ? await methodName(result.to, result.input) : '' };
}, [() => props.hash]);
</script>

<template>
  <code v-if="found.value?.hash === hash && found.value.name" data-call>{{ visible(cut(found.value.name, 60)) }}</code>
</template>
