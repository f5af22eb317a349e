// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
interface Order {
  id: string;
  item: string;
  quantity: number;
  isDelivered: boolean;
}

const form = document.querySelector('form')!;
const status = document.querySelector('output')!;

/** The keys of requests whose outcome is unknown. Repeating such a request reuses its key, so it takes effect once. */
const openKeys = new Map<string, string>();

async function readResult<Result>(response: Response): Promise<Result> {
  const result = await response.json();
  if (!response.ok) throw new Error(result.error);
  return result;
}

async function post(path: string, body: string): Promise<Response> {
  const key = openKeys.get(path + body) ?? crypto.randomUUID();
  openKeys.set(path + body, key);
  const response = await fetch(path, { method: 'POST', headers: { 'Content-Type': 'application/json', 'Idempotency-Key': key }, body });
  if (response.status < 500) openKeys.delete(path + body);
  return response;
}

function showError(error: Error): void {
  status.textContent = `Failed: ${error.message}`;
}

async function send(path: string, body: object): Promise<void> {
  status.textContent = 'Sending…';
  const { blockNumber } = await readResult<{ blockNumber: string }>(await post(path, JSON.stringify(body)));
  status.textContent = `Recorded in block ${blockNumber}.`;
  await refresh();
}

function createRow({ id, item, quantity, isDelivered }: Order): HTMLTableRowElement {
  const button = document.createElement('button');
  button.textContent = 'Confirm delivery';
  button.addEventListener('click', () => send(`/orders/${id}/delivery`, {}).catch(showError));
  const row = document.createElement('tr');
  for (const content of [id, item, String(quantity), isDelivered ? 'Delivered' : button]) row.insertCell().append(content);
  return row;
}

async function refresh(): Promise<void> {
  const { address, orders } = await readResult<{ address: string; orders: Order[] }>(await fetch('/orders'));
  document.querySelector('#address')!.textContent = address;
  document.querySelector('tbody')!.replaceChildren(...orders.map(createRow));
}

form.addEventListener('submit', event => {
  event.preventDefault();
  send('/orders', Object.fromEntries(new FormData(form))).then(() => form.reset(), showError);
});
refresh().catch(showError);
