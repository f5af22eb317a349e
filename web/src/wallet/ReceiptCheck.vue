<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { genesisIn } from '@hanse/verifier';
import { computed, ref } from 'vue';
import { call } from '../api/client';
import { group } from '../api/node';
import { useAction } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import ErrorNote from '../components/ErrorNote.vue';
import FileField from '../components/FileField.vue';
import TextField from '../components/TextField.vue';
import { checkReceipt, loadProver, parseReceipt, type Decrypted, type ProvenPayment } from '@hanse/wallet';
import { timeWithZone, visible } from '../text/format';
import { t } from '../text/language';
import { describeAmount, readToken, translated, type Token } from './session';

const expectedToken = ref('');
interface Verified {
  payment: Decrypted<ProvenPayment>;
  token: Token;
}
const checking = useAction<Verified>([expectedToken]);
const verified = computed(() => checking.value);

async function check(text: string): Promise<Verified> {
  if (!expectedToken.value.trim()) throw new Error(t('Enter the expected token first.', '请先输入预期的代币地址。'));
  const token = await readToken(expectedToken.value);
  const receipt = parseReceipt(text);
  const { groups } = await call<{ groups: { group: string; digest?: string }[] }>('groups');
  const genesis = genesisIn(receipt.inclusion, groups.find(one => one.group === group.value)?.digest ?? '');
  await loadProver();
  return { payment: checkReceipt(genesis, token.address, receipt), token };
}
</script>

<template>
  <section class="panel" :aria-label="t('Check a receipt', '验证付款凭证')">
    <h2>{{ t('Check a receipt', '验证付款凭证') }}</h2>
    <p class="faint">
      {{
        t(
          "This needs no key. The file is checked in your browser against this node's genesis, and is not uploaded.",
          '无需密钥。文件在浏览器本地依据本节点的创世配置验证，不会上传。',
        )
      }}
    </p>
    <TextField v-model="expectedToken" :label="t('Expected token', '预期的代币')" hint="0x…" />
    <FileField
      :label="t('Receipt file', '付款凭证文件')"
      :take="text => checking.run(() => translated(() => check(text)))"
      @change.capture="checking.clear" />
    <ErrorNote :error="checking.error" />
    <template v-if="verified">
      <p class="note good" role="status">{{ t('The receipt is valid.', '付款凭证有效。') }}</p>
      <dl class="facts">
        <dt>{{ t('Amount', '金额') }}</dt>
        <dd>{{ describeAmount(verified.payment.amount, verified.token) }}</dd>
        <dt>{{ t('Token', '代币') }}</dt>
        <dd><AddressLink :address="verified.token.address" is-whole /></dd>
        <dt>{{ t('From', '付款方') }}</dt>
        <dd><AddressLink :address="verified.payment.from" is-whole /></dd>
        <dt>{{ t('To', '收款方') }}</dt>
        <dd><AddressLink :address="verified.payment.to" is-whole /></dd>
        <dt>{{ t('Reference', '附言') }}</dt>
        <dd>{{ visible(verified.payment.reference) }}</dd>
        <dt>{{ t('Time', '时间') }}</dt>
        <dd>{{ timeWithZone(verified.payment.timeMs) }}</dd>
      </dl>
    </template>
  </section>
</template>
