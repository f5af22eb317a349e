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

async function request<Result>(path: string, body?: object): Promise<Result> {
  const post = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(path, body ? post : {});
  const result = await response.json();
  if (!response.ok) throw new Error(result.error);
  return result;
}

function showError(error: Error): void {
  status.textContent = `Failed: ${error.message}`;
}

async function send(path: string, body: object): Promise<void> {
  status.textContent = 'Sending…';
  const { blockNumber } = await request<{ blockNumber: string }>(path, body);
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
  const { address, orders } = await request<{ address: string; orders: Order[] }>('/orders');
  document.querySelector('#address')!.textContent = address;
  document.querySelector('tbody')!.replaceChildren(...orders.map(createRow));
}

form.addEventListener('submit', event => {
  event.preventDefault();
  send('/orders', Object.fromEntries(new FormData(form))).then(() => form.reset(), showError);
});
refresh().catch(showError);
