<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { checksummed, labels, link, nameOf } from '../api/node';
import { cut } from '../text/format';
import CopyButton from './CopyButton.vue';

const props = defineProps<{ address: string; isWhole?: boolean }>();
const key = computed(() => props.address.toLowerCase()),
  shown = computed(() => checksummed(props.address));
</script>

<template>
  <RouterLink :to="link(`address/${key}`)" :title="shown">
    <span v-if="isWhole" class="mono">{{ shown }}</span>
    <bdi v-if="labels.has(key)" :class="{ tag: isWhole }">{{ cut(nameOf(address), 32) }}</bdi>
    <span v-else-if="!isWhole" class="mono">{{ nameOf(address) }}</span>
  </RouterLink>
  <CopyButton v-if="isWhole" :text="shown" />
</template>
