/** Renders a power button and screen-reader text for each zone (nodes that share a label's value) over the map. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useCanFault } from '../../../actions/quick-actions.ts';
import { useTools } from '../../../state/tools.ts';
import { PowerButton } from '../../shared/controls/power-button.tsx';
import { toggleZonePower } from '../../shared/zones.ts';
import { type Scene, zoneFooterOf } from './scene.ts';

export function ZoneButtons({ scene }: { scene: Scene }): JSX.Element[] {
  const view = useTools((state) => state.view);
  const canKill = useCanFault();
  return scene.zones.map((zone, index) => {
    const { name, totals, powered } = zone;
    const { button } = zoneFooterOf(scene, index, view);
    const isOn = powered.length > 0;
    const label = isOn ? t`Kill all nodes with ${name}` : t`Start all nodes with ${name}`;
    return (
      <div key={name} data-drawing="zone" className="absolute flex" style={{ left: button?.x, top: button?.y }}>
        <span className="sr-only">{`${name}: ${totals[0]}`}</span>
        {canKill && button && (
          <PowerButton
            isOn={isOn}
            aria-label={label}
            tooltip={label}
            style={{ width: button.w, height: button.h, minWidth: 0, minHeight: 0 }}
            onClick={() => toggleZonePower(zone)}
          />
        )}
      </div>
    );
  });
}
