/** The layers' names and keys. */
import { t } from '@lingui/core/macro';
import { type Layer, SWITCHED_LAYERS } from '../../course/format/page-parts.ts';

export const layerName = (layer: Layer): string =>
  ({
    services: t`Services`,
    managers: t`Managers`,
    networks: t`Networks`,
    clients: t`Clients`,
    volumes: t`Volumes`,
    gossip: t`Gossip`,
  })[layer];

export const layerShortcut = (layer: Layer): string => `Alt+Shift+${SWITCHED_LAYERS.indexOf(layer) + 1}`;
