<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The calls inside a form's call data, or inside a proposal event.
import { useQuery } from '../api/query';
import type { LogEntry } from '../api/types';
import ErrorNote from '../components/ErrorNote.vue';
import { explainProposal } from './explain';
import InnerCalls from './InnerCalls.vue';
import type { Moment } from './trace';

const props = defineProps<{ to: string; source: string | LogEntry; from?: string; at?: Moment }>();
const key = (): string => JSON.stringify([props.to, props.source, props.from]);
const found = useQuery(
  async () => ({ key: key(), root: await explainProposal(props.to, props.source, props.from, props.at) }),
  [key],
);
</script>

<template>
  <ErrorNote :error="found.error" />
  <InnerCalls v-if="found.value?.key === key()" :of="found.value.root" />
</template>
