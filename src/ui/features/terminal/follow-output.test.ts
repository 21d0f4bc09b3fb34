import { expect, test, vi } from 'vitest';
import { followOutput } from './follow-output.ts';

vi.mock('../../state/worker-client.ts', () => ({ onCommandRun: () => () => {} }));

/** Returns the first visible row after these events and a resize that leaves the terminal five rows behind. */
function rowAfter(...events) {
  const active = { viewportY: 10, baseY: 10 };
  let render = () => {};
  const terminal = {
    buffer: { active },
    scrollToBottom: () => Object.assign(active, { viewportY: active.baseY }),
    onRender: (listener) => {
      render = listener;
    },
    onWriteParsed: () => {},
  };
  const element = new EventTarget();
  followOutput(terminal, element, 'node1');
  for (const type of events) element.dispatchEvent(new Event(type));
  active.baseY = 15;
  render();
  return active.viewportY;
}

test('a terminal stays at its end after a click, but not after scrolling', () => {
  expect(rowAfter('pointerdown', 'pointerup')).toBe(15);
  expect(rowAfter('wheel')).toBe(10);
});
