// @module-tag slow
/** Tests how jq meets the simulated host. `src/testing/conformance/shell` compares its answers with a native jq's. */
import { describe, expect, test } from 'vitest';
import { ShellFixture } from '../../../testing/fixtures/shell/shell-fixture.ts';

const run = (command: string) => new ShellFixture().run(command);

describe('jq', () => {
  test.each([
    ['keeps blanks at both ends', `jq -nj '" a ", "\\n\\n"'`, ' a \n\n'],
    ['reads files from the working directory', 'cd /tmp; echo 1 > a; echo 2 | jq -sc . a - <(echo 3)', '[1,2,3]\n'],
    ['imports a module', `echo 'def two: 2;' > m.jq; jq -n -L . 'import "m" as m; m::two'`, '2\n'],
    ['has the environment of its command', 'A=é jq -nr env.A; jq -n env.A', 'é\nnull\n'],
    ['has the virtual clock', 'sleep 60; jq -nr "now | todate"', '2026-01-02T03:05:05Z\n'],
    [
      'has the time zone UTC',
      `jq -nr '0 | strflocaltime("%H %Z"), ("2026-03-29T02:30:00Z" | fromdate)'`,
      '00 UTC\n1774751400\n',
    ],
    ['leaves stdin alone if it needs none', 'seq 2 | while read n; do jq -n $n; done', '1\n2\n'],
    ['prints each value once, although it needs several runs', `jq -nr 'range(30000) | "é"' | uniq -c`, '  30000 é\n'],
    ['ends with its reader', `jq -n 'repeat(1)' | head -2`, '1\n1\n'],
  ])('%s', async (_title, command, out) => {
    expect(await run(command)).toEqual({ out, err: '', status: 0 });
  });

  test('colours its output only at a terminal', async () => {
    const fixture = new ShellFixture();
    const running = fixture.start(`jq -n '"a"'`, '', { columns: 80, rows: 24 });
    await fixture.clock.pass(10);
    expect(running.stdout.text).toBe('\x1b[0;32m"a"\x1b[0m\n');
  });

  test('follows a stream, with the time of each value', async () => {
    const fixture = new ShellFixture();
    const running = fixture.start(`while :; do echo '{"a":1}'; sleep 10; done | jq -r 'now | strftime("%S")'`);
    await fixture.clock.pass(1000);
    expect(running.stdout.text).toBe('05\n');
    await fixture.clock.pass(20_000);
    expect(running.stdout.text).toBe('05\n15\n25\n');
    running.interrupt();
    expect(await running.ended).toBe(130);
  });

  test('Ctrl-C stops an endless filter, and jq works afterwards', async () => {
    const fixture = new ShellFixture();
    const running = fixture.start(`jq -n '1, (def f: f; f)'`);
    await fixture.clock.pass(20);
    running.interrupt();
    expect([await running.ended, running.stdout.text, running.stderr.text]).toEqual([130, '1\n', '']);
    expect((await fixture.run('jq -n 2')).out).toBe('2\n');
  });

  test('says when it computes no further', async () => {
    const { status, err } = await run(`timeout 60 jq -n 'def f: f; f'`);
    expect([status, err]).toEqual([124, expect.stringContaining('so long a computation is not simulated')]);
  });

  test('fails if memory runs out', async () => {
    expect(await run(`jq -n '"x" * 1e9'`)).toEqual({
      out: '',
      err: 'jq: error: cannot allocate memory\n',
      status: 134,
    });
  });
});
