// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts the service given by the arguments, which was built from Shapes.sol, and checks its REST API.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

const MAX = String(2n ** 256n - 1n);
const MIN = String(-(2n ** 255n));
// One address, with the checksums of Keccak-256 and SM3.
const CHECKSUMMED = ["0x70997970C51812dc3A010C7d01b50e0d17dc79C8", "0x70997970c51812DC3A010c7D01b50E0D17DC79C8"];
const drawing = {
  title: '合同 <b>"0x12"</b>',
  points: [{ x: "-128", y: "1099511627775" }, { x: "127", y: "0" }],
  grid: [["1", "2"], ["3", "4"], ["5", "65535"]],
  colour: "0x00ff00",
  data: `0x${"ab".repeat(20_000)}`,
  flags: [true, false],
  owner: `0x00${"ab".repeat(19)}`,
};

async function post(url, body, status = 200) {
  const response = await fetch(url, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: typeof body === "string" ? body : JSON.stringify(body),
  });
  const text = await response.text();
  assert.equal(response.status, status, `${url}: ${text}`);
  return JSON.parse(text);
}

async function checkResults(contract, address) {
  const receipt = await post(`${contract}/store`, { key: MAX, value: MIN });
  assert.match(receipt.transactionHash, /^0x[0-9a-f]{64}$/);
  assert.match(receipt.blockNumber, /^[1-9]\d*$/);
  const { note, ...args } = receipt.events[0].args;
  assert.match(note, /^0x[0-9a-f]{64}$/);
  assert.deepEqual(args, { key: MAX, value: MIN, tag: "0xbeef" });
  assert.deepEqual(receipt.events[1], { address, topics: [], data: `0x${"1".padStart(64, "0")}` });

  const empty = { ...drawing, title: "", points: [], grid: [], data: "0x", flags: [] };
  for (const [route, body, result] of [
    ["values", { arg0: MAX }, MIN],
    ["echo", { drawing }, drawing],
    ["echo", { drawing: empty }, empty],
    ...CHECKSUMMED.map((owner) => ["echo", { drawing: { ...empty, owner } }, { ...empty, owner: owner.toLowerCase() }]),
    ["pair", {}, { point: { x: "-1", y: "2" }, arg1: true }],
    ["width_uint8", { arg0: 255 }, "narrow"],
    ["width_uint256", { arg0: "256" }, "wide"],
    ["width_uint256Array_tuple_int8_uint40_end", { arg0: ["1"], arg1: drawing.points[0] }, "many"],
    ["divide", { long: "6", short: "3" }, "2"],
  ]) {
    assert.deepEqual(await post(`${contract}/${route}`, body), { result });
  }
  const receipts = await Promise.all([1, 2, 3, 4].map(() => post(`${contract}/store`, { key: "1", value: "1" })));
  assert.equal(new Set(receipts.map((each) => each.transactionHash)).size, 4);
}

async function checkErrors(api, contract) {
  for (const [url, body, status, message] of [
    [`${api}/Shapes`, { client: "" }, 422, /empty label/],
    [`${contract}/store`, { key: "0", value: "1" }, 422, /Rejected\(7, zero key\)/],
    [`${contract}/divide`, { long: "1", short: "0" }, 422, /Panic\(18\)/],
    [`${contract}/store`, { key: "1" }, 400, /value is missing/],
    [`${contract}/label`, { extra: "1" }, 400, /extra is unknown/],
    [`${contract}/label`, "{", 400, /not valid JSON/],
    [`${contract}/store?value=1`, { key: "1", value: "1" }, 400, /query parameters/],
    [`${contract}/label`, [], 400, /must be an object/],
    [`${contract}/values`, { arg0: "-1" }, 400, /out of range/],
    [`${contract}/values`, { arg0: 2 ** 53 }, 400, /decimal string/],
    [`${contract}/width_uint8`, { arg0: "256" }, 400, /out of range for uint8/],
    [`${contract}/echo`, { drawing: { ...drawing, colour: "0x00" } }, 400, /colour must have 3 bytes/],
    [`${contract}/echo`, { drawing: { ...drawing, grid: [["1"]] } }, 400, /grid\[0\] must have 2 elements/],
    [`${contract}/echo`, { drawing: { ...drawing, flags: ["false"] } }, 400, /true or false/],
    [`${contract}/echo`, { drawing: { ...drawing, owner: `${CHECKSUMMED[0].slice(0, -1)}3` } }, 400, /owner .*checksum/],
    [`${api}/Shapes/0x12/label`, {}, 400, /40 hex digits/],
    [`${api}/Shapes/${drawing.owner}/store`, { key: "1", value: "1" }, 404, /no contract/],
    [`${api}/Shapes/0x${"0".repeat(40)}/store`, { key: "1", value: "1" }, 404, /no contract/],
    [`${contract}/width`, {}, 404, /width_uint8/],
    [`${api}/ILabelled`, {}, 404, /cannot be deployed/],
  ]) {
    assert.match((await post(url, body, status)).error, message);
  }
  assert.match((await post(`${contract}/store`, { key: "0", value: "1" }, 422)).transactionHash, /^0x[0-9a-f]{64}$/);
}

async function check(origin) {
  const api = `${origin}/api`;
  const { address, events } = await post(`${api}/Shapes`, { client: "first" });
  assert.deepEqual(events, [{ address, name: "Created", args: { label: "first" } }]);
  assert.deepEqual(await post(`${api}/ILabelled/${address}/label`, {}), { result: "first" });
  await checkResults(`${api}/Shapes/${address}`, address);
  await checkErrors(api, `${api}/Shapes/${address}`);

  const { paths } = await (await fetch(`${origin}/openapi.json`)).json();
  assert.equal(paths["/api/ILabelled"], undefined);
  const { schema } = paths["/api/Shapes/{address}/echo"].post.requestBody.content["application/json"];
  assert.deepEqual(schema.properties.drawing.required, Object.keys(drawing));
}

async function waitForOrigin(output) {
  for await (const line of createInterface({ input: output })) {
    console.log(line);
    const match = /^Open (\S+)\/docs$/.exec(line);
    if (match) {
      return match[1];
    }
  }
  throw new Error("the service exited during startup");
}

const service = spawn(process.argv[2], process.argv.slice(3), {
  env: { ...process.env, PORT: "0" },
  stdio: ["ignore", "pipe", "inherit"],
  timeout: 240_000,
  killSignal: "SIGKILL",
});
const exited = once(service, "exit");
try {
  const origin = await waitForOrigin(service.stdout);
  service.stdout.pipe(process.stdout);
  await check(origin);
} finally {
  service.kill();
}
assert.deepEqual(await exited, [143, null], "the JVM shuts down normally on SIGTERM");
