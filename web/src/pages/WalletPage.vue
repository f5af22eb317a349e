<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { onUnmounted } from 'vue';
import { RouterLink } from 'vue-router';
import { link, setting, status } from '../api/node';
import { account } from '../keys/accounts';
import { t } from '../text/language';
import OpenForm from '../wallet/OpenForm.vue';
import ReceiptCheck from '../wallet/ReceiptCheck.vue';
import { currentWallet, lockAllWallets, walletId } from '../wallet/session';
import WalletPanel from '../wallet/WalletPanel.vue';

onUnmounted(lockAllWallets);
</script>

<template>
  <p v-if="setting('feature_confidential_payments') !== '1'" class="note">
    {{
      t(
        'Confidential payments are disabled in this group. Set feature_confidential_payments to 1 to enable them.',
        '该群组未启用保密支付。将 feature_confidential_payments 设为 1 即可启用。',
      )
    }}
  </p>
  <template v-else>
    <p class="note warning">
      {{
        t(
          "Your key and amounts stay in this tab, but whoever serves this page controls its code and could read them. Use only your own organisation's console. Parties, times, references, deposits and withdrawals are public.",
          '密钥和金额仅保存在当前标签页中，但本页面的提供方控制其代码，因而有能力读取它们。请只使用本机构的控制台。交易双方、时间、附言、存入和取出均为公开信息。',
        )
      }}
    </p>
    <p v-if="!account" class="note">
      <RouterLink v-if="status?.is_sm" :to="link('keys')">
        {{ t('This is an SM group, so connect a signing service first', '该群组使用国密算法，请先连接签名服务') }}
      </RouterLink>
      <RouterLink v-else :to="link('keys')">{{ t('Add a key first', '请先添加私钥') }}</RouterLink>
    </p>
    <WalletPanel v-if="currentWallet" :key="walletId" v-bind="currentWallet" />
    <div class="columns">
      <OpenForm v-if="account && !currentWallet" :key="walletId" />
      <ReceiptCheck />
    </div>
  </template>
</template>
