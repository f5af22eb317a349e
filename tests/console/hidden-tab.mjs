// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A tab that the browser really hides. Playwright emulates focus in its own pages, which keeps them visible, so this tab
// is outside its contexts and is driven through the DevTools protocol.
import { until } from '../e2e/harness/chain.mjs';

export async function openHideableTab(browser, url) {
  const protocol = await browser.newBrowserCDPSession(), replies = new Map();
  const { targetId } = await protocol.send('Target.createTarget', { url });
  const { sessionId } = await protocol.send('Target.attachToTarget', { targetId });
  const { windowId } = await protocol.send('Browser.getWindowForTarget', { targetId });
  protocol.on('Target.receivedMessageFromTarget', ({ message }) => {
    const reply = JSON.parse(message);
    replies.get(reply.id)?.(reply);
  });

  async function send(method, params) {
    const id = replies.size + 1, { promise, resolve } = Promise.withResolvers();
    replies.set(id, resolve);
    await protocol.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method, params }) });
    const { result, error } = await promise;
    if (error ?? result.exceptionDetails) throw new Error(JSON.stringify(error ?? result.exceptionDetails));
    return result;
  }
  const evaluate = async expression => (await send('Runtime.evaluate', { expression, returnByValue: true })).result.value;
  const waitFor = expression => until(expression, 30_000, () => evaluate(expression));

  return {
    evaluate,
    see: text => waitFor(`document.body.innerText.includes(${JSON.stringify(text)})`),
    async submit(label, text) {
      const field = `document.querySelector('[aria-label=${JSON.stringify(label)}]')`;
      await waitFor(`Boolean(${field})`);
      await evaluate(`${field}.select()`);
      await send('Input.insertText', { text });
      await evaluate(`${field}.form.requestSubmit()`);
    },
    async setHidden(isHidden) {
      await protocol.send('Browser.setWindowBounds', { windowId, bounds: { windowState: isHidden ? 'minimized' : 'normal' } });
      await waitFor(`document.hidden === ${isHidden}`);
    },
    close: () => protocol.send('Target.closeTarget', { targetId }),
  };
}
