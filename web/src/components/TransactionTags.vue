<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// What a list must not hide about a transaction.
import type { TransactionSummary } from '../api/types';
import { t } from '../text/language';

defineProps<{ tx: TransactionSummary }>();
</script>

<template>
  <span v-if="tx.status" class="tag error">{{ t('failed', '失败') }}</span>
  <span v-else-if="tx.reported_failures" class="tag warning">{{ t('inner call failed', '内部调用失败') }}</span>
  <span v-if="tx.authorization_count" class="tag">{{ t('delegation', '账户委托') }}</span>
</template>
