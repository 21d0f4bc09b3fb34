/**
 * Draws the request that the user follows step by step over a view: a numbered trail of the earlier steps, and the
 * current step's packet with its label. The view supplies only each step's line, in its own pixels.
 */

import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import { type JSX, useLayoutEffect, useRef, useState } from 'react';
import { stopOf } from '../../../../protocol/request-story.ts';
import { setPlaying } from '../../../actions/time-control.ts';
import { AnchoredPopover } from '../../../components/popover.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { type Followed, onStoryTime } from '../../../state/followed.ts';
import type { Box } from '../../../state/geometry.ts';
import { useMedia } from '../../../state/hooks.ts';
import { useServiceHue } from '../backends/service-hue.ts';
import type { Size } from '../element-size.ts';
import { lengthOf, type Polyline, pathOf, withArrowhead } from '../geometry.ts';
import { useHueStyle } from '../hue-style.ts';
import { labelPlacement } from './label-placement.ts';
import {
  boxAround,
  hasNumber,
  type LineOf,
  NUMBER_SIZE,
  packetShare,
  pointAt,
  type TrailOptions,
  trailOf,
} from './request-trail.ts';
import { StepAddresses } from './step-addresses.tsx';
import { packetLabel, placeName } from './step-labels.ts';
import './request-layer.css';

interface Props extends TrailOptions {
  followed: Followed;
  lineOf: LineOf;
  /** The size of the positioned element that the lines refer to. The label stays within it. */
  size: Size;
  /** The sender and the receiver, which the label never covers. */
  ends?: readonly Box[];
  /** The line from a load balancer on to the task that it picks. */
  onward?: Polyline;
}

const PACKET_RADIUS = 9;

export default function RequestLayer(props: Props): JSX.Element {
  const { followed, lineOf, size, obstacles = [] } = props;
  const { story, index, step } = followed;
  const trail = trailOf(story, index, lineOf, props);
  const line = step.kind === 'recap' ? [] : lineOf(step);
  // Finds where the current attempt began, so that its trail can stand out from earlier calls and attempts.
  const attemptStart =
    story.steps.findLastIndex(
      ({ kind, exchange }, at) => at < index && exchange === step.exchange && (kind === 'send' || kind === 'drop'),
    ) + 1;
  // Step numbers count from 1. Undefined leaves the attribute out.
  const isEarlier = (number: number): true | undefined =>
    (step.kind !== 'recap' && (number <= attemptStart || story.steps[number - 1]!.exchange !== step.exchange)) ||
    undefined;
  const numbers = trail.map(({ numberAt }) => boxAround(numberAt, NUMBER_SIZE));
  const dropText = (number: number): string =>
    story.steps.slice(number).some((one) => hasNumber(one) && one.exchange === story.steps[number - 1]!.exchange)
      ? t`An earlier attempt was lost here`
      : t`The request stopped here`;
  return (
    <div data-request-layer={step.kind} style={size}>
      <svg aria-hidden="true" {...size}>
        {trail.map(({ number, line, step, share }) => (
          <path
            key={number}
            data-trail={step.kind}
            data-earlier={isEarlier(number)}
            d={pathOf(line)}
            pathLength={1}
            strokeDasharray={`${share} 1`}
          />
        ))}
      </svg>
      {trail.map(({ number, numberAt: { x, y }, step }) => (
        <span key={number} data-step-number={step.kind} data-earlier={isEarlier(number)} style={{ left: x, top: y }}>
          {step.kind === 'drop' ? <X role="img" aria-label={dropText(number)} strokeWidth={3.5} /> : number}
        </span>
      ))}
      {line.length > 0 && <Packet key={index} {...props} line={line} obstacles={[...obstacles, ...numbers]} />}
    </div>
  );
}

function Packet({
  followed,
  line,
  size,
  ends = [],
  obstacles = [],
  restAt,
  onward = [],
}: Props & { line: Polyline }): JSX.Element {
  const { step, index } = followed;
  const snapshot = useCluster((state) => state.snapshot!);
  const label = packetLabel(followed, snapshot);
  const colours = useHueStyle(useServiceHue(step.sender.is === 'container' ? step.sender.service : null));
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const packet = useRef<HTMLButtonElement>(null);
  const covered = useRef<SVGPathElement>(null);
  const dot = useRef<SVGGElement>(null);
  const leaderLine = useRef<SVGPathElement>(null);
  const isDrop = step.kind === 'drop';
  // Places the label once per render, and then moves the packet on the replay's clock without rendering again.
  useLayoutEffect(() => {
    const { offsetWidth: width, offsetHeight: height, style } = packet.current!;
    const end = restAt?.(step);
    const restShare = packetShare(step, stopOf(step), end);
    const cross = isDrop ? [boxAround(pointAt(line, restShare), 2 * PACKET_RADIUS)] : [];
    const labelAt = labelPlacement(line, restShare, { width, height }, { size, ends: [...ends, ...cross], obstacles });
    return onStoryTime((ms) => {
      const share = isStill ? restShare : packetShare(step, ms, end);
      const { x, y } = pointAt(line, share);
      const { box, anchor } = labelAt(share);
      style.translate = `${Math.round(box.x)}px ${Math.round(box.y)}px`;
      covered.current?.setAttribute('stroke-dasharray', `${share} 1`);
      leaderLine.current?.setAttribute('d', pathOf([anchor, { x: box.x + width / 2, y: box.y + height / 2 }]));
      dot.current?.setAttribute('transform', `translate(${x} ${y})`);
      dot.current?.toggleAttribute('data-dropped', isDrop && share === restShare);
    });
  });
  const fullLine = [...line, ...onward];
  const last = step.way.at(-1)!;
  const via = label.tunnel || (last.is === 'balancer' && placeName(last, snapshot));
  return (
    <>
      <svg aria-hidden="true" {...size}>
        <path data-way="ahead" d={pathOf(line)} />
        <path data-way="onward" d={pathOf(onward)} />
        <path ref={covered} data-way="covered" d={pathOf(line)} pathLength={1} />
        {!isDrop && lengthOf(fullLine) > 0 && <path data-way="arrow" d={pathOf(withArrowhead(fullLine).slice(-4))} />}
        <path ref={leaderLine} strokeWidth={1} />
      </svg>
      <svg aria-hidden="true" data-packet-dot style={colours} {...size}>
        <g ref={dot}>
          <circle r={PACKET_RADIUS} />
          <path d="M-4 -4l8 8m0 -8l-8 8" />
        </g>
      </svg>
      <button
        ref={packet}
        type="button"
        data-action
        data-followed-packet={step.kind}
        aria-haspopup="dialog"
        title={t`Show the packet's addresses`}
        style={colours}
        onClick={({ currentTarget }) => {
          setPlaying(false);
          setAnchor(currentTarget);
        }}
      >
        <span data-step-number={step.kind}>{index + 1}</span> <span>{`${label.sender} → ${label.receiver}`}</span>{' '}
        <b>{label.content}</b> <small>{[label.network, via].filter(Boolean).join(', ')}</small>
      </button>
      {anchor && (
        <AnchoredPopover anchor={anchor} title={t`The packet's addresses`} onClose={() => setAnchor(null)}>
          <StepAddresses step={step} />
        </AnchoredPopover>
      )}
    </>
  );
}
