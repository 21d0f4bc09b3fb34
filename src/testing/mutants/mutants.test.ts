// @module-tag slow
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { simulate as simulateBundled } from '../runner/run-seeds.ts';
import { optionsOfSeed } from '../simulation/options.ts';
import { simulate } from '../simulation/simulation.ts';
import { bundleSimulation } from './bundle.ts';
import { catchMutant, isExpected, mutants } from './check-mutants.ts';
import { applyEdit, mutatedSources } from './mutant.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** These mutants are caught early in their first seed, so they are not long tests. */
const QUICK = ['the vote is not persisted'];

describe('mutants', () => {
  it('have unique names', () => {
    const names = mutants.map(({ name }) => name);
    expect(names).toEqual([...new Set(names)]);
    expect(names).toEqual(expect.arrayContaining(QUICK));
  });

  for (const mutant of mutants)
    it(`applies: ${mutant.name}`, () => {
      expect(() => mutatedSources(mutant, root)).not.toThrow();
    });

  /** Runs that the unmodified engine has passed. Many mutants share a seed. */
  const passed = new Set<string>();

  for (const mutant of mutants)
    it(`is caught: ${mutant.name}`, { tags: QUICK.includes(mutant.name) ? [] : ['long'] }, async () => {
      const result = await catchMutant(mutant, root);
      if (!result) expect.unreachable('the mutant survived every seed');
      expect(isExpected(mutant, result.violation), result.violation.message).toBe(true);
      const run = JSON.stringify(result.options);
      if (!passed.has(run)) expect(simulateBundled(result.options).violation).toBeNull();
      passed.add(run);
    });
});

describe('an edit', () => {
  const edit = { file: 'a.ts', find: '(x > 1)', replace: '(x > 0)' };

  it.each(['if (x > 1) y();', 'if (x >\n    1) y();'])('replaces its match, whatever the whitespace: %j', (code) => {
    expect(applyEdit(code, edit)).toBe('if (x > 0) y();');
  });

  it.each(['if (x > 2) y();', 'if ((x > 1) || (x > 1)) y();'])('throws unless it matches exactly once: %s', (code) => {
    expect(() => applyEdit(code, edit)).toThrow('a.ts has');
  });
});

describe('the bundled simulation', () => {
  it('has the same event hash as the unbundled one', { tags: ['long'] }, () => {
    const options = optionsOfSeed(1, 'calm');
    expect(simulateBundled(options).hash).toBe(simulate(options).hash);
  });

  it('rejects a replacement for a file that it does not import', async () => {
    await expect(bundleSimulation(root, new Map([['vite.config.ts', '']]))).rejects.toThrow('does not import');
  });
});
