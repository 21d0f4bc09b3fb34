/** Draws the followed request over a view: the numbered trail, and one labelled packet. The view supplies only the lines. */
import { t } from '@lingui/core/macro';
import { type JSX, useLayoutEffect, useRef, useState } from 'react';
import { stopOf } from '../../../../protocol/request-story.ts';
import { setPlaying } from '../../../actions/time-control.ts';
import { AnchoredPopover } from '../../../components/popover.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { type Followed, onStoryTime } from '../../../state/followed.ts';
import { useMedia } from '../../../state/hooks.ts';
import { useServiceHue } from '../backends/service-hue.ts';
import type { Size } from '../element-size.ts';
import { lengthOf, type Polyline, pathOf, pointAlong } from '../geometry.ts';
import { useHueStyle } from '../hue-style.ts';
import { StepAddresses } from './step-addresses.tsx';
import { packetLabel } from './step-labels.ts';
import { type LineOf, packetShare, trailOf } from './story-marks.ts';
import './request-layer.css';

interface Props {
  followed: Followed;
  lineOf: LineOf;
  /** Of the positioned element that the lines refer to. The label stays within it. */
  size: Size;
}

export default function RequestLayer({ followed, lineOf, size }: Props): JSX.Element {
  const { story, index, step } = followed;
  const trail = trailOf(story, index, lineOf);
  const line = step.kind === 'recap' ? [] : lineOf(step);
  return (
    <div data-request-layer={step.kind} style={size}>
      <svg aria-hidden="true" {...size}>
        {trail.map(({ number, line, step }) => (
          <path
            key={number}
            data-trail={step.kind}
            d={pathOf(line)}
            pathLength={1}
            strokeDasharray={`${packetShare(step, step.endMs)} 1`}
          />
        ))}
      </svg>
      {trail.map(({ number, numberAt: { x, y }, step }) => (
        <span key={number} data-step-number={step.kind} style={{ left: x, top: y }}>
          {number}
        </span>
      ))}
      {line.length > 0 && <Packet key={index} followed={followed} line={line} size={size} />}
    </div>
  );
}

function Packet({ followed, line, size }: Omit<Props, 'lineOf'> & { line: Polyline }): JSX.Element {
  const { step, index } = followed;
  const label = packetLabel(
    followed,
    useCluster(({ snapshot }) => snapshot!),
  );
  const colours = useHueStyle(useServiceHue(step.sender.is === 'container' ? step.sender.service : null));
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const packet = useRef<HTMLButtonElement>(null);
  const covered = useRef<SVGPathElement>(null);
  useLayoutEffect(() => {
    const { offsetWidth: width, offsetHeight: height, style } = packet.current!;
    return onStoryTime((ms) => {
      const share = packetShare(step, isStill ? stopOf(step) : ms);
      const { x, y } = pointAlong(line, lengthOf(line) * share);
      const within = (centre: number, own: number, room: number): number =>
        Math.round(Math.max(10, Math.min(room - own - 2, centre - own / 2)));
      style.translate = `${within(x, width, size.width)}px ${within(y, height, size.height)}px`;
      covered.current?.setAttribute('stroke-dasharray', `${share} 1`);
    });
  });
  return (
    <>
      <svg aria-hidden="true" {...size}>
        <path data-way="ahead" d={pathOf(line)} />
        <path ref={covered} data-way="covered" d={pathOf(line)} pathLength={1} />
      </svg>
      <button
        ref={packet}
        type="button"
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
        <b>{label.content}</b> <small>{[label.network, label.tunnel].filter(Boolean).join(', ')}</small>
      </button>
      {anchor && (
        <AnchoredPopover anchor={anchor} title={t`The packet's addresses`} onClose={() => setAnchor(null)}>
          <StepAddresses step={step} />
        </AnchoredPopover>
      )}
    </>
  );
}
