// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
/** @typedef {import('../src/service.ts').State} State */

const currency = new Intl.NumberFormat('en', { style: 'currency', currency: 'EUR' });
const partyNames = { supplier: 'Supplier', buyer: 'Buyer', bank: 'Bank' };
const findings = { only_in_file: 'Only in the statement', only_on_chain: 'Only on the chain', different: 'Records differ' };
const amountHeadings = new Set(['Amount', 'Supplier holds', 'Bank holds', 'Face value', 'Price', 'Statement', 'Chain']);
const main = document.querySelector('main');
let renderedJson = '';
/** @type {Map<string, string>} The keys of requests whose outcome is unknown. A repeated request reuses its key. */
const openKeys = new Map();

/** @param {string | undefined} amount */
function euros(amount) {
  if (!amount) return '–';
  return Number.isNaN(Number(amount)) ? amount : currency.format(amount);
}

/** @param {string | undefined} hash */
function shortHash(hash) {
  return hash ? element('code', { title: hash }, `${hash.slice(0, 14)}…`) : '–';
}

/**
 * Creates an element. Strings become text nodes, never HTML.
 * @param {string} tag
 * @param {object} properties
 * @param {...(Node | string)} children
 */
function element(tag, properties, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children);
  return node;
}

/** @type {(id: string, ...children: (Node | string)[]) => void} */
const show = (id, ...children) => document.getElementById(id).replaceChildren(...children);

/** @type {(status: string, text?: string) => Node} */
const badge = (status, text = status) => element('span', { className: `badge ${status}` }, text);

/** @type {(party: string, action: string, body: object) => Node} */
const button = (party, action, body) => element('button', { className: party, onclick: () => act(action, body) }, `${partyNames[party]}: ${action}`);

/** @param {Record<string, Node | Node[] | string>[]} rows The cells of each row, by heading. */
function table(rows) {
  if (rows.length === 0) return '';
  const cell = (tag, heading, content) => element(tag, { className: amountHeadings.has(heading) ? 'amount' : '' }, ...[content].flat());
  const headings = Object.keys(rows[0]);
  const head = element('tr', {}, ...headings.map(heading => cell('th', heading, heading)));
  const body = rows.map(row => element('tr', {}, ...headings.map(heading => cell('td', heading, row[heading]))));
  return element('div', { className: 'table', tabIndex: 0 }, element('table', {}, head, ...body));
}

/** @param {State['invoices'][number]} invoice */
function invoiceButtons({ id, status, holdings }) {
  if (status === 'submitted') return [button('buyer', 'accept', { id }), button('buyer', 'reject', { id })];
  if (status === 'accepted') return [button('buyer', 'pay', { id })];
  return Object.keys(holdings).filter(holder => holdings[holder] !== '0.00').map(holder => button(holder, 'redeem', { id, holder }));
}

/** @param {State['invoices']} invoices */
function renderInvoices(invoices) {
  show('invoices', table(invoices.map(invoice => ({
    'Number': invoice.number,
    'Due': invoice.due,
    'Amount': euros(invoice.amount),
    'Supplier holds': euros(invoice.holdings.supplier),
    'Bank holds': euros(invoice.holdings.bank),
    'Status': badge(invoice.status),
    'Next step': invoiceButtons(invoice),
  }))));
  const selected = document.getElementById('sellable').value;
  const sellable = invoices.filter(({ status, holdings }) => status === 'accepted' && holdings.supplier !== '0.00');
  show('sellable', ...sellable.map(({ id, number }) => new Option(number, id, false, id === selected)));
}

/** @param {State['reconciliations'][number]} result */
function reconciliation({ day, closed, matched, differences, doubts, lines }) {
  const text = doubts && !differences ? 'In doubt' : `${differences || 'No'} difference${differences === 1 ? '' : 's'}`;
  const verdict = badge(differences || doubts ? 'different' : 'balanced', text);
  return [
    element('h3', {}, `${day} (${closed ? 'closed' : 'preview'}): ${matched} matched `, verdict),
    table(lines.map(line => ({
      'Finding': findings[line.class] ?? line.class,
      'Description': line['file.description'] ?? '–',
      'Statement': euros(line.file_amount),
      'Chain': euros(line.chain_amount),
      'Days open': line.age_days ?? '–',
      'Transaction': shortHash(line.transaction_hash),
    }))),
  ];
}

/** @param {State} state */
function render(state) {
  show('block', `The figures come from the SQL export, at block ${state.block}.`);
  for (const [party, balance] of Object.entries(state.balances)) show(party, euros(balance));
  renderInvoices(state.invoices);
  show('offers', table(state.offers.map(({ id, number, amount, price, status }) => ({
    'Invoice': number,
    'Face value': euros(amount),
    'Price': euros(price),
    'Status': badge(status),
    'Next step': status === 'open' ? [button('bank', 'buy', { id }), button('bank', 'decline', { id })] : [],
  }))));
  show('reconciliations', ...state.reconciliations.flatMap(reconciliation));
  show('payments', table(state.payments.map(payment => ({
    'Time (UTC)': payment.time.slice(0, 19).replace('T', ' '),
    'From': payment.payer,
    'To': payment.payee,
    'Transaction': shortHash(payment.transaction),
    'Amount': euros(payment.amount),
  }))));
}

/** @type {(action: string, body: string) => Promise<Response>} */
async function post(action, body) {
  const key = openKeys.get(action + body) ?? crypto.randomUUID();
  openKeys.set(action + body, key);
  const response = await fetch(`/api/${action}`, { method: 'POST', headers: { 'content-type': 'application/json', 'idempotency-key': key }, body });
  if (response.status < 500) openKeys.delete(action + body);
  return response;
}

/** @param {Response} response */
async function readText(response) {
  if (!response.ok) throw new Error((await response.json()).error);
  return response.text();
}

async function refresh() {
  try {
    const json = await readText(await fetch('/api/state'));
    if (json !== renderedJson) render(JSON.parse(json));
    renderedJson = json;
    show('connection');
  } catch (error) {
    show('connection', `The page is out of date: ${error.message}`);
  }
}

/**
 * @param {string} action
 * @param {object} body
 * @param {string} [notice] Shown after the action succeeds.
 */
async function act(action, body, notice) {
  if (main.ariaBusy === 'true') return;
  main.ariaBusy = 'true';
  show('error');
  show('notice');
  try {
    await readText(await post(action, JSON.stringify(body)));
    if (notice) show('notice', notice);
  } catch (error) {
    show('error', error.message);
  }
  await refresh();
  main.ariaBusy = 'false';
}

async function poll() {
  await refresh();
  setTimeout(poll, 3000);
}

main.addEventListener('submit', event => {
  event.preventDefault();
  act(event.submitter.value, Object.fromEntries(new FormData(event.target)), event.submitter.dataset.notice);
});
poll();
