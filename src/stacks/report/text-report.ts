/** Writes the report of a failure test for a terminal: the problems first, and then what the verdict covers. */
import { plural, t } from '@lingui/core/macro';
import { shortList } from '../../diagnosis/words/wording.ts';
import { alignedRows } from '../../lib/aligned-rows.ts';
import type { Acceptance, Coverage, FailureReport, FilePlace, Premise, Problem } from '../../protocol/failure-test.ts';
import { isMasked } from '../edit/hunks.ts';

export const paragraphs = (all: string[][]): string =>
  all
    .map((lines) => lines.filter(Boolean).join('\n'))
    .filter(Boolean)
    .join('\n\n');

export const placeText = (place: FilePlace | null): string => (place ? `${place.file}:${place.line}` : '');

export const premiseText = ({ text, option }: Premise): string => t`Assumed: ${text} If not: ${option}`;

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].filter(Boolean);
const withPlace = (place: FilePlace | null, text: string): string => (place ? `${placeText(place)}: ${text}` : text);

export function textReport(report: FailureReport, isVerbose: boolean): string {
  const { headline, lead, problems, acceptances, assumptions, caveat } = report;
  const id = problems.at(-1)?.id;
  return paragraphs([
    [headline, problems.length === 0 ? lead : ''],
    ...problems.flatMap((problem) => [problemLines(problem, report), diffLines(problem)]),
    [
      problems.filter(({ fix }) => fix).length > 1
        ? t`Each diff was tried by itself. Apply one, and then test again.`
        : '',
      id ? `${t`To accept a problem, add this to the service:`} x-swarmscope: { accept: { ${id}: REASON } }` : '',
    ],
    acceptances.map(acceptanceLine),
    passedLines(report, isVerbose),
    coverageLines(report.coverage),
    assumptions.length > 0 ? [t`Assumptions:`, ...assumptions.map((one) => `  - ${one}`)] : [],
    [caveat],
  ]);
}

function problemLines(problem: Problem, report: FailureReport): string[] {
  const { id, severity, title, cases, fix, whyNoFix } = problem;
  const titles = shortList(
    report.experiments.flatMap((one) => (problem.experiments.includes(one.id) ? `"${one.title}"` : [])),
  );
  const remedies = cases.map(({ service, remedy }) => {
    if (!remedy) return '';
    return fix?.services.includes(service) ? t`Remedy, tried on a copy: ${remedy}` : t`Advice, not tried: ${remedy}`;
  });
  const withServiceNames = (text: string): string => {
    const names = cases.flatMap(({ name }, at) => (remedies[at] === text ? name : []));
    return names.length < cases.length ? `${text} (${names.join(', ')})` : text;
  };
  const price = fix?.price.join(' ');
  const lines = [
    ...cases.map(({ place, symptom }) => withPlace(place, symptom)),
    t`Seen in: ${titles}`,
    ...cases.map(({ cause }) => cause && t`Cause: ${cause}`),
    ...cases.flatMap(({ restsOn }) => restsOn.map(premiseText)),
    whyNoFix,
    ...distinct(remedies).map(withServiceNames),
    price ? t`Price: ${price}` : '',
    fix?.changes.some(({ diff }) => isMasked(diff))
      ? t`*** stands for text that may be private. \`swarmscope check --patch FILE\` writes the exact diff.`
      : '',
  ];
  const heading = severity === 'error' ? `✗ ${t`Error: ${title}`}` : `! ${t`Risk: ${title}`}`;
  return [`${heading} [${id}]`, ...distinct(lines).map((line) => `    ${line}`)];
}

/** Returns the fix's diffs, unindented so that `patch` takes them as they are. */
const diffLines = ({ fix }: Problem): string[] =>
  (fix?.changes ?? []).flatMap(({ file, diff }) => [`--- ${file}`, `+++ ${file}`, diff]);

function acceptanceLine({ problem, name, reason, applies, place }: Acceptance): string {
  return applies
    ? t`Accepted for ${name}: ${problem} (${reason})`
    : withPlace(place, t`${name} accepts ${problem}, which no longer applies.`);
}

function passedLines({ experiments }: FailureReport, isVerbose: boolean): string[] {
  const passed = experiments.filter((one) => one.passed && !one.tolerated);
  if (passed.length === 0) return [];
  if (isVerbose) return alignedRows(passed.map(({ title, summary }) => [`✓ ${title}`, summary]));
  const count = plural(passed.filter(({ kind }) => kind !== 'start').length, {
    one: '# experiment',
    other: '# experiments',
  });
  return [`✓ ${t`${count} showed no problem. --verbose lists them.`}`];
}

function coverageLines(coverage: readonly Coverage[]): string[] {
  const word = (isTested: boolean | null): string =>
    isTested === null ? t`none known` : isTested ? t`tested` : t`not tested`;
  return alignedRows([
    [t`Service`, t`Tasks`, t`Requests`, t`Data`],
    ...coverage.map(({ name, tasks, requests, data }) => [name, ...[tasks, requests, data].map(word)]),
  ]);
}
