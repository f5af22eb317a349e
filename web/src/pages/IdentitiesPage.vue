<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { call } from '../api/client';
import { may, offers } from '../api/node';
import { useAction, useQuery } from '../api/query';
import ApiButton from '../components/ApiButton.vue';
import ApiForm, { type FormField } from '../components/ApiForm.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import TextField from '../components/TextField.vue';
import { download } from '../text/files';
import { count, cut, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';

type Identity = Record<'id' | 'type' | 'affiliation' | 'status', string> & {
  enrollments: number;
  attributes: string[];
};
interface Registry {
  name: string;
  affiliations: string[];
  is_truncated: boolean;
  items: Identity[];
}

const STATUSES = new Map(Object.entries({ active: '正常', locked: '已锁定', revoked: '已吊销' }));
const wanted = ref(''),
  crl = useAction();
const isUsable = computed(() => offers('ca-identities') && may('admin'));
// The node finds only a whole ID, so the page filters its list for a part of one.
async function findIdentities(): Promise<Registry> {
  const id = wanted.value.trim(),
    all = await call<Registry>('ca-identities');
  const exact = id && all.is_truncated ? (await call<Registry>('ca-identities', { id })).items : [];
  const others = all.items.filter(one => one.id.toLowerCase().includes(id.toLowerCase()) && one.id !== exact[0]?.id);
  return { ...all, items: [...exact, ...others] };
}
const registry = useQuery(async () => (isUsable.value ? findIdentities() : undefined), [isUsable, wanted]);

const heads = computed(() => [
  'ID',
  t('Type', '类型'),
  t('Affiliation', '所属部门'),
  t('Attributes', '属性'),
  t('Enrolments', '登记次数'),
  t('Status', '状态'),
  '',
]);
const registration = computed<FormField[]>(() => [
  { name: 'id', label: t('New ID', '新身份 ID') },
  { name: 'type', label: t('Type', '类型'), choices: ['client', 'admin', 'peer', 'orderer'] },
  { name: 'affiliation', label: t('Affiliation', '所属部门'), hint: registry.value?.affiliations.at(-1) },
  { name: 'attributes', label: t('Attributes', '属性'), hint: 'role=auditor, desk=fx' },
]);
const issuance = computed<FormField[]>(() => [
  { name: 'id', label: t('Registered ID', '已注册的 ID') },
  { name: 'request', label: t('Certificate request (PEM)', '证书请求（PEM）'), type: 'textarea' },
]);

const textIn = (answer: unknown, member: string): string => (answer as Record<string, string>)[member];
const downloadCrl = (): Promise<void> =>
  crl.run(async () => download('crl.pem', (await call<{ crl: string }>('ca-crl')).crl));
</script>

<template>
  <p v-if="!offers('ca-identities')" class="note">
    {{ t('This node is not linked to a Fabric CA.', '本节点未关联 Fabric CA。') }}
  </p>
  <p v-else-if="!isUsable" class="note">
    {{ t('Only administrators can see the identities.', '仅管理员可以查看身份。') }}
  </p>
  <div v-else class="stack">
    <section class="panel">
      <h2>{{ t('Identities', '身份') }} · {{ visible(registry.value?.name ?? '') }}</h2>
      <div class="row fields">
        <TextField v-model="wanted" :label="t('Find an ID', '查找 ID')" />
        <NButton :disabled="crl.isBusy" @click="downloadCrl">{{ t('Download the CRL', '下载吊销列表') }}</NButton>
      </div>
      <ErrorNote :error="registry.error || crl.error" />
      <DataTable
        :label="t('Identities', '身份')"
        :count="registry.value?.items.length"
        :heads="heads"
        :empty="t('No such identity.', '没有该身份。')">
        <tr v-for="one in registry.value?.items" :key="one.id" :data-identity="one.id">
          <td class="wraps">{{ visible(one.id) }}</td>
          <td>{{ cut(visible(one.type), 40) }}</td>
          <td class="wraps">{{ visible(one.affiliation) }}</td>
          <td class="wraps">{{ cut(visible(one.attributes.join(', ')), 300) }}</td>
          <td>{{ count(one.enrollments) }}</td>
          <td>
            <span class="tag" :class="one.status === 'active' ? 'good' : 'warning'">{{
              t(one.status, STATUSES.get(one.status) ?? one.status)
            }}</span>
          </td>
          <td>
            <ApiButton
              v-if="one.status !== 'revoked'"
              method="ca-revoke"
              :given="{ id: one.id }"
              :button="t('Revoke', '吊销')"
              :subject="one.id"
              @done="registry.reload">
              <p class="note warning">
                {{
                  t(
                    'This cannot be undone. Channels accept the certificates until you add the new CRL with hanse channel update --revoke.',
                    '此操作不可撤销。用 hanse channel update --revoke 添加新的吊销列表之前，通道仍会接受这些证书。',
                  )
                }}
              </p>
            </ApiButton>
          </td>
        </tr>
      </DataTable>
      <p v-if="registry.value?.is_truncated" class="faint">
        {{ t('Only the first 1,000 identities are listed.', '仅列出前 1,000 个身份。') }}
      </p>
    </section>
    <section class="panel">
      <h2>{{ t('Register an identity', '注册身份') }}</h2>
      <ApiForm
        v-slot="{ answer, given }"
        method="ca-register"
        :fields="registration"
        :button="t('Register', '注册')"
        @done="registry.reload">
        <p class="note" role="status">
          <strong>{{ visible(String(given.id)) }}</strong> ·
          {{ t('Enrolment secret, shown only once:', '登记密码（仅显示一次）：') }}
          <span class="mono" data-secret>{{ textIn(answer, 'secret') }}</span>
        </p>
      </ApiForm>
    </section>
    <section class="panel">
      <h2>{{ t('Issue a certificate', '签发证书') }}</h2>
      <p class="faint">
        {{
          t(
            'The common name of the request must be the ID. The private key stays with its owner.',
            '证书请求的通用名称必须与 ID 一致。私钥由其所有者保管。',
          )
        }}
      </p>
      <ApiForm v-slot="{ answer, given }" method="ca-issue" :fields="issuance" :button="t('Issue', '签发')">
        <p class="row" role="status">
          <strong>{{ visible(String(given.id)) }}</strong>
          <NButton @click="download('cert.pem', textIn(answer, 'certificate'))">{{
            t('Download the certificate', '下载证书')
          }}</NButton>
        </p>
      </ApiForm>
    </section>
  </div>
</template>
