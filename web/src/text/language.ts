// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { ref, watchEffect } from 'vue';

export const isChinese = ref((localStorage.getItem('language') ?? navigator.language).startsWith('zh'));
watchEffect(() => {
  document.documentElement.lang = isChinese.value ? 'zh-CN' : 'en';
});

export const t = (english: string, chinese: string): string => (isChinese.value ? chinese : english);

export function switchLanguage(): void {
  isChinese.value = !isChinese.value;
  localStorage.setItem('language', isChinese.value ? 'zh' : 'en');
}
