/** Draws the request that the user steps through ("follows") on top of the map. It is loaded lazily. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect } from 'react';
import type { Place } from '../../../../protocol/request-story.ts';
import { useFollowed } from '../../../state/followed.ts';
import type { Box } from '../../../state/geometry.ts';
import { useTools } from '../../../state/tools.ts';
import { boxStyle } from '../../shared/geometry.ts';
import RequestLayer from '../../shared/request/request-layer.tsx';
import { packetRestFraction, placeBox, stepLine } from './request-lines.ts';
import type { Scene } from './scene.ts';

export default function MapRequest({ scene }: { scene: Scene }): JSX.Element | null {
  const followed = useFollowed();
  const view = useTools((state) => state.view);
  useEffect(() => {
    useTools.getState().move?.showAll();
  }, []);
  if (!followed) return null;

  const { story, step } = followed;
  const boxesOf = (places: readonly Place[]): Box[] => places.flatMap((place) => placeBox(scene, view, place) ?? []);
  const hostOf = (place: Place): Place => ('machine' in place ? { is: 'node', machine: place.machine } : place);
  const passed = story.steps.flatMap(({ way }) => way);
  const current = step.kind === 'recap' ? passed : [step.sender, ...step.way, step.receiver ?? step.sender];
  const ends = boxesOf(current.map(hostOf));
  const rings = boxesOf(current.flatMap((place) => ('machine' in place ? [place, hostOf(place)] : [])));
  const chosenBackend = step.kind === 'balance' && step.receiver;
  return (
    <div className="pointer-events-none absolute inset-0 isolate">
      {[...new Map(rings.map((box) => [`${box.x} ${box.y}`, box]))].map(([key, box]) => (
        <div key={key} className="absolute rounded-control outline-2 outline-t1" style={boxStyle(box)} />
      ))}
      {(['client', 'internet'] as const)
        .filter((is) => passed.some((place) => place.is === is))
        .map((is) => (
          <b
            key={is}
            className="absolute z-6 grid place-content-center rounded-full border-2 border-t1 bg-stage text-small"
            style={boxStyle(placeBox(scene, view, { is })!)}
          >
            {is === 'client' ? t`Client` : t`Internet`}
          </b>
        ))}
      <RequestLayer
        followed={followed}
        lineOf={(one) => stepLine(scene, view, one)}
        size={{ width: scene.width, height: scene.height }}
        ends={ends}
        obstacles={boxesOf(passed.map(hostOf))}
        restAt={(one) => packetRestFraction(scene, view, one)}
        onward={chosenBackend ? stepLine(scene, view, { way: [step.way.at(-1)!, chosenBackend] }) : undefined}
      />
    </div>
  );
}
