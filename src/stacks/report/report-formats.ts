/** Writes the report of a failure test as text, JSON or JUnit XML. */
import { t } from '@lingui/core/macro';
import { escapeHtml } from '../../lib/escape-html.ts';
import type { Experiment, Failure, FailureReport } from '../../protocol/failure-test.ts';
import { paragraphs, placeText, premiseText, textReport } from './text-report.ts';

export const REPORT_FORMATS = ['text', 'json', 'junit'] as const;
export type ReportFormat = (typeof REPORT_FORMATS)[number];

/** Rises when a field of the JSON report is removed or changes its meaning. */
const JSON_FORMAT = 1;

/** The result ends with a line break. */
export function formatReport(report: FailureReport, format: ReportFormat, isVerbose = false): string {
  if (format === 'json') return `${JSON.stringify({ format: JSON_FORMAT, ...report }, null, 2)}\n`;
  return printable(format === 'junit' ? junit(report) : textReport(report, isVerbose));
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
  return `${text.replace(/(?![\n\t]|\r\n)[\p{Cc}\p{Cs}\ufffe\uffff]/gu, '\ufffd').replaceAll('\u00a0', ' ')}\n`;
}

function explanation({ symptom, cause, remedy, place, restsOn }: Failure): string[] {
  return [
    symptom,
    cause && t`Cause: ${cause}`,
    remedy && t`Remedy: ${remedy}`,
    ...restsOn.map(premiseText),
    placeText(place),
  ];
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
    `    <system-out>${escapeHtml(textReport(report, false))}</system-out>`,
    '  </testsuite>',
    '</testsuites>',
  ].join('\n');
}

/** CI servers read only one `failure` of a test case, so it holds all reasons. */
function testCase({ title, failures, summary }: Experiment, suite: string): string[] {
  const [first] = failures;
  const details = escapeHtml(paragraphs(failures.map(explanation)));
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
