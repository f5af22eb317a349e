<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { link, may, status } from '../api/node';
import { account } from '../keys/accounts';
import AuctionPanel from '../privacy/AuctionPanel.vue';
import { t } from '../text/language';

const hasContracts = computed(() =>
  status.value?.settings.some(one => one.key === 'feature_paillier' && one.value === '1'),
);
</script>

<template>
  <p v-if="!hasContracts" class="note">
    {{
      t(
        'Privacy contracts are disabled in this group. Set feature_privacy_contracts to 1 to enable them.',
        '该群组未启用隐私合约。将 feature_privacy_contracts 设为 1 即可启用。',
      )
    }}
  </p>
  <p v-else-if="status?.is_sm" class="note">
    {{
      t(
        'This example uses the browser compiler, which does not support SM groups. The privacy contracts themselves work in this group.',
        '示例在浏览器中编译，不支持国密群组。隐私合约本身在该群组中可正常使用。',
      )
    }}
  </p>
  <p v-else-if="!may('developer')" class="note">
    {{ t('This page requires the developer role.', '此页面需要开发者角色。') }}
  </p>
  <p v-else-if="!account" class="note">
    <RouterLink :to="link('keys')">{{ t('Add a key first', '请先添加私钥') }}</RouterLink>
  </p>
  <template v-else>
    <p class="note">
      {{
        t(
          'The example deploys a contract and sends real transactions from the selected account. Its secrets stay in this tab and are lost when you close or reload it.',
          '该示例会部署合约，并用所选账户发送真实交易。私密数据仅保存在当前标签页中，关闭或刷新后即丢失。',
        )
      }}
    </p>
    <AuctionPanel />
  </template>
</template>
