// The workloads of peers.py for graphile-worker: node graphile.js DATABASE_URL
// Each line of input is [name, arguments] in JSON, and gets one line of output.
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { Logger, makeWorkerUtils, run } from "graphile-worker";

const common = { connectionString: process.argv[2], logger: new Logger(() => () => {}) };
const utils = await makeWorkerUtils({ ...common });
await utils.migrate();

const now = () => performance.now() / 1000;
const payload = (number) => ({ number, repository: "acme/shop" });
const times = (length, make) => Array.from({ length }, (_, index) => make(index));

async function creates({ callers, seconds, maxPoolSize = 2 }) {
  const producer = await makeWorkerUtils({ ...common, maxPoolSize });
  await Promise.all(times(maxPoolSize, () => producer.withPgClient((client) => client.query("select"))));
  const started = now();
  let count = 0;
  await Promise.all(
    times(callers, async (caller) => {
      for (; now() < started + seconds; count++) await producer.addJob("job", payload(caller));
    }),
  );
  const elapsed = now() - started;
  await producer.release();
  return [count, elapsed];
}

async function batches({ total, size }) {
  const started = now();
  for (let first = 0; first < total; first += size) {
    const length = Math.min(size, total - first);
    await utils.addJobs(times(length, (index) => ({ identifier: "job", payload: payload(first + index) })));
  }
  return now() - started;
}

async function drain({ total, durationMs, concurrency, localQueue, completeJobBatchDelay }) {
  const numbers = [];
  let running = 0;
  let most = 0;
  async function job({ number }) {
    most = Math.max(most, ++running);
    if (durationMs) await sleep(durationMs);
    running--;
    numbers.push(number);
  }
  const unfinished = (client) => client.query("select from graphile_worker._private_jobs limit 1");
  const preset = { worker: { localQueue: { size: localQueue }, completeJobBatchDelay, failJobBatchDelay: 0 } };
  const started = now();
  const runner = await run({ ...common, preset, concurrency, taskList: { job }, noHandleSignals: true });
  while (numbers.length < total || (await utils.withPgClient(unfinished)).rowCount) await sleep(2);
  const elapsed = now() - started;
  await runner.stop();
  return { elapsed_s: elapsed, numbers, most_running: most };
}

for await (const line of createInterface({ input: process.stdin })) {
  const [name, options] = JSON.parse(line);
  console.log(JSON.stringify(await { creates, batches, drain }[name](options)));
}
await utils.release();
