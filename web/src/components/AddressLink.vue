<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { labels, link, nameOf } from '../api/node';
import { cut } from '../text/format';
import CopyButton from './CopyButton.vue';

defineProps<{ address: string; isWhole?: boolean }>();
</script>

<template>
  <RouterLink :to="link(`address/${address}`)" :title="address">
    <span v-if="isWhole" class="mono">{{ address }}</span>
    <bdi v-if="labels.has(address)" :class="{ tag: isWhole }">{{ cut(nameOf(address), 32) }}</bdi>
    <span v-else-if="!isWhole" class="mono">{{ nameOf(address) }}</span>
  </RouterLink>
  <CopyButton v-if="isWhole" :text="address" />
</template>
