<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import type { Match } from '../api/types';
import { t } from '../text/language';

defineProps<{ match?: Match | null; isOnlyProxy?: boolean }>();
</script>

<template>
  <span v-if="isOnlyProxy" class="tag warning">{{ t('proxy to unverified code', '代理至未验证的代码') }}</span>
  <span v-else-if="match === 'exact'" class="tag good">✓ {{ t('source verified', '源码已验证') }}</span>
  <span v-else-if="match" class="tag warning">{{ t('source partly verified', '源码部分验证') }}</span>
  <span v-else class="tag">{{ t('source not verified', '源码未验证') }}</span>
</template>
