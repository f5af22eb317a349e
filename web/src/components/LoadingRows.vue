<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { t } from '../text/language';
</script>

<template>
  <div class="loading" role="img" :aria-label="t('Loading', '加载中')" />
</template>

<style scoped>
/* The delay keeps quick responses from flashing. */
.loading {
  height: 96px;
  background: repeating-linear-gradient(var(--inset) 0 20px, transparent 20px 32px);
  animation: appear 0.3s 0.15s both;
}
@keyframes appear {
  from {
    opacity: 0;
  }
}
</style>
