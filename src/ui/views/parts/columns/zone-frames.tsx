/** Renders a frame with a title and a power button around each zone: the nodes that share a label's value. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Tooltip } from '../../../components/tooltip.tsx';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { PowerButton } from '../../shared/controls/power-button.tsx';
import { boxStyle, type Measure } from '../../shared/geometry.ts';
import { toggleZonePower } from '../../shared/zones.ts';
import { MIN_TARGET_SIZE, SMALL_FONT_SIZE } from '../sizes.ts';
import { type ColumnLayout, zoneFramesOf } from './areas.ts';
import './columns.css';

interface Props {
  measure: Measure;
  canKill: boolean;
}

export function ZoneFrames({ layout, ...props }: Props & { layout: ColumnLayout }): JSX.Element[] {
  return zoneFramesOf(layout).map((frame, index, all) => (
    <ZoneFrame
      key={`${frame.box.x} ${frame.box.y}`}
      {...props}
      {...frame}
      isContinued={all.findIndex(({ zone }) => zone === frame.zone) < index}
    />
  ));
}

type ZoneFrameProps = Props & ReturnType<typeof zoneFramesOf>[number] & { isContinued: boolean };

function ZoneFrame({ zone, box, bar, isContinued, measure, canKill }: ZoneFrameProps): JSX.Element {
  const hidesKill = useHiddenParts(({ hidden }) => hidden.includes('faults'));
  const { name, value, totals } = zone;
  const isOn = zone.powered.length > 0;
  const buttonText = isOn ? t`Kill all` : t`Start all`;
  const action = isOn ? t`Kill all nodes with ${name}` : t`Start all nodes with ${name}`;
  const description = `${name}: ${totals[0]}`;
  const buttonWidth = canKill && !(isOn && hidesKill) ? MIN_TARGET_SIZE : 0;
  // Take the first [title, total, button text] that fits. A zone that a partition splits is "continued" later on.
  const wordings = isContinued
    ? [[name, t`continued`]]
    : [...totals.map((total) => [name, total, buttonText]), [name, totals.at(-1)], [value, totals.at(-1)]];
  const [title, total, button] = wordings.find(
    (parts) => measure(parts.join(''), SMALL_FONT_SIZE, 700) + buttonWidth + 9 * parts.length + 6 <= bar.w,
  ) ?? [value];
  return (
    // biome-ignore lint/a11y/useSemanticElements: a frame is not a form, so it is no fieldset.
    <div
      role="group"
      aria-label={description}
      data-drawing="zone"
      data-off={!isOn || undefined}
      className="zone-frame"
      style={boxStyle(box)}
    >
      <div style={boxStyle({ ...bar, x: 0, y: bar.y - box.y })}>
        <Tooltip content={description}>
          <b className="truncate">{title}</b>
        </Tooltip>
        <span className="grow">{total}</span>
        {buttonWidth > 0 && (
          <PowerButton
            data-action
            isOn={isOn}
            size="small"
            aria-label={action}
            tooltip={action}
            className={`min-h-0! min-w-0! ${isOn ? 'bg-card!' : ''}`}
            onClick={() => toggleZonePower(zone)}
          >
            {button}
          </PowerButton>
        )}
      </div>
    </div>
  );
}
