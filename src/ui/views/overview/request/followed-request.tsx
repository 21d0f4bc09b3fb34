/** The followed request on the Overview's cards. It is loaded with the first story. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { RequestStep } from '../../../../protocol/request-story.ts';
import { useFollowed } from '../../../state/followed.ts';
import type { Box } from '../../../state/geometry.ts';
import { boxStyle, type Polyline } from '../../canvas/geometry.ts';
import RequestLayer from '../../canvas/request/request-layer.tsx';
import type { StandingLabels } from '../labels/label.ts';
import type { Layout } from '../layout/layout.ts';
import { boxOf, restShare, stepLine } from './step-lines.ts';
import './followed-request.css';

export default function FollowedRequest({
  layout,
  labels,
}: {
  layout: Layout;
  labels: StandingLabels;
}): JSX.Element | null {
  const followed = useFollowed();
  if (!followed) return null;
  const { story, step } = followed;
  const { width, height, model, title, names } = layout;
  const lineOf = (one: RequestStep): Polyline => stepLine(layout, story, one);
  const internet = story.steps.flatMap(({ way }) => way).find(({ is }) => is === 'internet');
  const network = model.networks.find(({ name }) => name === step.network)?.id;
  const onward = step.kind === 'balance' && step.receiver;
  return (
    <>
      {model.following?.isExcerpt && (
        <p className="absolute leading-3 text-t2" style={{ left: title.x, top: 4, width: title.w }}>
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
        size={{ width, height: height - layout.inset }}
        ends={[...endsOf(layout, step), ...names.filter(({ id }) => id === network)]}
        obstacles={labels.occupied}
        restAt={(one) => restShare(layout, story, one)}
        onward={onward ? lineOf({ ...step, way: [step.way.at(-1)!, onward] }) : undefined}
      />
    </>
  );
}

/** Returns the boxes of a step's places. Of a node, only the name has to stay in sight. */
function endsOf(layout: Layout, { sender, receiver, way }: RequestStep): Box[] {
  return [sender, ...way, receiver ?? sender].flatMap((place) => {
    const box = boxOf(layout, place);
    const card = 'machine' in place && layout.cards.get(place.machine);
    const name = card
      ? [{ ...card.head.name, x: card.box.x + card.head.name.x, y: card.box.y + card.head.name.y }]
      : [];
    return box && place.is !== 'node' ? [box, ...name] : name;
  });
}
