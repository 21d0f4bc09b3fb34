/** Shows how to fix a problem of the failure test: a change that was tested on a copy, and untested advice. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Fix, Problem } from '../../../protocol/failure-test.ts';
import { Button } from '../../components/button.tsx';
import { CodeLines } from '../../components/code.tsx';
import { WithCode } from '../../components/with-code.tsx';

export interface ApplyFixProps {
  onApply(problem: Problem): void;
}

export const serviceNames = (cases: Problem['cases']): string => cases.map(({ name }) => name).join(', ');

export function Remedies({ problem, onApply }: ApplyFixProps & { problem: Problem }): JSX.Element {
  const { cases, fix, whyNoFix } = problem;
  const fixedCases = cases.filter(({ service }) => fix?.services.includes(service));
  const advisedCases = cases.filter((one) => one.remedy && !fixedCases.includes(one));
  const price = fix?.price.join(' ');
  return (
    <>
      {fix && (
        <div className="space-y-1">
          <div className="flex items-center justify-between gap-2">
            <h3 className="font-bold">{t`Remedy, tried on a copy`}</h3>
            <Button
              variant="primary"
              size="small"
              tooltip={t`Changes the file, deploys it and tests again.`}
              onClick={() => onApply(problem)}
            >
              {t`Apply`}
            </Button>
          </div>
          <RemedyTexts cases={fixedCases} total={cases.length} />
          {price && (
            <p>
              <b>{t`Price:`}</b> <WithCode text={price} />
            </p>
          )}
          {fix.changes.map((change) => (
            <Diff key={change.file} {...change} />
          ))}
        </div>
      )}
      {advisedCases.length > 0 && (
        <div className="space-y-1">
          <h3 className="font-bold">{t`Advice, not tried`}</h3>
          <RemedyTexts cases={advisedCases} total={cases.length} />
        </div>
      )}
      {whyNoFix && (
        <p className="text-t2">
          <WithCode text={whyNoFix} />
        </p>
      )}
    </>
  );
}

/** Shows each distinct remedy once, with the names of its services unless it applies to all `total` of them. */
function RemedyTexts({ cases, total }: { cases: Problem['cases']; total: number }): JSX.Element[] {
  return [...new Set(cases.map(({ remedy }) => remedy))].map((text) => {
    const matchingCases = cases.filter(({ remedy }) => remedy === text);
    return (
      <p key={text}>
        <WithCode text={text} />{' '}
        {matchingCases.length < total && <span className="text-t2">({serviceNames(matchingCases)})</span>}
      </p>
    );
  });
}

const LINE_COLOURS: Record<string, string> = { '+': 'bg-accent-soft text-accent', '-': 'bg-danger-soft text-danger' };

/** Shows a unified diff. Only changed lines wrap, because the change is often at their end. */
export function Diff({ file, diff }: Fix['changes'][number]): JSX.Element {
  return (
    <section aria-label={t`Changes to ${file}`} className="overflow-hidden rounded-control bg-card">
      <CodeLines className="font-mono text-small whitespace-pre-wrap *:block *:pr-1.5 *:pl-[12ch] *:-indent-[11ch]">
        {diff.split('\n').map((line, index) => {
          const hunkStartLine = /^@@ -(\d+)/.exec(line)?.[1];
          return (
            <span
              // biome-ignore lint/suspicious/noArrayIndexKey: a line can occur twice, and the lines never move.
              key={index}
              className={
                hunkStartLine
                  ? 'bg-card text-t2'
                  : (LINE_COLOURS[line.charAt(0)] ?? 'overflow-hidden text-ellipsis whitespace-pre text-t2')
              }
            >
              {hunkStartLine ? `${file}:${hunkStartLine}` : line}
            </span>
          );
        })}
      </CodeLines>
    </section>
  );
}
