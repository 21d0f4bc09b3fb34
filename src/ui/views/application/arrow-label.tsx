/** The button on an arrow. It shows the ports, or a step of the latest request, and opens the arrow's explanation. */

import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import { switchCommand } from '../../../stacks/report/inferred-calls.ts';
import { runEffect } from '../../actions/effects.ts';
import { useCanChange } from '../../actions/quick-actions.ts';
import { Button } from '../../components/button.tsx';
import { AnchoredPopover } from '../../components/popover.tsx';
import { Tooltip } from '../../components/tooltip.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import type { Box } from '../../state/geometry.ts';
import { boxStyle } from '../shared/geometry.ts';
import { boxAround } from '../shared/request/request-trail.ts';
import { monoWidth } from './box-sizes.ts';
import { inferredCallsOf, type Link, worstPort } from './diagram.ts';
import { explainLink } from './explain-link.ts';
import { portsText } from './graph.ts';
import { LABEL_HEIGHT } from './layout/metrics.ts';
import type { PlacedArrow } from './layout/types.ts';
import { middleOf } from './line-geometry.ts';
import type { Emphasis } from './link-arrows.tsx';
import { isProblem } from './link-status.ts';

interface Props {
  arrow: PlacedArrow;
  link: Link;
  /** The last step of the numbered request that took this arrow, or -1. */
  step: number;
  emphasis: Emphasis;
}

export function ArrowLabel({ arrow, link, step, emphasis }: Props): JSX.Element {
  const [button, setButton] = useState<HTMLElement | null>(null);
  const { headline, detail } = explainLink(link);
  const { status } = worstPort(link);
  const hop = emphasis.numberedHops[step];
  const number = step + 1;
  const ports = portsText(link);
  const isActive = link === emphasis.active;
  const onLine = (width: number): Box => boxAround(middleOf(arrow.points), width, LABEL_HEIGHT);
  const rect = hop ? onLine(LABEL_HEIGHT) : (arrow.label ?? onLine(monoWidth(ports) + 8));
  // A label without a place of its own appears over its line while it is chosen or has the focus.
  const isHidden = !hop && !arrow.label && !isActive;
  const isBad = hop ? hop.outcome?.ok === false : isProblem(status);
  const usualColours =
    hop || isActive ? 'bg-inverse font-bold text-on-inverse' : 'bg-card text-t2 group-hover:bg-raise';
  return (
    <>
      <Tooltip content={`${headline} ${detail}`}>
        <button
          ref={setButton}
          type="button"
          data-status={status}
          aria-label={hop ? t`Step ${number}` : `${ports} ${headline}`}
          aria-haspopup="dialog"
          aria-expanded={isActive}
          onClick={() => emphasis.onPick(link)}
          className={`group absolute z-1 flex items-center ${isHidden ? 'pointer-events-none not-focus-visible:opacity-0' : ''}`}
          style={boxStyle(rect)}
        >
          <span
            className={`w-full rounded-full text-center font-mono ${hop ? 'leading-6' : 'leading-[18px]'} ${status === 'off' ? 'line-through' : ''} ${isBad ? 'bg-danger font-bold text-on-inverse' : usualColours}`}
          >
            {hop ? number : ports}
          </span>
        </button>
      </Tooltip>
      {isActive && button && (
        <AnchoredPopover anchor={button} title={headline} placement="bottom" onClose={() => emphasis.onPick(null)}>
          <div className="grid max-w-80 justify-items-start gap-1 text-small">
            <b>{headline}</b>
            <p className="wrap-anywhere text-t2">{detail}</p>
            <InferredSwitch link={link} />
          </div>
        </AnchoredPopover>
      )}
    </>
  );
}

/** Switches an arrow's inferred calls (those guessed from the service's definition) off and on. */
function InferredSwitch({ link }: { link: Link }): JSX.Element | null {
  // One label switches all calls between two services.
  const [call] = inferredCallsOf(link);
  const command = useCluster(({ snapshot }) => call && snapshot && switchCommand(call, !call.isOff, snapshot));
  const canChange = useCanChange();
  if (!call || !command || !canChange) return null;
  return (
    <Button
      size="small"
      tooltip={<span translate="no">{command}</span>}
      onClick={() => void runEffect({ type: 'command', host: null, command })}
    >
      {call.isOff ? t`Switch on` : t`Switch off`}
    </Button>
  );
}
