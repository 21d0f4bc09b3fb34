// @module-tag slow
/**
 * Compares container commands with recordings of real ones: busybox 1.35, and where they differ from it, bash 5.2 with
 * coreutils 9.1. Each line runs in a directory that `setup` has filled.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type HarnessProcess, ProgramHarness } from '../../testing/fixtures/runtime/program-harness.ts';

type Recording = [line: string, out: string, exit: number];

const recorded: { setup: string; busybox: Recording[]; bash: Recording[]; noted: string[] } = JSON.parse(
  readFileSync(new URL('./testdata/command-lines.json', import.meta.url), 'utf8'),
);

function run(image: string, shell: string, line: string): HarnessProcess {
  const harness = new ProgramHarness();
  const text = `mkdir /tmp/w; cd /tmp/w; ${recorded.setup}\n${line}`;
  const process = harness.run('box', image, { command: [shell, '-c', text] });
  harness.pass(30);
  return process;
}

for (const [image, shell, lines] of [
  ['alpine', 'sh', recorded.busybox],
  ['debian', 'bash', recorded.bash],
] as const)
  test.each(lines)(`${image} runs %s`, (line, out, exit) => {
    const process = run(image, shell, line);
    expect([process.out.join(''), process.exit]).toEqual([out, exit]);
    expect(process.err.join('')).not.toContain('swarmscope:');
  });

test.each(recorded.noted)('%s says what is not simulated', (line) => {
  expect(run('alpine', 'sh', line).err.join('')).toMatch(/^swarmscope: .* is not simulated/m);
});

test('an endless sed is stopped', () => {
  expect(run('alpine', 'sh', "sed ':a;ba' w").err.join('')).toMatch(/^swarmscope: sed was stopped/);
});
