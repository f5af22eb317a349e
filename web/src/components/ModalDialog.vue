<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { NModal } from '../ui';

defineProps<{ title: string; isOpen: boolean }>();
defineEmits<{ close: [] }>();
</script>

<template>
  <NModal :show="isOpen" :mask-closable="false" @update:show="$emit('close')">
    <div class="panel dialog" role="dialog" aria-modal="true" :aria-label="title">
      <h2>{{ title }}</h2>
      <slot />
    </div>
  </NModal>
</template>
