/**
 * Fills the Clients box with what the simulated visitors of a stack experience: their last answer and a short remark.
 */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { AnswerView } from '../shared/visitors/answer-view.tsx';
import { toneOf } from '../shared/visitors/remark-lines.tsx';
import { briefRemarkOn, isProblemRemark } from '../shared/visitors/remarks.ts';
import { ShareBar, versionShares } from '../shared/visitors/share-bar.tsx';
import { useShownApplication, useStoppedServices } from '../shared/visitors/use-visitors.ts';
import type { Density } from './layout/metrics.ts';

export function VisitorStatus({ stack, density }: { stack: string; density: Density }): JSX.Element | null {
  const application = useShownApplication(stack);
  const stopped = useStoppedServices(application);
  if (!application) return null;
  const remark = briefRemarkOn(application, { stopped });
  const shares = versionShares(application);
  const title = <b>{t`Clients`}</b>;
  const bar = shares && <ShareBar parts={shares} />;
  const remarkText = (
    <p className={`${density === 'tiny' ? 'line-clamp-2' : 'line-clamp-3'} leading-[1.1] ${toneOf(remark)}`}>
      {remark.text}
    </p>
  );
  // A small box shows a problem if there is one, and otherwise the share of each version.
  const summary = isProblemRemark(remark) ? remarkText : bar;
  return (
    <div
      data-visitors
      className="flex size-full flex-col justify-center px-1 text-center leading-[1.15] whitespace-normal"
    >
      {density === 'tiny' && (summary ?? title)}
      {density !== 'tiny' && (density === 'large' || !isProblemRemark(remark)) && title}
      {density === 'compact' && (summary ?? remarkText)}
      {(density === 'full' || density === 'large') && (
        <>
          <AnswerView application={application} />
          <div className="flex min-h-[2.3em] flex-none items-center justify-center">{remarkText}</div>
        </>
      )}
    </div>
  );
}
