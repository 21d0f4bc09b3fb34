import { expect, onTestFinished, test, vi } from 'vitest';
import { saveAssignment, useOwnAssignments } from './own-assignments.ts';

test('only an assignment that an earlier release has stored becomes format 1', () => {
  const storage = new Map([['swarmscope.own-assignments', '{"earlier": {"title": "A", "items": []}}']]);
  vi.stubGlobal('localStorage', { getItem: (key) => storage.get(key) ?? null, setItem: storage.set.bind(storage) });
  onTestFinished(() => void vi.unstubAllGlobals());
  saveAssignment({ id: 'by-hand', title: 'B', items: [] });
  saveAssignment({ id: 'new', title: 'C', format: 2, items: [] });
  expect(useOwnAssignments.getState().assignments.map(({ format }) => format)).toEqual([1, undefined, 2]);
});
