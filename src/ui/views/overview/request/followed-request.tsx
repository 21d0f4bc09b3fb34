/** The followed request on the Overview's cards. It is loaded with the first story. */
import { t } from '@lingui/core/macro';
import { type JSX, type RefObject, useEffect } from 'react';
import type { Place, RequestStep } from '../../../../protocol/request-story.ts';
import { onStoryTime, useFollowed } from '../../../state/followed.ts';
import type { Box } from '../../../state/geometry.ts';
import type { Polyline } from '../../canvas/geometry.ts';
import RequestLayer from '../../canvas/request/request-layer.tsx';
import { scrollWithin } from '../action-in-sight.ts';
import { boxStyle, type StandingLabels } from '../labels/label.ts';
import type { Layout } from '../layout/layout.ts';
import { portBox } from '../layout/ports.ts';
import { boxOf, restShare, stepLine } from './step-lines.ts';
import './followed-request.css';

interface Props {
  layout: Layout;
  labels: StandingLabels;
  picture: RefObject<HTMLElement | null>;
}

export default function FollowedRequest({ layout, labels, picture }: Props): JSX.Element | null {
  const followed = useFollowed();
  useEffect(() => {
    const root = picture.current;
    if (!followed || !root) return;
    const ends = endsOf(layout, followed.step);
    if (ends.length > 0)
      scrollWithin(root, Math.min(...ends.map(({ y }) => y)), Math.max(...ends.map(({ y, h }) => y + h)));
    return onStoryTime(() => showPacket(root));
  }, [followed, layout, picture]);
  if (!followed) return null;

  const { story, step } = followed;
  const { width, height, density, model, left } = layout;
  const lineOf = (one: RequestStep): Polyline => stepLine(layout, story, one);
  const internet = story.steps.flatMap(({ way }) => way).find(({ is }) => is === 'internet');
  const obstacles = [...layout.cards.values()].flatMap(({ box, tiles, ports, statusLines }) => [
    { ...box, h: density.padding + density.powerButton + statusLines * density.statusLine },
    ...tiles.map((tile) => tile.box),
    ...ports.map(portBox),
  ]);
  const network = model.networks.find(({ name }) => name === step.network)?.id;
  const onward = step.kind === 'balance' && step.receiver;
  return (
    <>
      {model.following?.isExcerpt && (
        <p className="absolute top-0.5 text-caption text-t2" style={{ left }}>
          {t`Only the parts that this request passes are shown.`}
        </p>
      )}
      {internet && <span className="overview-internet" style={boxStyle(boxOf(layout, internet)!)}>{t`Internet`}</span>}
      {[step.sender, step.receiver].map((place, index) => {
        const box = (place?.is === 'node' || place?.is === 'client') && boxOf(layout, place);
        return box && <div key={index ? 'receiver' : 'sender'} data-request-end={place.is} style={boxStyle(box)} />;
      })}
      <RequestLayer
        followed={followed}
        lineOf={lineOf}
        size={{ width, height }}
        ends={[...endsOf(layout, step), ...labels.all.filter(({ of }) => of === network)]}
        obstacles={[...obstacles, ...labels.all]}
        restAt={(one) => restShare(layout, story, one)}
        onward={onward ? lineOf({ ...step, way: [step.way.at(-1)!, onward] }) : undefined}
      />
    </>
  );
}

/** Returns the boxes of a step's places. Of a node, only the name has to stay in sight. */
function endsOf(layout: Layout, { sender, receiver, way }: RequestStep): Box[] {
  return [sender, ...way, receiver ?? sender].flatMap((place: Place) => {
    const box = boxOf(layout, place);
    const card = 'machine' in place && layout.cards.get(place.machine);
    const name = card ? [{ ...card.box, h: layout.density.padding + layout.density.powerButton }] : [];
    return box && place.is !== 'node' ? [box, ...name] : name;
  });
}

function showPacket(picture: HTMLElement): void {
  const packet = picture.querySelector('[data-followed-packet]')?.getBoundingClientRect();
  if (!packet) return;
  const { top, height } = picture.getBoundingClientRect();
  // Presentation mode zooms the picture.
  const scale = picture.offsetHeight / height;
  scrollWithin(
    picture,
    (packet.top - top) * scale - 10,
    Math.min(picture.offsetHeight - 6, (packet.bottom - top) * scale + 24),
  );
}
