<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// Asks the user to accept the risks for which the node has rejected a request.
import { wantedConsent } from '../api/client';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import ModalDialog from './ModalDialog.vue';

const SUMMARIES: Record<string, [string, string]> = {
  'outage': ['The group or some of its nodes may stop.', '群组或其部分节点可能停止出块。'],
  'data-loss': ['Old blocks may be lost.', '历史区块可能丢失。'],
  'irreversible': ['This can never be undone.', '此操作无法撤销。'],
  'lockout': ['No administrator would remain.', '此操作后将没有管理员。'],
  'overwrite': ['This name is already in use.', '该名称已存在，其内容将被修改。'],
};
</script>

<template>
  <ModalDialog
    :title="t('Accept the risk?', '是否接受风险？')"
    :is-open="Boolean(wantedConsent)"
    @close="wantedConsent?.end(false)">
    <p v-for="risk in wantedConsent?.risks" :key="risk" class="note error">
      {{ SUMMARIES[risk] ? t(...SUMMARIES[risk]) : risk }}
    </p>
    <p class="wraps" lang="en">{{ visible(wantedConsent?.reason ?? '') }}</p>
    <div class="row">
      <NButton type="primary" @click="wantedConsent?.end(false)">{{ t('Cancel', '取消') }}</NButton>
      <NButton @click="wantedConsent?.end(true)">{{ t('Proceed anyway', '仍然继续') }}</NButton>
    </div>
  </ModalDialog>
</template>
