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

describe('mutants', () => {
  it('have unique names', () => {
    const names = mutants.map(({ name }) => name);
    expect(names).toEqual([...new Set(names)]);
  });

  for (const mutant of mutants)
    it(`applies: ${mutant.name}`, () => {
      expect(() => mutatedSources(mutant, root)).not.toThrow();
    });

  // `runner/seeds.test.ts` shows that the unmodified engine passes the mutants' seeds.
  for (const mutant of mutants)
    it(`is caught: ${mutant.name}`, async () => {
      const result = await catchMutant(mutant, root);
      if (!result) expect.unreachable('the mutant survived every seed');
      expect(isExpected(mutant, result.violation), result.violation.message).toBe(true);
      if (result.options.seed !== mutant.seed) expect(simulateBundled(result.options).violation).toBeNull();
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
  it('has the same event hash as the unbundled one', () => {
    const options = optionsOfSeed(1, 'calm');
    expect(simulateBundled(options).hash).toBe(simulate(options).hash);
  });

  it('rejects a replacement for a file that it does not import', async () => {
    await expect(bundleSimulation(root, new Map([['vite.config.ts', '']]))).rejects.toThrow('does not import');
  });
});
