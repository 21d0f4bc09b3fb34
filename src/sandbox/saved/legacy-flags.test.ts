import { expect, test } from 'vitest';
import { ENGINE_VERSION } from '../../protocol/replay.ts';
import { isSameEngine } from './legacy-flags.ts';

test('only a recording of this engine is held to its event hash, so no other counts as changed', () => {
  expect(isSameEngine({})).toBe(false);
  for (let engine = 1; engine <= ENGINE_VERSION + 1; engine++)
    expect(isSameEngine({ outcome: { engine } })).toBe(engine === ENGINE_VERSION);
});
