<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { useAction } from '../api/query';
import ErrorNote from '../components/ErrorNote.vue';
import FileField from '../components/FileField.vue';
import TextField from '../components/TextField.vue';
import { keystoreOf, newSecret } from '../keys/secrets';
import { download, readText } from '../text/files';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { openWallet, translated } from './session';

const token = ref('');
const password = ref('');
const file = ref({ name: '', text: '' });
const earlier = ref<{ name: string; text: string }[]>([]);
const opening = useAction();
const creating = useAction();

async function takeEarlier(files: File[]): Promise<void> {
  earlier.value = await Promise.all(files.map(async one => ({ name: one.name, text: await readText(one) })));
}

const keyFiles = (): string[] => [file.value, ...earlier.value].map(one => one.text);
const open = (): Promise<void> =>
  opening.run(() => translated(() => openWallet(token.value, keyFiles(), password.value)));

// A new key is only downloaded. Opening the file then shows that the user has saved it and knows its password.
const create = (): Promise<void> =>
  creating.run(async () => {
    if (!password.value) throw new Error(t('Enter a password for the new file first.', '请先输入新文件的密码。'));
    download('encryption-key.json', await keystoreOf(newSecret(), password.value));
  });
</script>

<template>
  <form class="panel" :aria-label="t('Open a wallet', '打开钱包')" @submit.prevent="open">
    <h2>{{ t('Open a wallet', '打开钱包') }}</h2>
    <p class="faint">
      {{
        t(
          'The wallet belongs to the selected signing account. Its encryption key is a separate file, the same as for “hanse confidential”.',
          '钱包属于当前签名账户。加密密钥保存在单独的文件中，与“hanse confidential”通用。',
        )
      }}
    </p>
    <TextField v-model="token" :label="t('Token address', '代币地址')" hint="0x…" />
    <FileField :label="t('Encryption key file', '加密密钥文件')" :take="(text, name) => (file = { name, text })" />
    <p v-if="file.name" class="mono wraps">{{ visible(file.name) }}</p>
    <FileField :label="t('Earlier keys (optional)', '旧密钥（可选）')" :open-all="takeEarlier" />
    <p v-for="one in earlier" :key="one.name" class="mono wraps">{{ visible(one.name) }}</p>
    <TextField v-model="password" :label="t('Password', '密码')" type="password" />
    <div class="row">
      <NButton type="primary" attr-type="submit" :disabled="opening.isBusy">{{ t('Open wallet', '打开钱包') }}</NButton>
      <NButton :disabled="creating.isBusy" @click="create">{{ t('Create key file', '新建密钥文件') }}</NButton>
    </div>
    <p v-if="creating.isDone" class="note" role="status">
      {{
        t(
          'Back up the downloaded file, then choose it above. Without the file and its password, you cannot spend your confidential balance.',
          '请备份已下载的文件，然后在上方选择它。丢失文件或密码后将无法使用保密余额。',
        )
      }}
    </p>
    <ErrorNote :error="creating.error" />
    <ErrorNote :error="opening.error" />
  </form>
</template>
