import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { onProgressFromOtherTab, readProgress } from './progress.ts';

describe('progress', () => {
  it.each<[string | null, unknown]>([
    [null, { done: [], steps: {}, points: 0 }],
    ['{"done":["a"],"steps":{"b":2}}', { done: ['a'], steps: { b: 2 }, points: 0 }],
    ['{"done":[1,"a",null],"steps":{"b":"x","c":1}}', { done: ['a'], steps: { c: 1 }, points: 0 }],
    ['{"done":[],"steps":{},"points":"many"}', { done: [], steps: {}, points: 0 }],
    ['{"done":[],"steps":{},"points":120}', { done: [], steps: {}, points: 120 }],
    ['{"done":{},"steps":null}', { done: [], steps: {}, points: 0 }],
    ['null', { done: [], steps: {}, points: 0 }],
    ['{"done":', { done: [], steps: {}, points: 0 }],
  ])('%s', (text, expected) => {
    expect(readProgress(text)).toEqual(expected);
  });

  it('follows what another tab saves', () => {
    const tab = new EventTarget();
    vi.stubGlobal('addEventListener', tab.addEventListener.bind(tab));
    onTestFinished(() => void vi.unstubAllGlobals());
    const listener = vi.fn();
    onProgressFromOtherTab(listener);
    for (const key of ['swarmscope.tour', 'swarmscope.lessons'])
      tab.dispatchEvent(Object.assign(new Event('storage'), { key, newValue: '{"done":["a"],"last":"a"}' }));
    expect(listener.mock.calls).toEqual([[{ done: ['a'], steps: {}, points: 0, last: 'a' }]]);
  });
});
