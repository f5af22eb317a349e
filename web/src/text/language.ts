// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { ref, watchEffect } from 'vue';

export const isChinese = ref((localStorage.getItem('language') ?? navigator.language).startsWith('zh'));
watchEffect(() => {
  document.documentElement.lang = isChinese.value ? 'zh-CN' : 'en';
});

export const t = (english: string, chinese: string): string => (isChinese.value ? chinese : english);

/** The node and contracts report in English. For a Chinese reader, this starts such a text with a sentence in Chinese. */
export const introduced = (chinese: string, text: string): string =>
  isChinese.value && !/\p{Script=Han}/u.test(text) ? `${chinese}英文详情：${text}` : text;

export function switchLanguage(): void {
  isChinese.value = !isChinese.value;
  localStorage.setItem('language', isChinese.value ? 'zh' : 'en');
}
