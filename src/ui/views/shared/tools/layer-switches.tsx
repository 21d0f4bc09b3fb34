/** The layers' switches. Each is filled when on, struck out when off, and outlined while it shows automatically. */
import { t } from '@lingui/core/macro';
import { Database, List, type LucideIcon, MessagesSquare, Network, Shield, Users } from 'lucide-react';
import type { JSX } from 'react';
import { type Layer, SWITCHED_LAYERS } from '../../../../course/format/page-parts.ts';
import { Button } from '../../../components/button.tsx';
import type { LayerMode } from '../../../state/layer-modes.ts';
import { layerName, layerShortcut } from '../../../state/layer-names.ts';
import { switchLayer, useLayer, useLayers } from '../../../state/layers.ts';

const ICONS: Record<Layer, LucideIcon> = {
  services: List,
  managers: Shield,
  networks: Network,
  clients: Users,
  volumes: Database,
  gossip: MessagesSquare,
};

const PRESSED = { on: true, off: false, auto: 'mixed' } as const;

function modeText(mode: LayerMode): string {
  if (mode === 'auto') return t`Automatic: shown while the caption is about it`;
  return mode === 'on' ? t`Always shown` : t`Never shown`;
}

/** In a row, the switches have only their icons if it is narrow. In a column, they say their mode. */
export default function LayerSwitches({ isColumn = false }: { isColumn?: boolean }): JSX.Element {
  return (
    <fieldset aria-label={t`Layers`} className={isColumn ? 'grid gap-1' : 'flex min-w-0 gap-1'}>
      {SWITCHED_LAYERS.map((layer) => (
        <Switch key={layer} layer={layer} isColumn={isColumn} />
      ))}
    </fieldset>
  );
}

function Switch({ layer, isColumn }: { layer: Layer; isColumn: boolean }): JSX.Element {
  const mode = useLayers(({ modes }) => modes[layer]);
  const isShown = useLayer(layer);
  const name = layerName(layer);
  const look =
    mode === 'on' ? '' : isShown ? 'text-accent! inset-ring-2 inset-ring-accent' : 'inset-ring inset-ring-line';
  const button = (
    <Button
      variant={mode === 'on' ? 'inverse' : 'quiet'}
      size="small"
      icon={ICONS[layer]}
      aria-label={name}
      aria-pressed={PRESSED[mode]}
      aria-description={modeText(mode)}
      tooltip={`${name} · ${modeText(mode)}`}
      shortcut={layerShortcut(layer)}
      className={`min-w-0 shrink! px-1.5! font-medium! ${look} ${mode === 'off' ? 'line-through [&>svg]:opacity-40' : ''} ${isColumn ? 'w-28 justify-start!' : ''}`}
      onClick={() => switchLayer(layer)}
    >
      <span className={isColumn ? '' : 'truncate @max-[880px]:hidden'}>{name}</span>
    </Button>
  );
  if (!isColumn) return button;
  return (
    <div className="flex items-center gap-2 text-small text-t2">
      {button}
      <span aria-hidden="true" className="w-24">
        {
          {
            on: t({ message: 'On', context: 'a layer' }),
            off: t({ message: 'Off', context: 'a layer' }),
            auto: t`Automatic`,
          }[mode]
        }
      </span>
    </div>
  );
}
