/** Names the followed packet in the heading, at the levels of detail in which no labelled packet moves. */
import type { JSX } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Followed } from '../../state/followed.ts';
import { useServiceHue } from '../shared/backends/service-hue.ts';
import { useHueStyle } from '../shared/hue-style.ts';
import { packetLabel } from '../shared/request/step-labels.ts';

export function PacketTitle({ followed, snapshot }: { followed: Followed; snapshot: Snapshot }): JSX.Element {
  const { step } = followed;
  const { sender, receiver, content, network, tunnel } = packetLabel(followed, snapshot);
  const colours = useHueStyle(useServiceHue(step.sender.is === 'container' ? step.sender.service : null));
  const look = step.kind === 'drop' ? 'border-danger text-danger' : 'border-(--edge) bg-(--fill) text-(--ink)';
  return (
    <span style={colours} className="flex flex-wrap items-baseline gap-x-2 text-body text-t1">
      <b>{`${sender} → ${receiver}`}</b> <b className={`rounded-full border px-2.5 ${look}`}>{content}</b>{' '}
      {[network, tunnel].filter(Boolean).join(', ')}
    </span>
  );
}
