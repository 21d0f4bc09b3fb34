// Divides the tests that are not long between `npm test` and `npm run test:rest`.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../ensure.mjs';

/** The browser tests of `npm test` have this in their title. */
export const JOURNEY = '@journey';

/**
 * Playwright would compile every spec file just to read its titles.
 * @type {() => string[]}
 */
export const journeyFiles = () =>
  readdirSync(join(root, 'e2e'))
    .map((name) => `e2e/${name}`)
    .filter((file) => file.endsWith('.spec.ts') && readFileSync(join(root, file), 'utf8').includes(JOURNEY));

/**
 * The unit tests that `npm test` leaves to `npm run test:rest`: files and folders that take seconds each, and whose
 * subject is not the main job or has quicker tests too. A new test is in `npm test` until it is listed here.
 */
export const SLOW_UNITS = [
  'src/cli/compose/hostile-files.test.ts',
  'src/course/dead-ends/',
  'src/course/playtest/',
  'src/course/steps/step-parts.test.ts',
  'src/course/trials/trials.test.ts',
  'src/diagnosis/findings/',
  'src/diagnosis/stories/return/',
  'src/diagnosis/stories/update/',
  'src/diagnosis/why/cases.test.ts',
  'src/engine/manager/scheduler/rankings.test.ts',
  'src/engine/raft/raft-random.test.ts',
  'src/engine/snapshot/from-scratch.test.ts',
  'src/images/busybox/busy-loop.test.ts',
  'src/node/check/check-stack.test.ts',
  'src/node/check/external-volume.test.ts',
  'src/node/library/run.test.ts',
  'src/node/library/stacks.test.ts',
  'src/node/serve/',
  'src/node/watch/',
  'src/sandbox/simulation/polling.test.ts',
  'src/sandbox/what-if/preview.test.ts',
  'src/stacks/edit/',
  'src/stacks/failure-test/',
  'src/stacks/import/hosts/',
  'src/testing/classroom/',
  'src/testing/conformance/cases/',
  'src/testing/conformance/client/',
  'src/testing/conformance/shell/',
  'src/testing/conformance/stacks/',
  'src/testing/conformance/transcripts/transcripts.test.ts',
  'src/testing/integration/content/',
  'src/testing/integration/control-plane/malformed-commands.test.ts',
  'src/testing/integration/control-plane/malformed-requests.test.ts',
  'src/testing/integration/engine/copied-updates.test.ts',
  'src/testing/integration/engine/determinism.test.ts',
  'src/testing/integration/engine/live-invariants.test.ts',
  'src/testing/integration/engine/prebuilt.test.ts',
  'src/testing/integration/load/cpu-random.test.ts',
  'src/testing/integration/ui/answers-under-faults.test.ts',
  'src/testing/integration/ui/application-story.test.ts',
  'src/testing/integration/ui/map-follows.test.ts',
  'src/testing/integration/ui/overview-request.test.ts',
  'src/testing/integration/ui/picture-claims-random.test.ts',
  'src/testing/integration/ui/playhead.test.ts',
  'src/testing/integration/ui/reading-speed.test.ts',
  'src/testing/integration/ui/reported-troubles.test.ts',
  'src/testing/integration/ui/request-sentences.test.ts',
  'src/testing/integration/ui/request-story-random.test.ts',
  'src/testing/integration/ui/service-cards.test.ts',
  'src/testing/integration/ui/several-faults.test.ts',
  'src/testing/integration/ui/stories-told.test.ts',
  'src/testing/integration/ui/true-answers.test.ts',
  'src/testing/integration/ui/view-frames.test.ts',
  'src/testing/integration/ui/views-agree.test.ts',
  'src/testing/integration/visitors/captions.test.ts',
  'src/testing/integration/visitors/followed.test.ts',
  'src/testing/integration/visitors/true-claims.test.ts',
  'src/testing/lessons/',
  'src/testing/manual/examples.test.ts',
  'src/testing/mutants/',
  'src/testing/remedies/',
  'src/testing/saved-work/saved-formats.test.ts',
  'src/testing/saved-work/saved-results.test.ts',
  'src/testing/saved-work/saved-work.test.ts',
  'src/testing/talks/',
  'src/testing/walk/',
  'src/tooling/checkout.test.ts',
  'src/tooling/ensure.test.ts',
  'src/tooling/package.test.ts',
  'src/tooling/site/symbol-fonts.test.ts',
  'src/ui/features/homework/',
  'src/ui/views/application/layout/',
  'src/ui/views/network/followed-route.test.ts',
  'src/ui/views/raft/ring-layout.test.ts',
  'src/ui/views/raft/ring-room.test.ts',
  'src/worker/lazy-code.test.ts',
  'src/worker/playback/highlights.test.ts',
  'src/worker/playback/play-frame.test.ts',
  'src/worker/playback/stories.test.ts',
  'src/worker/session/comparison.test.ts',
  'src/worker/session/session.test.ts',
  'src/worker/sharing/with-placeholders.test.ts',
  'src/worker/terminals/playhead-route.test.ts',
  'src/worker/terminals/sheet-player.test.ts',
  'src/worker/worker.test.ts',
];

/**
 * Vitest's arguments for all tests but those in these files and folders.
 * @type {(paths: readonly string[]) => string[]}
 */
export const allBut = (paths) => paths.map((path) => `--exclude=${path}${path.endsWith('/') ? '**' : ''}`);
