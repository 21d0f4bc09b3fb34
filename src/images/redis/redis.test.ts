import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { expect, it } from 'vitest';
import { ProgramHarness } from '../../testing/fixtures/runtime/program-harness.ts';

function redis(options = {}, harness = new ProgramHarness()) {
  const process = harness.run('redis', 'redis:7', options);
  return { harness, process, client: () => harness.hold('redis', 6379) };
}

// To record the answers again, set RECORD_REDIS to the port of an empty Redis on the loopback. The last command empties it.
it('answers as the real server does', async () => {
  const [commands, answers] = ['commands.txt', 'answers.json'].map(
    (name) => new URL(`testdata/${name}`, import.meta.url),
  );
  const lines = readFileSync(commands, 'utf8').trim().split(/\r?\n/);
  if (process.env.RECORD_REDIS) {
    const socket = connect(Number(process.env.RECORD_REDIS), '127.0.0.1').setEncoding('utf8');
    const recorded = [];
    for (const line of lines)
      recorded.push(await new Promise((resolve) => socket.once('data', resolve).write(`${line}\r\n`)));
    writeFileSync(answers, `${JSON.stringify(recorded, null, 2)}\n`);
    socket.end();
  }
  const { say } = redis().client();
  const real = JSON.parse(readFileSync(answers, 'utf8'));
  expect(lines.map((line) => [line, say(line)])).toEqual(lines.map((line, i) => [line, real[i]]));
});

it('lets keys expire, also after a restart', () => {
  const { harness, process, client } = redis();
  for (const line of ['SET short 1 EX 5', 'HSET long a 1', 'EXPIRE long 60']) client().say(line);
  harness.pass(6);
  process.act((program, _, state) => expect(program.holds(state)).toEqual({ unit: 'key', count: 1 }));
  process.signal('TERM');
  const { say } = redis({ disk: process.disk }, harness).client();
  expect([say('HGET long a'), say('TTL long')]).toEqual(['$1\r\n1\r\n', ':54\r\n']);
  harness.pass(55);
  expect(say('DBSIZE')).toBe(':0\r\n');
});

it('keeps a login and a transaction to their connection', () => {
  const { client } = redis({ command: ['redis-server', '--requirepass', 'pw'] });
  const [a, b] = [client(), client()];
  expect(['AUTH no', 'AUTH pw', 'MULTI', 'INCR n'].map(a.say).join('')).toMatch(/^-WRONGPASS.*\+OK.*\+QUEUED/s);
  expect(['GET n', 'AUTH default pw', 'GET n'].map(b.say).join('')).toMatch(/^-NOAUTH.*\+OK\r\n\$-1/s);
});

it('sends messages to the subscribers that are still there', () => {
  const { harness, client } = redis();
  const [a, b] = [client(), client()];
  a.say('PSUBSCRIBE n*');
  expect(b.say('PUBLISH news hi')).toBe(':1\r\n');
  expect(harness.pushed).toEqual(['*4\r\n$8\r\npmessage\r\n$2\r\nn*\r\n$4\r\nnews\r\n$2\r\nhi\r\n']);
  a.close();
  expect(b.say('PUBLISH news hi')).toBe(':0\r\n');
});
