<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The URI is shown as text. Loading it would reveal to its host who views the token.
import { useQuery } from '../api/query';
import CopyButton from '../components/CopyButton.vue';
import { cut, visible } from '../text/format';
import type { Balance } from './balances';
import { readOptional } from './metadata';

const props = defineProps<{ item: Balance }>();
const uri = useQuery(() =>
  readOptional<string>(
    props.item.token,
    `${props.item.standard === 'ERC-721' ? 'tokenURI' : 'uri'}(uint256) returns (string)`,
    BigInt(props.item.id!),
  ),
);
</script>

<template>
  <bdi class="mono">{{ visible(cut(uri.value || '–', 80)) }}</bdi><CopyButton v-if="uri.value" :text="uri.value" />
</template>
