import { expect, onTestFinished, test, vi } from 'vitest';
import { forSharing, markShared, saveAssignment, useOwnAssignments } from './own-assignments.ts';

test('only an assignment that an earlier release has stored becomes format 1', () => {
  const storage = new Map([['swarmscope.own-assignments', '{"earlier": {"title": "A", "items": []}}']]);
  vi.stubGlobal('localStorage', { getItem: (key) => storage.get(key) ?? null, setItem: storage.set.bind(storage) });
  onTestFinished(() => void vi.unstubAllGlobals());
  saveAssignment({ id: 'by-hand', title: 'B', items: [] });
  saveAssignment({ id: 'new', title: 'C', format: 2, items: [] });
  expect(useOwnAssignments.getState().assignments.map(({ format }) => format)).toEqual([1, undefined, 2]);
});

test('the versions that were shared are kept, and students get none of them', () => {
  const shared = { title: 'A', isShared: true, items: [{ id: 'a', source: '1' }] };
  const storage = new Map([['swarmscope.own-assignments', JSON.stringify({ week: shared })]]);
  vi.stubGlobal('localStorage', { getItem: (key) => storage.get(key) ?? null, setItem: storage.set.bind(storage) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const current = () => useOwnAssignments.getState().assignments[0];
  const edit = (source) => {
    saveAssignment({ id: 'week', title: 'A', items: [{ id: 'a', source }] });
    return current().earlier?.map(([item]) => item.source);
  };
  expect(edit('2')).toEqual(['1']);
  expect(edit('3')).toEqual(['1']);
  expect(edit('1')).toBeUndefined();
  expect(edit('4')).toEqual(['1']);
  markShared('week');
  expect(edit('5')).toEqual(['4', '1']);
  expect(forSharing(current()).earlier).toBeUndefined();
});
