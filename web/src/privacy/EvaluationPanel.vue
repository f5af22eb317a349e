<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { read } from '../abi/contracts';
import { group, head } from '../api/node';
import { useAction, useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import TextField from '../components/TextField.vue';
import { count, short } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import source from './BlindEvaluation.sol?raw';
import { deploy, evaluations, send, wholeNumber } from './examples';
import { bodyOf, decrypt, encrypt, newKey } from './paillier';

const evaluation = computed(() => evaluations.get(group.value)),
  typed = ref(''),
  action = useAction();
const decrypted = ref<{ total: string; sum: bigint }>();
const chain = useQuery(async () => {
  const address = evaluation.value?.address;
  if (!address) return undefined;
  const [[scores], [total]] = await Promise.all([
    read<[string[]]>(address, 'scores() returns (bytes[])'),
    read<[string]>(address, 'total() returns (bytes)'),
  ]);
  return { scores, total };
}, [evaluation, head]);

const start = (): Promise<void> =>
  action.run(async () => {
    const key = await newKey();
    evaluations.set(group.value, { key, address: await deploy('BlindEvaluation', source, encrypt(key.modulus, 0n)) });
  });

const score = (): Promise<void> =>
  action.run(async () => {
    const { address, key } = evaluation.value!;
    await send(address, 'score(bytes)', encrypt(key.modulus, wholeNumber(typed.value, 100)));
    typed.value = '';
  });

function decryptTotal(total: string): void {
  decrypted.value = { total, sum: decrypt(evaluation.value!.key, total) };
}
</script>

<template>
  <section class="panel" :aria-label="t('Blind evaluation', '盲评')">
    <h2>{{ t('Blind evaluation', '盲评') }}</h2>
    <p class="faint">
      {{
        t(
          "Judges encrypt their scores with the chair's Paillier key, and the contract sums them without decrypting. The chair is trusted to decrypt only the total.",
          '评委用主席的 Paillier 公钥加密评分，合约在密文上求和。须信任主席只解密总分。',
        )
      }}
    </p>
    <div class="row">
      <NButton :disabled="action.isBusy" @click="start">{{ t('Start an evaluation', '发起盲评') }}</NButton>
      <AddressLink v-if="evaluation" :address="evaluation.address" />
    </div>
    <template v-if="evaluation && chain.value">
      <form class="row fields" @submit.prevent="score">
        <TextField v-model="typed" :label="t('Score', '评分')" hint="0–100" />
        <NButton type="primary" attr-type="submit" :disabled="action.isBusy">{{
          t('Encrypt and send', '加密并发送')
        }}</NButton>
        <NButton :disabled="action.isBusy" @click="decryptTotal(chain.value.total)">{{
          t('Decrypt total', '解密总分')
        }}</NButton>
      </form>
      <DataTable
        :label="t('Scores', '评分记录')"
        :count="chain.value.scores.length"
        :heads="[t('Judge', '评委'), t('On-chain data', '链上数据')]">
        <tr v-for="(one, i) in chain.value.scores" :key="i">
          <td>{{ i + 1 }}</td>
          <td class="mono">{{ short(bodyOf(one)) }}</td>
        </tr>
        <tr>
          <th scope="row">{{ t('Total', '总分') }}</th>
          <td class="mono">{{ short(bodyOf(chain.value.total)) }}</td>
        </tr>
      </DataTable>
      <p v-if="decrypted?.total === chain.value.total" class="note good" role="status">
        {{ t('Total score:', '总分为') }} {{ count(decrypted.sum) }}
      </p>
    </template>
    <ErrorNote :error="action.error || chain.error" />
    <details>
      <summary>{{ t('Contract source', '合约源码') }}</summary>
      <pre tabindex="0">{{ source }}</pre>
    </details>
  </section>
</template>
