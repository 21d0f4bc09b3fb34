// Each expectation was confirmed on Redis 7.0.15, except for the times of the longer rules, which are from its manual.
import { expect, test } from 'vitest';
import { ProgramHarness } from '../../testing/fixtures/runtime/program-harness.ts';

/** Runs one server after another on the same disk. A server that gets no `stop` is as good as killed. */
function volume() {
  const disk = {};
  return (flags = '', image = 'redis:8') => {
    const harness = new ProgramHarness();
    const command = ['redis-server', ...flags.split(' ').filter(Boolean)].map((word) => word.replace('""', ''));
    const process = harness.run('redis', image, { disk, command });
    const say = (line) => harness.hold('redis', 6379).say(line).trim().split('\r\n').at(-1);
    return { process, say, pass: (seconds) => harness.pass(seconds), stop: () => process.signal('TERM') };
  };
}

function volumeWithSnapshot() {
  const start = volume();
  const first = start();
  first.say('SET cart 42');
  first.stop();
  return start;
}

test('a restart with appendonly ignores the snapshot, and then overwrites it', () => {
  const start = volumeWithSnapshot();
  const killed = start('--appendonly yes');
  expect(killed.say('EXISTS cart')).toBe(':0');
  expect(killed.process.err.join('')).toContain('ignores /data/dump.rdb');
  expect(start().say('GET cart')).toBe('42');
  start('--appendonly yes').stop();
  expect(start().say('EXISTS cart')).toBe(':0');
});

test('the remedy keeps the old keys, and new ones through a kill', () => {
  const start = volumeWithSnapshot();
  const server = start('--save 1 1');
  server.say('SET coat 7');
  server.pass(2.1);
  expect(['GET cart', 'GET coat'].map(start('--save 1 1').say)).toEqual(['42', '7']);
});

test.each(['redis:8', 'redis:6'])('CONFIG SET takes the keys of %s into the append-only file', (image) => {
  const start = volumeWithSnapshot();
  expect(start('', image).say('CONFIG SET appendonly yes')).toBe('+OK');
  expect(start('--appendonly yes').say('GET cart')).toBe('42');
});

test('a start without appendonly has only what the last snapshot had', () => {
  const start = volume();
  start('--appendonly YES').say('SET cart 42');
  expect(['', '--appendonly yes'].map((flags) => start(flags).say('EXISTS cart'))).toEqual([':0', ':1']);
});

test.each([
  ['', 1, 3600],
  ['', 100, 300],
  ['--save 60 1', 1, 60],
  ['--save 5 2 --save 60 1', 2, 5],
  ['--save 5 2 --save 60 1', 1, 60],
])('with "%s", %i writes are saved after %i s', (flags, writes, seconds) => {
  const start = volume();
  const server = start(flags);
  for (let n = 0; n < writes; n++) server.say('INCR n');
  for (let n = 0; n < 100; n++) server.say('RPOP empty');
  server.pass(seconds - 1);
  expect(start().say('EXISTS n')).toBe(':0');
  server.pass(2);
  expect(start().say('GET n')).toBe(String(writes));
});

test('an empty rule ends all snapshots, and CONFIG SET changes the rules', () => {
  const start = volume();
  const server = start('--save 1 1 --save ""');
  server.say('SET cart 42');
  server.pass(4000);
  expect(start().say('EXISTS cart')).toBe(':0');
  expect(server.say('CONFIG SET save 5')).toContain('Invalid save parameters');
  server.say('CONFIG SET save "5 1"');
  server.pass(1);
  expect(start().say('EXISTS cart')).toBe(':1');
});

test.each(['--save 60', '--appendonly true'])('%s is refused', (flags) => {
  expect(volume()(flags).process.exit).toBe(1);
});
