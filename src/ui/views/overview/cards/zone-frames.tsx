/** Frames the nodes that share a label's value. A zone that spans several rows or islands has a frame in each. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Tooltip } from '../../../components/tooltip.tsx';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { PowerButton } from '../../canvas/controls/power-button.tsx';
import type { Measure } from '../../canvas/geometry.ts';
import { toggleZonePower, type Zone } from '../../canvas/zones.ts';
import type { Card, Layout } from '../layout/layout.ts';
import { ZONE_MARGIN } from '../layout/spacing.ts';

interface Props {
  layout: Layout;
  measure: Measure;
  canKill: boolean;
}

export function ZoneFrames(props: Props): JSX.Element[] {
  const { model, rows, cards } = props.layout;
  return model.zones.flatMap((zone) =>
    rows.flatMap((row) =>
      row.shores.flatMap(({ island }) => {
        const members = [...cards.values()].filter(
          (card) => card.row === row && card.node.island === island && zone.hosts.includes(card.node.name),
        );
        return members[0] ? <Frame key={members[0].node.name} {...props} zone={zone} members={members} /> : [];
      }),
    ),
  );
}

function Frame({ layout, measure, canKill, zone, members }: Props & { zone: Zone; members: Card[] }): JSX.Element {
  const { label: size, powerButton } = layout.density;
  const hidesKill = useHiddenParts(({ hidden }) => hidden.includes('faults'));
  const { box, row } = members[0]!;
  const width = members.at(-1)!.box.x + box.w - box.x;
  const { name, value, totals } = zone;
  const isOn = zone.powered.length > 0;
  const word = isOn ? t`Kill all` : t`Start all`;
  const action = isOn ? t`Kill all nodes with ${name}` : t`Start all nodes with ${name}`;
  const description = `${name}: ${totals[0]}`;
  const [first] = layout.model.nodes.filter((node) => zone.hosts.includes(node.name));
  const buttonWidth = canKill && !(isOn && hidesKill) ? powerButton : 0;
  const wordings =
    first !== members[0]!.node
      ? [
          [name, t`continued`],
          [value, '…'],
        ]
      : [...totals.map((total) => [name, total, word]), [name, totals.at(-1)], [value, totals.at(-1)]];
  const [title, total, button] = wordings.find(
    (parts) => measure(parts.join(''), size, 700) + buttonWidth + 8 * parts.length <= width,
  ) ?? [value];
  const top = row.top - ZONE_MARGIN;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a frame is not a form, so it is no fieldset.
    <div
      role="group"
      aria-label={description}
      data-drawing="zone"
      data-off={!isOn || undefined}
      className="overview-zone"
      style={{
        left: box.x - ZONE_MARGIN,
        top,
        width: width + 2 * ZONE_MARGIN,
        height: row.end - top,
        lineHeight: `${powerButton}px`,
      }}
    >
      <Tooltip content={description}>
        <b className="truncate">{title}</b>
      </Tooltip>
      <span className="grow">{total}</span>
      {buttonWidth > 0 && (
        <PowerButton
          data-action
          isOn={isOn}
          aria-label={action}
          tooltip={action}
          style={{
            height: powerButton,
            minHeight: 0,
            minWidth: powerButton,
            width: 'auto',
            paddingInline: button ? 6 : 0,
            fontSize: size,
            gap: 4,
          }}
          onClick={() => toggleZonePower(zone)}
        >
          {button}
        </PowerButton>
      )}
    </div>
  );
}
