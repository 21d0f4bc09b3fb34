import { expect, test } from 'vitest';
import type { Finding, Severity } from '../../../protocol/finding.ts';
import { groupFindings } from './problem-groups.ts';

const finding = (id: string, severity: Severity, cause?: string): Finding =>
  ({ id, severity, cause: cause ? { finding: cause } : { event: 1 } }) as Finding;

const outline = (...findings: Finding[]): string[] =>
  groupFindings(findings).map(({ severity, root, effects }) =>
    [`${severity}:`, root.id, ...effects.map(({ id }) => id)].join(' '),
  );

test('problems come first, then what is in progress, then notes, each in the given order', () => {
  expect(
    outline(finding('a', 'note'), finding('b', 'problem'), finding('c', 'progress'), finding('d', 'problem')),
  ).toEqual(['problem: b', 'problem: d', 'progress: c', 'note: a']);
});

test('direct and indirect effects join their root, which takes the worst severity among them', () => {
  expect(
    outline(
      finding('drain', 'note'),
      finding('missing', 'progress', 'drain'),
      finding('requests', 'problem', 'missing'),
    ),
  ).toEqual(['problem: drain requests missing']);
});

test('a finding whose cause is not listed stands alone', () => {
  expect(outline(finding('a', 'problem', 'gone'))).toEqual(['problem: a']);
});
