// @module-tag slow
/** Tests that a loop without rest costs a bounded amount of work. */
import { describe, expect, it } from 'vitest';
import { type HarnessProcess, ProgramHarness } from '../../testing/fixtures/runtime/program-harness.ts';

function start(text: string, seconds: number): { harness: ProgramHarness; shell: HarnessProcess } {
  const harness = new ProgramHarness();
  const shell = harness.exec(['sh', '-c', text]);
  harness.pass(seconds);
  return { harness, shell };
}

describe('a busy loop', () => {
  it.each(['echo hi', 'echo hi; sleep 0'])('of `%s` slows down, and says so once', (body) => {
    const { harness, shell } = start(`while true; do ${body}; done`, 0.4);
    expect(shell.out.length).toBeLessThan(12_000);
    harness.pass(120);
    const rounds = shell.out.length;
    harness.pass(60);
    expect(shell.out.length - rounds).toBeGreaterThan(0);
    expect(shell.out.length - rounds).toBeLessThan(1000);
    expect(shell.err).toEqual([expect.stringMatching(/^swarmscope: /)]);
  });

  it('runs its trap at once', () => {
    const { shell } = start('trap "exit 3" TERM; while :; do :; done', 120);
    shell.signal('TERM');
    expect(shell.exit).toBe(3);
  });

  it('finishes some thousand rounds promptly, and again after each sleep', () => {
    const { shell } = start('for n in 1 2 3; do i=0; while [ $i -lt 5000 ]; do i=$((i+1)); done; sleep 1; done', 4);
    expect([shell.exit, shell.err]).toEqual([0, []]);
  });
});
