<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { call } from '../api/client';
import { may } from '../api/node';
import { isGrey, usePages, useQuery } from '../api/query';
import type { Alert } from '../api/types';
import AlertList from '../components/AlertList.vue';
import ApiButton from '../components/ApiButton.vue';
import ApiForm, { type FormField } from '../components/ApiForm.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import PageTurner from '../components/PageTurner.vue';
import { time, visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';

interface Rule {
  name: string;
  metric: string;
  comparison: string;
  threshold: number;
  for_s: number;
}
interface Receiver {
  name: string;
  kind: string;
  url: string;
  level: string;
  mail_to: string;
  last_error: string;
}

const history = usePages<Alert & { id: number; until_ms: number | null }>('alerts', () => ({ count: 10 }), call, 2_000);
const raised = computed(() => (history.query.value as { raised?: Alert[] } | undefined)?.raised);
const rules = useQuery(() => call<Rule[]>('rules'));
const receivers = useQuery(
  async () => (may('admin') ? call<Receiver[]>('receivers') : undefined),
  [() => may('admin')],
);
const isMail = (values: Record<string, string>): boolean => values.kind === 'mail';

const ruleFields = computed((): FormField[] => [
  { name: 'name', label: t('Rule name', '规则名称') },
  { name: 'metric', label: t('Metric', '指标'), hint: 'hanse_pending_transactions' },
  { name: 'comparison', label: t('Condition', '条件'), choices: ['above', 'below'] },
  { name: 'threshold', label: t('Threshold', '阈值') },
  { name: 'for_s', label: t('Duration (seconds)', '持续时间（秒）'), first: '60' },
]);
const receiverFields = computed((): FormField[] => [
  { name: 'name', label: t('Receiver name', '接收方名称') },
  { name: 'kind', label: t('Type', '类型'), choices: ['webhook', 'mail', 'slack', 'wecom', 'dingtalk', 'feishu'] },
  { name: 'url', label: t('Address', '地址'), hint: 'https://… smtps://…' },
  { name: 'level', label: t('Minimum level', '最低级别'), choices: ['warning', 'error'] },
  { name: 'mail_from', label: t('Sender', '发件人'), when: isMail },
  { name: 'mail_to', label: t('Recipients', '收件人'), when: isMail },
  {
    name: 'login',
    label: t('Credentials (username:password)', '认证信息（用户名:密码）'),
    type: 'password',
    when: isMail,
  },
  {
    name: 'secret',
    label: t('Signing secret (optional)', '加签密钥（可选）'),
    type: 'password',
    when: values => ['dingtalk', 'feishu'].includes(values.kind),
  },
  {
    name: 'ca_file',
    label: t('CA file on the node (optional)', '节点上的 CA 文件（可选）'),
    hint: '/etc/hanse/ca.pem',
    when: values => ['mail', 'webhook'].includes(values.kind),
  },
]);
</script>

<template>
  <div class="stack">
    <AlertList :alerts="raised ?? []" />
    <p v-if="history.query.error || isGrey" class="note warning">
      {{ t('The alert status is unknown.', '告警状态未知。') }}
    </p>
    <p v-else-if="raised?.length === 0" class="note good">{{ t('No active alerts.', '当前无告警。') }}</p>
    <section class="panel">
      <h2>{{ t('History', '历史告警') }}</h2>
      <DataTable
        :label="t('History', '历史告警')"
        :count="history.query.value?.items.length"
        :heads="[t('Started', '开始时间'), t('Ended', '结束时间'), t('Level', '级别'), t('Details', '详情')]">
        <tr v-for="one in history.query.value?.items" :key="one.id">
          <td>{{ time(one.since_ms) }}</td>
          <td>{{ one.until_ms ? time(one.until_ms) : '' }}</td>
          <td>
            <span class="tag" :class="one.level">{{ word(one.level) }}</span>
          </td>
          <td class="wraps">
            {{ word(one.kind) }} · <span lang="en">{{ one.group }} {{ visible(one.text) }}</span>
          </td>
        </tr>
      </DataTable>
      <PageTurner :pages="history" />
    </section>
    <section class="panel">
      <h2>{{ t('Rules', '告警规则') }}</h2>
      <p class="faint">
        {{
          t(
            'Built-in alerts cover offline or lagging members, stalled groups, disks, clocks and certificates. Add custom rules here. Counters are evaluated as per-second rates.',
            '内置告警涵盖节点离线或落后、停止出块、磁盘、时钟和证书。可在此添加自定义规则；计数器按每秒增量计算。',
          )
        }}
      </p>
      <ErrorNote :error="rules.error" />
      <DataTable
        :label="t('Rules', '告警规则')"
        :count="rules.value?.length"
        :heads="[t('Name', '名称'), t('Condition', '条件'), '']">
        <tr v-for="one in rules.value" :key="one.name">
          <td class="wraps">{{ visible(one.name) }}</td>
          <td class="wraps">
            <code>{{ visible(one.metric) }}</code> {{ word(one.comparison) }} {{ one.threshold }}, {{ one.for_s }} s
          </td>
          <td>
            <ApiButton
              v-if="may('admin')"
              method="remove-rule"
              :given="{ name: one.name }"
              :button="word('remove')"
              :subject="one.name"
              @done="rules.reload" />
          </td>
        </tr>
      </DataTable>
      <ApiForm
        v-if="may('admin')"
        method="save-rule"
        :stored="name => rules.value?.find(one => one.name === name)"
        :fields="ruleFields"
        :button="t('Save rule', '保存规则')"
        @done="rules.reload" />
    </section>
    <section v-if="may('admin')" class="panel">
      <h2>{{ t('Alert receivers', '告警接收方') }}</h2>
      <ErrorNote :error="receivers.error" />
      <DataTable
        :label="t('Receivers', '接收方')"
        :count="receivers.value?.length"
        :heads="[t('Name', '名称'), t('Type', '类型'), t('Destination', '地址'), t('Minimum level', '最低级别'), '']"
        :empty="t('No receivers configured.', '尚未配置接收方。')">
        <tr v-for="one in receivers.value" :key="one.name">
          <td class="wraps">{{ visible(one.name) }}</td>
          <td>{{ word(one.kind) }}</td>
          <td class="wraps">
            {{ visible(`${one.url} ${one.mail_to}`) }} <span class="bad">{{ visible(one.last_error) }}</span>
          </td>
          <td>{{ word(one.level) }}</td>
          <td class="row">
            <ApiButton
              method="test-receiver"
              :given="{ name: one.name }"
              :button="t('Test', '测试')"
              :subject="one.name"
              :success="t('Test alert sent.', '测试告警已发送。')"
              @done="receivers.reload" />
            <ApiButton
              method="remove-receiver"
              :given="{ name: one.name }"
              :button="word('remove')"
              :subject="one.name"
              @done="receivers.reload" />
          </td>
        </tr>
      </DataTable>
      <ApiForm
        method="save-receiver"
        :stored="name => receivers.value?.find(one => one.name === name)"
        :fields="receiverFields"
        :button="t('Save receiver', '保存接收方')"
        @done="receivers.reload" />
    </section>
  </div>
</template>
