/** Draws the request that the user steps through ("follows") on top of a column diagram. It is loaded lazily. */
import { t } from '@lingui/core/macro';
import { Server, SquareTerminal } from 'lucide-react';
import type { JSX } from 'react';
import { deepEqual } from '../../../../lib/deep-equal.ts';
import type { Place, RequestStep } from '../../../../protocol/request-story.ts';
import { type Followed, useFollowed } from '../../../state/followed.ts';
import type { Box, Point } from '../../../state/geometry.ts';
import { boxStyle, type Polyline } from '../../shared/geometry.ts';
import RequestLayer from '../../shared/request/request-layer.tsx';
import { placesOf } from './parties.ts';
import { hostIconBox, packetRestFraction, placeBoxOf, stepLine } from './step-lines.ts';
import type { WiredLayout } from './wired-layout.ts';
import './followed-request.css';

interface Props {
  layout: WiredLayout;
  /** The step numbers and the packet's label avoid these boxes where they can. */
  obstacles: readonly Box[];
  /** The height at the lower edge that is covered. */
  inset?: number;
  /** A request to draw while none is followed. */
  atRest?: Followed | null;
}

export default function FollowedRequest({ layout, obstacles, inset = 0, atRest }: Props): JSX.Element | null {
  const followed = useFollowed() ?? atRest;
  if (!followed) return null;
  const { story, step, exchange } = followed;
  const { width, height, model, names } = layout;
  const lineOf = (one: RequestStep): Polyline => stepLine(layout, story, one);
  const internet = story.steps.flatMap(({ way }) => way).find(({ is }) => is === 'internet');
  const network = model.networks.find(({ name }) => name === step.network)?.id;
  const chosenBackend = step.kind === 'balance' && step.receiver;
  return (
    <>
      {internet && (
        <span className="wired-internet" style={boxStyle(placeBoxOf(layout, internet)!)}>{t`Internet`}</span>
      )}
      {[step.sender, step.receiver].map((place, index) => {
        if (place?.is !== 'node' && place?.is !== 'client') return null;
        const Icon = place.is === 'node' && (deepEqual(place, exchange.caller) ? SquareTerminal : Server);
        const box = Icon ? hostIconBox(layout, place) : placeBoxOf(layout, place);
        return (
          box && (
            <div key={index ? 'receiver' : 'sender'} data-request-end={place.is} style={boxStyle(box)}>
              {Icon && <Icon role="img" aria-label={placeHint(place, exchange.caller)} />}
            </div>
          )
        );
      })}
      <RequestLayer
        followed={followed}
        lineOf={lineOf}
        size={{ width, height: height - inset }}
        ends={[...endpointBoxes(layout, step), ...names.filter(({ id }) => id === network)]}
        obstacles={obstacles}
        numberAt={(one) => stepNumberPosition(layout, one)}
        restAt={(one) => packetRestFraction(layout, story, one)}
        onward={chosenBackend ? lineOf({ ...step, way: [step.way.at(-1)!, chosenBackend] }) : undefined}
      />
    </>
  );
}

/** Returns the boxes that a step passes, which labels must not cover. Of a node, only its name counts. */
function endpointBoxes(layout: WiredLayout, step: RequestStep): Box[] {
  return placesOf(step).flatMap((place) => {
    const box = placeBoxOf(layout, place);
    const card = 'machine' in place && layout.cards.get(place.machine);
    const name = card
      ? [{ ...card.head.name, x: card.box.x + card.head.name.x, y: card.box.y + card.head.name.y }]
      : [];
    return box && place.is !== 'node' ? [box, ...name] : name;
  });
}

/** Returns the position of a load-balancing step's number, on the balancer's corner. Undefined for other steps. */
function stepNumberPosition(layout: WiredLayout, { kind, way, network }: RequestStep): Point | undefined {
  const end = way.at(-1)!;
  const balancer = kind === 'balance' && end.is === 'balancer' ? layout.cards.get(end.machine)?.balancer : undefined;
  if (balancer?.network !== network) return undefined;
  const { x, y, w, h } = balancer.box;
  // Buttons stand above it.
  return { x: x + w - 4, y: y + h + 6 };
}

function placeHint(place: Place, caller: Place): string {
  const node = 'machine' in place ? place.machine : '';
  return deepEqual(place, caller) ? t`Shell on ${node}` : node;
}
