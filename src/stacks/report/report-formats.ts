/** Writes the report of a failure test as text, JSON or JUnit XML. */
import { t } from '@lingui/core/macro';
import { escapeHtml } from '../../lib/escape-html.ts';
import type { Experiment, Failure, FailureReport } from '../../protocol/failure-test.ts';

export const REPORT_FORMATS = ['text', 'json', 'junit'] as const;
export type ReportFormat = (typeof REPORT_FORMATS)[number];

/** Rises when a field of the JSON report is removed or changes its meaning. */
const JSON_FORMAT = 1;

/** The result ends with a line break. */
export function formatReport(report: FailureReport, format: ReportFormat): string {
  if (format === 'json') return `${JSON.stringify({ format: JSON_FORMAT, ...report }, null, 2)}\n`;
  return printable(format === 'junit' ? junit(report) : plainText(report));
}

/** The JUnit report for input that could not be tested. */
export function junitError(message: string): string {
  const suite = attributes({ name: 'swarmscope', tests: 1, failures: 0, errors: 1 });
  return printable(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites${suite}>
  <testsuite${suite}>
    <testcase name="input" classname="swarmscope">
      <error${attributes({ message: message.split('\n')[0]!, type: 'input' })}>${escapeHtml(message)}</error>
    </testcase>
  </testsuite>
</testsuites>`);
}

/** XML allows no control characters, and a terminal would obey them. A log is searched with ordinary spaces. */
function printable(text: string): string {
  return `${text.replace(/(?![\n\t])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, '\ufffd').replaceAll('\u00a0', ' ')}\n`;
}

function plainText(report: FailureReport): string {
  const passed = report.experiments.filter((experiment) => experiment.passed);
  const width = Math.max(...passed.map(({ title }) => title.length));
  return paragraphs([
    [report.headline, report.lead],
    ...byReason(report.experiments).map(({ titles, failures }) => [
      ...titles.map((title) => `✗ ${title}`),
      ...explanation(failures).map((line) => `    ${line}`),
    ]),
    passed.map(({ title, summary }) => `✓ ${title.padEnd(width)}  ${summary}`.trimEnd()),
    ...basis(report),
  ]);
}

const paragraphs = (all: string[][]): string =>
  all
    .map((lines) => lines.filter(Boolean).join('\n'))
    .filter(Boolean)
    .join('\n\n');

function basis({ assumptions, caveat }: FailureReport): string[][] {
  return [assumptions.length > 0 ? [t`Assumptions:`, ...assumptions.map((one) => `  - ${one}`)] : [], [caveat]];
}

interface Reason {
  titles: string[];
  failures: Failure[];
}

/** Groups the failures that one change would cure, since a single mistake often fails many experiments. */
function byReason(experiments: readonly Experiment[]): Reason[] {
  const reasons = new Map<string, Reason>();
  for (const { title, failures } of experiments)
    for (const failure of failures) {
      const key = JSON.stringify([failure.service, failure.remedy, failure.place]);
      const reason = reasons.get(key) ?? { titles: [], failures: [] };
      if (!reason.titles.includes(title)) reason.titles.push(title);
      reason.failures.push(failure);
      reasons.set(key, reason);
    }
  return [...reasons.values()];
}

/** Explains failures that have the same remedy and place. */
function explanation(failures: readonly Failure[]): string[] {
  const { remedy, place } = failures[0]!;
  const distinct = (part: 'symptom' | 'cause'): string[] => [...new Set(failures.map((failure) => failure[part]))];
  return [
    ...distinct('symptom'),
    ...distinct('cause').map((cause) => cause && t`Cause: ${cause}`),
    remedy && t`Remedy: ${remedy}`,
    place ? `${place.file}:${place.line}` : '',
  ].filter(Boolean);
}

/** Has no times or dates, so that the same input gives the same bytes. */
function junit(report: FailureReport): string {
  const { name, experiments, seed } = report;
  const counts = { tests: experiments.length, failures: experiments.filter(({ passed }) => !passed).length, errors: 0 };
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes({ name: 'swarmscope', ...counts })}>`,
    `  <testsuite${attributes({ name, ...counts, skipped: 0 })}>`,
    `    <properties><property${attributes({ name: 'seed', value: seed })}/></properties>`,
    ...experiments.flatMap((experiment) => testCase(experiment, name)),
    `    <system-out>${escapeHtml(paragraphs([[report.headline, report.lead], ...basis(report)]))}</system-out>`,
    '  </testsuite>',
    '</testsuites>',
  ].join('\n');
}

/** CI servers read only one `failure` of a test case, so it holds all reasons. */
function testCase({ title, failures, summary }: Experiment, suite: string): string[] {
  const [first] = failures;
  const details = escapeHtml(paragraphs(failures.map((failure) => explanation([failure]))));
  return [
    `    <testcase${attributes({ name: title, classname: suite, ...first?.place })}>`,
    ...(first ? [`      <failure${attributes({ message: first.symptom, type: first.is })}>${details}</failure>`] : []),
    `      <system-out>${escapeHtml(summary)}</system-out>`,
    '    </testcase>',
  ];
}

function attributes(values: Record<string, string | number>): string {
  return Object.entries(values)
    .map(([name, value]) => ` ${name}="${escapeHtml(String(value)).replaceAll('\n', '&#10;')}"`)
    .join('');
}
