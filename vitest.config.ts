/** Configures the unit tests. */
import { defineConfig } from 'vitest/config';
import { supportedV8Flags } from './src/testing/v8-flags.ts';
import { englishMacros } from './src/tooling/english-macros.mjs';
import { binaries } from './src/tooling/plugins/binaries.mjs';
import { constantImports } from './src/tooling/testing/constant-imports.mjs';
import { LongestFirst } from './src/tooling/testing/longest-first.mjs';
import { projects } from './src/tooling/testing/projects.mjs';
import { workers } from './src/tooling/testing/workers.mjs';

export default defineConfig({
  plugins: [englishMacros, ...binaries, constantImports],
  test: {
    projects,
    setupFiles: ['src/tooling/testing/restore-globals.ts'],
    coverage: {
      include: ['src/**/*.{ts,tsx}'],
      exclude: ['src/{testing,tooling}/**'],
      reporter: ['text-summary', 'html'],
      reportsDirectory: '.cache/coverage',
    },
    tags: [{ name: 'slow', description: 'A whole file that `npm test` leaves to `npm run test:all`.' }],
    // Keeps transformed files for the other projects and for later runs.
    fsModuleCache: true,
    css: { include: [/tokens\.css/] },
    maxWorkers: workers,
    sequence: { sequencer: LongestFirst },
    // These limits only catch hangs, since shared machines can stall for seconds. `npm run bench` measures speed.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    // Most of the time goes into simulations. Functions are optimised later than in `src/testing/runner/simulate.ts`: a mutant is soon thrown away.
    execArgv: supportedV8Flags([
      '--max-inlined-bytecode-size-cumulative=250',
      '--interrupt-budget=250000',
      '--no-turbo-loop-peeling',
      '--min-semi-space-size=64',
      '--max-semi-space-size=64',
    ]),
  },
});
