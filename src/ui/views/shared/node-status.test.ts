import { expect, test } from 'vitest';
import { steadySwarm } from '../../../testing/fixtures/ui/snapshots.ts';
import { notesWithCountdowns, secondsText } from './node-status.ts';

test('the countdown of an election timer stands still while the timer is held', () => {
  const [manager] = steadySwarm({ managers: 3, workers: 0, services: [] }).machines;
  const raft = { ...manager!.raft!, electionTimerStarted: 0, electionTimeout: 15e6, heldAt: 6e6 };
  const [note] = notesWithCountdowns(
    [{ text: '', tone: 'accent', countdown: 'election' }],
    { ...manager!, raft },
    undefined,
    60e6,
  );
  expect(note!.text).toBe(`Election in ${secondsText(9e6)}`);
});
