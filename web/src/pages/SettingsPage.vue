<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { RouterLink } from 'vue-router';
import { known, SYSTEM_CONFIG } from '../abi/contracts';
import { taskLink } from '../administration/tasks';
import { link, may, status } from '../api/node';
import ChoiceField from '../components/ChoiceField.vue';
import DataTable from '../components/DataTable.vue';
import SendButton from '../components/SendButton.vue';
import TextField from '../components/TextField.vue';
import { kinds, proposalOrder, settingValue } from '../governance/changes';
import { builtInOrder, type Order } from '../keys/send';
import { count, visible } from '../text/format';
import { t } from '../text/language';

const key = ref('tx_count_limit'),
  value = ref('');
const order = (): Order =>
  status.value!.is_governed
    ? proposalOrder(kinds()[0], [key.value, value.value])
    : builtInOrder(SYSTEM_CONFIG, known('setValueByKey'), [key.value, settingValue(key.value, value.value)]);
</script>

<template>
  <div class="columns">
    <section class="panel">
      <h2>{{ t('Current settings', '当前配置') }}</h2>
      <DataTable
        :label="t('Settings', '系统配置')"
        :count="status!.settings.length"
        :heads="[t('Key', '配置项'), t('Value', '值'), t('Effective from block', '生效块高')]">
        <tr
          v-for="one in status!.settings.filter(setting => !setting.key.startsWith('bugfix_'))"
          :key="one.key"
          :data-setting="one.key">
          <td class="mono">{{ one.key }}</td>
          <td>{{ visible(one.value) || '–' }}</td>
          <td>{{ one.value ? count(one.since) : '' }}</td>
        </tr>
      </DataTable>
    </section>
    <section class="panel">
      <h2>{{ t('Change a setting', '修改配置') }}</h2>
      <form class="stack" @submit.prevent>
        <div class="row fields">
          <ChoiceField
            v-model="key"
            :label="t('Key', '配置项')"
            :choices="status!.settings.map(one => [one.key, one.key])" />
          <TextField v-model="value" :label="t('Value', '值')" />
        </div>
        <SendButton
          :button="status!.is_governed ? t('Propose and approve', '发起提案并同意') : t('Apply', '提交')"
          :order="order" />
      </form>
      <RouterLink v-if="status!.is_governed && may('admin')" :to="taskLink('proposal-new')">{{
        t('Propose with the organisation’s keys on the node', '使用节点上的机构密钥发起提案')
      }}</RouterLink>
      <p v-if="status!.is_governed" class="faint">
        {{ t('The change takes effect once the committee approves it:', '委员会通过后生效：') }}
        <RouterLink :to="link('governance')">{{ t('Governance', '治理') }}</RouterLink>
      </p>
    </section>
  </div>
</template>
