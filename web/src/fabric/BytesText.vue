<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { bytes, visible } from '../text/format';
import { t } from '../text/language';
import type { ShownBytes } from './types';

defineProps<{ of: ShownBytes }>();
</script>

<template>
  <span v-if="of.bytes === 0" class="faint">{{ t('empty', '空') }}</span>
  <span v-else class="mono content">{{ visible(of.text, false) }}</span>
  <span v-if="of.is_hex" class="faint remark">{{ t('hex', '十六进制') }}</span>
  <span v-if="of.is_cut" class="faint remark">{{ t(`… ${bytes(of.bytes)} in total`, `… 共 ${bytes(of.bytes)}`) }}</span>
</template>

<style scoped>
.content {
  white-space: pre-wrap;
  unicode-bidi: isolate;
}
.remark {
  display: inline-block;
  margin-left: 6px;
}
</style>
