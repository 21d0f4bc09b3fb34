/** The visitors' remarks as lines of text. */

import type { JSX } from 'react';
import type { VisitedApplication } from '../../../../protocol/visitors.ts';
import { briefRemarkOn, isTrouble, type Remark, remarksOn } from './remarks.ts';
import { ShareBar, versionShares } from './share-bar.tsx';
import { useApplicationName, useWaitText } from './use-visitors.ts';

export const TROUBLE_TONE = 'font-bold tracking-tight text-danger';

export const toneOf = (remark: Remark): string => (isTrouble(remark) ? TROUBLE_TONE : 'text-t2');

const named = (name: string | null, { text }: Remark): string => (name ? `${name}: ${text}` : text);

/** In a box of fixed height, a remark that does not fit whole wraps into a column that is out of sight. */
export function RemarkLines(props: { application: VisitedApplication; className?: string }): JSX.Element {
  const name = useApplicationName(props.application);
  const wait = useWaitText(props.application);
  return (
    <div className={`flex flex-col flex-wrap overflow-clip ${props.className ?? ''}`}>
      {remarksOn(props.application, wait).map((remark, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a line keeps its element while its count changes.
        <p key={index} className={`w-full wrap-anywhere ${toneOf(remark)}`}>
          {named(index === 0 ? name : null, remark)}
        </p>
      ))}
    </div>
  );
}

/** One line. The versions' shares take it while nothing is wrong, and otherwise underline it. */
export function BriefRemark(props: { application: VisitedApplication; hasShares: boolean }): JSX.Element {
  const name = useApplicationName(props.application);
  const remark = briefRemarkOn(props.application, useWaitText(props.application));
  const shares = props.hasShares && versionShares(props.application);
  if (shares && !isTrouble(remark)) return <ShareBar parts={shares} />;
  return (
    <div className="relative">
      <p className={`truncate leading-4.5 ${toneOf(remark)}`}>{named(name, remark)}</p>
      {shares && (
        <div className="absolute inset-x-0 -bottom-0.5">
          <ShareBar parts={shares} isThin />
        </div>
      )}
    </div>
  );
}
