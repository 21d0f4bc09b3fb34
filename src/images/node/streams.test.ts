// @module-tag slow
// Tests sockets in a swarm. `src/testing/conformance/node` compares their interface with real Node.js.
import { describe, expect, it } from 'vitest';
import { createSwarm } from '../../node/library/index.ts';

const DOCKERFILE =
  'FROM node:26-alpine\nWORKDIR /app\nRUN npm install redis ioredis\nCOPY . .\nCMD ["node", "app.js"]\n';

/** Builds the files into the image `app` on both nodes. */
async function swarmWith(sources) {
  const files = Object.entries({ ...sources, Dockerfile: DOCKERFILE }).map(([name, text]) => [`app/${name}`, text]);
  const swarm = await createSwarm({ start: '1+1', files: Object.fromEntries(files) });
  const run = async (command, host = 'node1') => (await swarm.run(host, command)).screen;
  await run('docker build -q -t me/app app && echo pw | docker login -u me --password-stdin && docker push me/app');
  await run('docker network create -d overlay --attachable back');
  return { swarm, run };
}

describe.each([
  [
    'redis',
    "const open = () => require('redis').createClient({ url: 'redis://:hunter2@db' }).on('error', () => {}).connect();",
  ],
  ['ioredis', "const open = async () => new (require('ioredis'))('redis://:hunter2@db').on('error', () => {});"],
])('the real %s', (name, open) => {
  const [push, pop] = name === 'redis' ? ['rPush', 'blPop'] : ['rpush', 'blpop'];
  async function deployed() {
    const { swarm, run } = await swarmWith({
      'app.js': `${open}
        open().then(async (worker) => { for (;;) await worker.${pop}('jobs', 0).catch(() => {}); });
        open().then((client) => require('http').createServer(async (request, response) => {
          if (request.url === '/script') await client.eval('return 1', ...${name === 'redis' ? '[]' : '[0]'}).catch(() => {});
          if (request.url === '/job') await client.${push}('jobs', 'paint it');
          response.end(String(await client.incr('hits')));
        }).listen(3000));`,
    });
    await run('docker service create --name db --network back redis:8 redis-server --requirepass hunter2');
    await run('docker service create --name app --network back -p 8080:3000 --constraint node.role==manager me/app');
    return { swarm, run };
  }

  it('is followed into Redis and on to a worker, and reports what Redis lacks as our gap', async () => {
    const { swarm, run } = await deployed();
    expect(await run('curl -s node1:8080/job')).toBe('1');
    const { hops } = (await swarm.snapshot()).network.traces.at(-1);
    expect(hops.map(({ kind, request }) => `${kind} ${request}`.toLowerCase())).toEqual([
      'request get /job',
      'request rpush jobs "paint it"',
      'handover blpop jobs 0',
      'request incr hits',
    ]);
    expect(hops.at(-1).outcome.answer).toBe(':1\r\n');
    expect(await run('docker service logs app')).toBe('');
    await run('curl -s node1:8080/script');
    expect(await run('docker service logs app')).toMatch(/swarmscope: the Redis command "EVAL" is not simulated/);
  });

  it('is restored by rewinding, and copied by What if', async () => {
    const { swarm, run } = await deployed();
    await swarm.traffic(2, 'node1:8080');
    await swarm.time.advance(20);
    const [then, before] = [swarm.time.now(), (await swarm.snapshot()).network.connections];
    await run('docker service update -d --force db');
    await swarm.time.advance(40);
    const [outcome] = (await swarm.whatIf({ runs: 2 })).variants;
    expect(outcome.runs.map(({ recovered }) => recovered)).toEqual([expect.any(Number), expect.any(Number)]);
    expect(Number(await run('curl -s node1:8080'))).toBeGreaterThan(50);
    await swarm.time.look(then);
    expect((await swarm.snapshot()).network.connections).toEqual(before);
  });
});

const COUNTER = `require('net').createServer((socket) => {
  let count = 0;
  const timer = setInterval(() => (++count < 30 ? socket.write(count + ' ') : (clearInterval(timer), socket.end('done'))), 100);
}).listen(7000);`;
const READER = "require('net').connect(7000, process.argv[2]).on('data', (data) => process.stdout.write(data))";
const COUNTED = `${Array.from({ length: 29 }, (_, index) => index + 1).join(' ')} done`;

it('keeps the order of bytes, and the FIN behind them, when packets are lost', async () => {
  const { swarm, run } = await swarmWith({ 'app.js': COUNTER, 'read.js': READER });
  await run('docker service create --name app --network back --constraint node.role==worker me/app');
  await run('docker run -d --name reader --network back me/app node read.js app');
  await swarm.time.advance(1);
  await swarm.fault('port-close', 'node1', 4789, 'udp');
  await swarm.time.advance(1);
  await swarm.fault('port-open', 'node1', 4789, 'udp');
  await swarm.time.advance(10);
  expect(await run('docker logs reader; docker wait reader')).toMatch(new RegExp(`^${COUNTED}\\s*0$`));
});

it.each([
  ['haproxy:3', '/usr/local/etc/haproxy/haproxy.cfg', 'listen a\n  mode tcp\n  bind :7000\n  server a app:7000\n'],
  ['nginx', '/etc/nginx/nginx.conf', 'events {}\nstream { server { listen 7000; proxy_pass app:7000; } }\n'],
])('%s relays a stream on which the server speaks first', async (image, path, config) => {
  const { run } = await swarmWith({ 'app.js': COUNTER, 'read.js': READER, config });
  await run('docker service create --name app --network back me/app');
  await run(`docker config create relay app/config`);
  await run(`docker service create --name relay --network back --config src=relay,target=${path} ${image}`);
  expect(await run('docker run --rm --network back me/app node read.js relay')).toBe(COUNTED);
});

it('says that a stand-in does not know its protocol', async () => {
  const { run } = await swarmWith({ 'app.js': "require('net').connect(11211, 'cache').end('stats\\r\\n').resume()" });
  await run('docker service create --name cache --network back memcached');
  expect(await run('docker run --rm --network back me/app')).toMatch(/the protocol of memcached is not simulated/);
});

describe('a writer that obeys backpressure', () => {
  /** `write` and `read` get the two ends of a connection. The writer sends 4 MiB. */
  async function outputOf(onServer, onClient) {
    const { run } = await swarmWith({
      'app.js': `const net = require('net');
        let [sent, received, waits] = [0, 0, 0];
        const write = (socket) => {
          const go = () => {
            while (sent < 64) if (sent++, !socket.write(Buffer.alloc(65536))) return waits++;
            socket.end();
          };
          socket.on('drain', go);
          go();
        };
        const read = (socket) => setTimeout(() => {
          console.log(sent < 64 ? 'stalled' : 'sent', waits > 0);
          socket.on('data', ({ length }) => (received += length)).on('end', () => {
            console.log(received / 65536);
            process.exit();
          });
        }, 3000);
        net.createServer(${onServer}).listen(4000, () => {
          const socket = net.connect(4000, '127.0.0.1', () => ${onClient}(socket));
        });`,
    });
    return run('docker run --rm me/app');
  }

  it('waits while its server does not read', async () => {
    expect(await outputOf('read', 'write')).toBe('stalled true\n64');
  });

  it('gets pauses as a server too', async () => {
    expect(await outputOf('write', 'read')).toBe('sent true\n64');
  });
});
