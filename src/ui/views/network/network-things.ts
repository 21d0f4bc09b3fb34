/** The shapes of the Network view, for the transition between views. */
import { serviceIdentity } from '../../look/identity.ts';
import { paletteNow, type Theme } from '../../look/palette.ts';
import type { Thing } from '../canvas/lens-things.ts';
import type { City } from './city-layout.ts';

/** Districts and stations. */
export function cityThings(city: City, theme: Theme): Thing[] {
  const palette = paletteNow(theme);
  return [
    ...city.districts.map(
      ({ ref, name, box, manager }): Thing => ({
        ref,
        box,
        point: manager ? 6 : 0,
        radius: 10,
        fill: palette.node,
        edge: palette.nodeEdge,
        label: name,
        ink: palette.t1,
        size: 15,
        at: { x: box.w / 2, y: box.h - 12 },
        centred: true,
      }),
    ),
    ...city.stations.map(({ ref, box, hueIndex, label }): Thing => {
      const hue = hueIndex === null ? null : serviceIdentity(hueIndex, theme);
      return {
        ref,
        box,
        point: 0,
        radius: 4,
        fill: hue?.fill ?? palette.stage,
        edge: hue?.edge ?? palette.line2,
        label,
        ink: hue?.ink ?? palette.t1,
        size: 12,
        at: { x: box.w / 2, y: box.h / 2 + 4 },
        centred: true,
      };
    }),
  ];
}
