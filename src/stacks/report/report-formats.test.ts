import { expect, test } from 'vitest';
import type { Experiment, Failure, FailureReport } from '../../protocol/failure-test.ts';
import { formatReport } from './report-formats.ts';

const pinned: Failure = {
  is: 'tasks-missing',
  problem: 'pinned',
  restsOn: [{ text: 'node4 has a label.', option: '--assume label:ssd=node5' }],
  service: 'db',
  callers: [],
  symptom: 'db does not recover.',
  cause: 'Only node4 has <ssd> & "fast"\u001b.',
  remedy: 'Label a second node.',
  finding: null,
  place: { file: 'deploy/shop.yml', line: 12 },
};

const experiment = (title: string, ...failures: Failure[]): Experiment => ({
  id: title,
  kind: 'node',
  subject: '',
  title,
  passed: failures.length === 0,
  failures,
  recoverySeconds: 19,
  interruptionSeconds: 0,
  requests: { sent: 9, lost: 0 },
  summary: 'back in 19\u00a0s',
});

const report: FailureReport = {
  name: 'a&b',
  at: 0,
  seed: 41,
  passed: false,
  headline: 'shop has 1 risk.',
  lead: 'Losing node4 stops db.',
  experiments: [experiment('node4 fails', pinned), experiment('node5 fails'), experiment('node4 is drained', pinned)],
  problems: [
    {
      id: 'pinned',
      severity: 'risk',
      title: 'It waits',
      cases: [{ ...pinned, name: 'db', experiment: 'node4 fails' }],
      experiments: ['node4 fails', 'node4 is drained'],
      fix: null,
      whyNoFix: '',
    },
  ],
  acceptances: [{ problem: 'runs-once', name: 'db', reason: 'Old', applies: false, place: null }],
  coverage: [{ name: 'db', tasks: true, requests: false, data: null }],
  assumptions: ['node4 has a label.'],
  assumed: '1 node label',
  caveat: 'No real image ran.',
};

test('the text gives each problem once, with the experiments that show it', () => {
  expect(formatReport(report, 'text')).toBe(`shop has 1 risk.

! Risk: It waits [pinned]
    deploy/shop.yml:12: db does not recover.
    Seen in: "node4 fails" and "node4 is drained"
    Cause: Only node4 has <ssd> & "fast"\ufffd.
    Assumed: node4 has a label. If not: --assume label:ssd=node5
    Advice, not tried: Label a second node.

To accept a problem, add this to the service: x-swarmscope: { accept: { pinned: REASON } }

db accepts runs-once, which no longer applies.

✓ 1 experiment showed no problem. --verbose lists them.

Service  Tasks   Requests    Data
db       tested  not tested  none known

Assumptions:
  - node4 has a label.

No real image ran.
`);
});

test('the verbose text lists what passed', () => {
  expect(formatReport(report, 'text', true)).toContain('✓ node5 fails  back in 19 s');
});

test('the JSON is the report with a format number', () => {
  expect(JSON.parse(formatReport(report, 'json'))).toEqual({ format: 1, ...report });
});

test('the JUnit XML has a test case for each experiment, and escapes what XML forbids', () => {
  const xml = formatReport(report, 'junit');
  expect(xml).toContain('<testsuite name="a&amp;b" tests="3" failures="2" errors="0" skipped="0">');
  expect(xml).toContain('<testcase name="node4 fails" classname="a&amp;b" file="deploy/shop.yml" line="12">');
  expect(xml).toContain('Only node4 has &lt;ssd&gt; &amp; &quot;fast&quot;\ufffd.');
  expect(xml.match(/<failure /g)).toHaveLength(2);
  expect(xml).toContain('No real image ran.</system-out>');
});

test('a diff keeps the line ends of its file', () => {
  const fix = { services: ['db'], price: [], changes: [{ file: 'a.yml', diff: '@@ -1,0 +2,1 @@\n+b: 1\r' }] };
  expect(formatReport({ ...report, problems: [{ ...report.problems[0], fix }] }, 'text')).toContain('+b: 1\r\n');
});
