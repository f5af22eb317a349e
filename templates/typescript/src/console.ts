// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Gives ABIs and names to the console that HANSE_CONSOLE_URL names, so that it can decode this application's transactions.

/** Labels an account, or labels a contract and saves its ABI. A failure causes only a warning. */
export async function registerWithConsole(label: string, address: string, abi?: readonly unknown[]): Promise<void> {
  const { HANSE_CONSOLE_URL: url, HANSE_CONSOLE_TOKEN: token } = process.env;
  if (!url) return;
  try {
    const response = await fetch(`${url.replace(/\/$/, '')}/api/v1/${abi ? 'save-contract' : 'set-label'}`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', ...(token ? { Authorization: `Bearer ${token}` } : {}) },
      body: JSON.stringify({ address, label, abi }),
      signal: AbortSignal.timeout(10_000),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`HTTP status ${response.status}: ${text}`);
  } catch (error) {
    console.warn(`${label} was not registered with the console: ${(error as Error).message}`);
  }
}
