import { expect, test } from 'vitest';
import { mainControl, showsProblemCount, yieldsToWhatIf } from './caption-controls.ts';

const moving = { phase: { is: 'election' }, steps: ['timers', 'election'] };
const recap = { ...moving, phase: { is: 'recap' } };
const calm = { story: null, isStepping: false, hasFix: false, hasRequest: false, hidden: [] };

test.each([
  [{}, 'kill-leader'],
  [{ isStepping: true }, 'kill-leader'],
  [{ story: moving }, 'step-by-step'],
  [{ story: moving, isStepping: true, hasFix: true }, 'next'],
  [{ story: moving, isStepping: true, hidden: ['story'] }, 'next'],
  [{ story: recap, isStepping: true }, 'replay'],
  [{ story: { ...recap, steps: ['stored'] } }, 'kill-leader'],
  [{ story: recap, hidden: ['story'] }, 'kill-leader'],
  [{ story: recap, hasRequest: true }, 'follow'],
  [{ hasRequest: true, hasFix: true }, 'fix'],
])('at the moment %j, the main control is %s', (moment, control) => {
  expect(mainControl({ ...calm, ...moment })).toBe(control);
});

test('the count replaces Why? only for a problem that the caption does not tell', () => {
  const findings = [
    { id: 'a', severity: 'problem' },
    { id: 'b', severity: 'progress' },
  ];
  expect(showsProblemCount(findings, ['a'], true)).toBe(false);
  expect(showsProblemCount(findings, ['b'], true)).toBe(true);
  expect(showsProblemCount(findings, ['a'], false)).toBe(true);
});

test.each(['fix', 'follow', 'replay', 'kill-leader'])(
  'a recap with problems has room for What if beside %s',
  (main) => {
    expect(yieldsToWhatIf(recap, main, true)).not.toBeNull();
    expect(yieldsToWhatIf(moving, main, true)).toBeNull();
  },
);
