<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { cut, visible } from '../text/format';
import { introduced } from '../text/language';

defineProps<{ error: string }>();
</script>

<template>
  <p v-if="error" class="note error" role="alert">
    {{ introduced('请求未成功。', visible(cut(error.trim(), 2_000))) }}
  </p>
</template>
