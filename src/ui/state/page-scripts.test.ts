import { expect, test } from 'vitest';
import { defaultScenario, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Start } from '../../protocol/start.ts';
import { useActivity } from './activity/activity.ts';
import { useCluster } from './cluster-store.ts';
import { allowPageScripts, usePageScripts, watchScriptSources } from './page-scripts.ts';

const builtIn = scenarioNamed(defaultScenario)!;
const areAllowed = (): boolean => usePageScripts.getState().areAllowed;
const load = (start: Start, isOpened = false): void =>
  useCluster.setState(({ sessionNumber }) => ({ sessionNumber: sessionNumber + 1, start, isOpened }));

test('scripts start by themselves only in a cluster that no link, file or lesson has filled', () => {
  watchScriptSources();
  load(builtIn);
  expect(areAllowed()).toBe(true);
  load(builtIn, true);
  expect(areAllowed()).toBe(false);
  allowPageScripts();
  // Start over loads the files of a link again.
  load({ ...builtIn, files: { 'index.html': '<script></script>' } });
  expect(areAllowed()).toBe(false);
  load(builtIn);
  useActivity.setState({ activity: { kind: 'sheet', address: '' } });
  useActivity.setState({ activity: { kind: 'free' } });
  expect(areAllowed()).toBe(false);
});
