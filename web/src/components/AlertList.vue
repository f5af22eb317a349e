<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import type { Alert } from '../api/types';
import { time, visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';

defineProps<{ alerts: Alert[] }>();
</script>

<template>
  <div v-for="alert in alerts" :key="alert.key" class="note" :class="alert.level" :data-alert="alert.kind">
    <p class="row spread">
      <strong> {{ word(alert.kind) }} </strong>{{ ' '
      }}<span class="faint">{{ alert.group }} {{ word(alert.level) }} · {{ time(alert.since_ms) }}</span>
    </p>
    <p lang="en">{{ visible(alert.text) }}</p>
    <p v-if="alert.fix" lang="en" class="faint">{{ visible(alert.fix) }}</p>
    <p class="faint">
      {{ t('Runbook:', '处理指南：') }} <code>{{ alert.runbook }}</code>
    </p>
  </div>
</template>
