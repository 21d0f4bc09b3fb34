/** Measures how long the tests' hostile texts and commands block the thread, and reports the slowest of each kind. */
import { parseCommandLine } from '../../cli/flags/flag-set.ts';
import type { Measurement, Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

export const hostileInput: Section = {
  name: 'hostile-input',
  title: 'The longest block by hostile input, in one run of each',
  async *run() {
    // These lists hold megabytes, which would count in the heap section.
    const texts = await import('../conformance/shell/hostile-texts.ts');
    const { hostileCommands, torture } = await import('../conformance/shell/hostile-commands.ts');
    yield slowest('flags', texts.hostileFlags, (words) => parseCommandLine(texts.flags, words, { interspersed: true }));
    yield slowest('templates', texts.hostileTemplates, texts.inTemplate);
    yield slowest('Compose files', texts.hostileComposeFiles, texts.inCompose);
    yield slowest('commands', hostileCommands, torture);
  },
};

async function slowest<Input>(
  kind: string,
  inputs: readonly [string, Input][],
  run: (input: Input) => unknown,
): Promise<Measurement> {
  let worst = { name: '', blocked: 0 };
  for (const [name, input] of inputs) {
    const blocked = await longestBlock(() => run(input));
    if (blocked > worst.blocked) worst = { name, blocked };
  }
  return {
    what: `${kind}, slowest of ${inputs.length}: ${worst.name}`,
    unit: 'ms',
    values: [worst.blocked],
    better: 'less',
    aim: targets.hostileInputMilliseconds,
  };
}

/** Returns the longest time between two turns of the event loop while `work` runs, in milliseconds. */
async function longestBlock(work: () => unknown): Promise<number> {
  let longest = 0;
  let lastTurn = performance.now();
  let next = setImmediate(onTurn);
  function onTurn(): void {
    const now = performance.now();
    longest = Math.max(longest, now - lastTurn);
    lastTurn = now;
    next = setImmediate(onTurn);
  }
  await work();
  clearImmediate(next);
  return Math.max(longest, performance.now() - lastTurn);
}
