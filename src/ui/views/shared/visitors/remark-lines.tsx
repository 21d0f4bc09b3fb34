/** Shows how an application works for its visitors (simulated users), as lines such as "Voting is slow". */

import type { JSX, ReactNode } from 'react';
import type { VisitedApplication } from '../../../../protocol/visitors.ts';
import { briefRemarkOn, isProblemRemark, type Remark, remarksOn } from './remarks.ts';
import { ShareBar, versionShares } from './share-bar.tsx';
import { type Status, StatusLine, TONE_COLOURS } from './status-line.tsx';
import { useApplicationName, useClusterContext } from './use-visitors.ts';

/** About how many characters fit on one line of the Clients card. */
const LINE_CHARACTERS = 25;

function statusToneOf(remark: Remark): Status['tone'] {
  if (remark.kind === 'works') return 'good';
  if (remark.kind === 'slow') return 'waiting';
  return isProblemRemark(remark) ? 'bad' : 'plain';
}

function statusOf(remark: Remark, name: string | null = null): Status {
  const { text } = remark;
  return { tone: statusToneOf(remark), text: name ? `${name}: ${text}` : text };
}

export const toneOf = (remark: Remark): string => TONE_COLOURS[statusOf(remark).tone];

interface LinesProps {
  application: VisitedApplication;
  className?: string;
  /** Takes the second line if the remarks need only one. */
  filler?: ReactNode;
}

/** Shows all remarks. In a box of fixed height, one that does not fit wraps into a hidden column. */
export function RemarkLines({ application, className = '', filler }: LinesProps): JSX.Element {
  const name = useApplicationName(application);
  const lines = remarksOn(application, useClusterContext(application)).map((remark, index) =>
    statusOf(remark, index === 0 ? name : null),
  );
  return (
    <div className={`flex flex-col flex-wrap overflow-clip ${className}`}>
      {lines.map((status, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a line keeps its element while its count changes.
        <StatusLine key={index} {...status} />
      ))}
      {lines.length === 1 && lines[0]!.text.length <= LINE_CHARACTERS && filler}
    </div>
  );
}

/** One remark. The versions' shares take its place while nothing is wrong, and otherwise underline it. */
export function BriefRemark(props: { application: VisitedApplication; hasShares: boolean }): JSX.Element {
  const name = useApplicationName(props.application);
  const remark = briefRemarkOn(props.application, useClusterContext(props.application));
  const shares = props.hasShares && versionShares(props.application);
  if (shares && !isProblemRemark(remark)) return <ShareBar parts={shares} />;
  return (
    <div className="relative">
      <StatusLine {...statusOf(remark, name)} />
      {shares && (
        <div className="absolute inset-x-0 -bottom-1">
          <ShareBar parts={shares} isThin />
        </div>
      )}
    </div>
  );
}
