// @module-tag slow
import { describe, expect, test } from 'vitest';
import { createSwarm } from './index.ts';

test('stdout and stderr are separate, and the screen has both', async () => {
  const { run } = await createSwarm({ start: '1+0' });
  expect(await run('node1', 'printf "a\\tb\\n"; echo oops >&2; echo {} | jq .; false')).toEqual({
    exit: 1,
    screen: 'a       b\noops\n{}',
    stdout: 'a\tb\n{}\n',
    stderr: 'oops\n',
    timedOut: false,
    truncated: false,
  });
  expect(await run('node1', 'docker run --rm alpine sh -c "echo out; echo err >&2" 2>/dev/null')).toMatchObject({
    stdout: 'out\n',
    stderr: '',
  });
  expect((await run('node1', 'docker service create --name web nginx')).stdout).not.toContain('\x1b');
});

test.each([false, true])('the timeout is in virtual seconds (playing: %s)', async (isPlaying) => {
  const { run, time } = await createSwarm({ start: '1+0' });
  await time.speed(1000);
  if (isPlaying) await time.play();
  const began = time.now();
  const late = await run('node1', 'echo before; sleep 100; echo after', { timeout: 5 });
  expect(late).toMatchObject({ exit: 130, stdout: 'before\n', timedOut: true });
  if (!isPlaying) expect(time.now() - began).toBeCloseTo(5);
  expect(await run('node1', 'sleep 5', { timeout: 5 })).toMatchObject({ exit: 0, timedOut: false });
  await time.pause();
});

test('long output is cut, and the command still runs to its end', async () => {
  const { run } = await createSwarm({ start: '1+0' });
  const result = await run('node1', 'seq 300000; echo done >&2; exit 3');
  expect(result).toMatchObject({ exit: 3, stderr: 'done\n', truncated: true, timedOut: false });
  expect(result.stdout).toHaveLength(2 ** 20);
  expect((await run('node1', 'for i in $(seq 50000); do echo $i; done | tail -1')).screen).toBe('50000');
  expect(await run('node1', 'seq 100000 | sort -rn | head -1')).toMatchObject({ stdout: '100000\n', stderr: '' });
});

test('a loop that sleeps is never slowed down', async () => {
  const { run } = await createSwarm({ start: '1+0' });
  const loop = 'for i in $(seq 5000); do docker -v; docker -v; sleep 0.1; done >/dev/null';
  expect(await run('node1', loop)).toMatchObject({ exit: 0, stderr: '', timedOut: false });
});

describe('a command that would never end returns, and the shell stays usable', () => {
  async function returns(command, expected) {
    const { run } = await createSwarm({ start: '1+0' });
    await run('node1', 'kept=yes');
    const result = await run('node1', command);
    expect(result).toMatchObject(expected);
    expect(Math.max(result.stdout.length, result.screen.length)).toBeLessThan(1.1 * 2 ** 20);
    expect(await run('node1', 'echo $kept; docker node ls -q | wc -l', { timeout: 1 })).toMatchObject({
      stdout: 'yes\n1\n',
      timedOut: false,
    });
  }

  test.each([
    ['yes', { timedOut: true, truncated: true }],
    ['yes | sort', { timedOut: true }],
    ['x=$(yes)', { timedOut: true }],
    ['yes > file', { timedOut: true }],
    ['cat /dev/zero', { truncated: true }],
    ['f() { f; }; f', { exit: 1 }],
    ['f() { f | f; }; f', { stderr: expect.stringContaining('fork') }],
    ['docker logs -f $(docker run -d nginx)', { timedOut: true }],
    ["docker run alpine sh -c 'while true; do :; done'", { timedOut: true }],
  ])('%s', returns);

  test.each([
    ['while true; do :; done', { timedOut: true, stderr: expect.stringMatching(/^swarmscope: .*slowed/) }],
    ['while true; do echo x; done', { timedOut: true }],
    ['while true; do docker node ls; done', { timedOut: true }],
    ['until curl -s localhost:81; do :; done', { timedOut: true }],
    ["awk 'BEGIN { while (1); }'", { timedOut: true }],
    ["docker run alpine sh -c 'while true; do echo x; done'", { timedOut: true }],
    ["trap '' INT; ssh node1 'while :; do :; done'", { timedOut: true }],
  ])('%s', returns);
});

test('an endless loop is stopped at the same point in every run', async () => {
  const count = async (): Promise<string> => {
    const { run } = await createSwarm({ start: '1+0' });
    await run('node1', 'while :; do ((n++)); done', { timeout: 3 });
    return (await run('node1', 'echo $n')).stdout;
  };
  const first = await count();
  expect(Number(first)).toBeGreaterThan(1000);
  expect(await count()).toBe(first);
});
