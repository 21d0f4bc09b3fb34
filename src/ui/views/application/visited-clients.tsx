/** The inside of a group's Clients box while it has visitors. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { AnswerView } from '../canvas/visitors/answer-view.tsx';
import { toneOf } from '../canvas/visitors/remark-lines.tsx';
import { briefRemarkOn, isTrouble } from '../canvas/visitors/remarks.ts';
import { ShareBar, versionShares } from '../canvas/visitors/share-bar.tsx';
import { useShownApplication } from '../canvas/visitors/use-visitors.ts';
import { looks } from './box-sizes.ts';
import { textWidth } from './fit-text.ts';
import type { Density } from './layout/types.ts';

interface Props {
  stack: string;
  density: Density;
  width: number;
}

/** A text of up to this many times the box's width wraps onto two lines. */
const TWO_LINES = 1.7;

export function VisitedClients({ stack, density, width }: Props): JSX.Element | null {
  const application = useShownApplication(stack);
  if (!application) return null;
  const { name, text, nodeLines } = looks[density];
  const remark = briefRemarkOn(application);
  const shares = versionShares(application);
  const title = <b style={{ fontSize: name }}>{t`Clients`}</b>;
  const bar = shares && <ShareBar parts={shares} />;
  const words = (
    <p className={`${nodeLines > 0 ? 'line-clamp-3' : 'line-clamp-2'} leading-[1.1] ${toneOf(remark)}`}>
      {remark.text}
    </p>
  );
  // A small box gives its room to trouble first, and then to the versions.
  const news = isTrouble(remark) ? words : bar;
  const isShort = textWidth(remark.text, { size: text, style: 'bold' }) <= TWO_LINES * width;
  return (
    <div
      data-visitors
      className="flex size-full flex-col justify-center px-1 text-center leading-[1.15] whitespace-normal"
    >
      {nodeLines === 0 && (news ?? title)}
      {nodeLines === 1 && (
        <>
          {isShort && title}
          {news ?? words}
        </>
      )}
      {nodeLines > 1 && (
        <>
          {isShort && title}
          <AnswerView application={application} />
          <div className="flex min-h-[2.3em] flex-none items-center justify-center">{words}</div>
        </>
      )}
    </div>
  );
}
