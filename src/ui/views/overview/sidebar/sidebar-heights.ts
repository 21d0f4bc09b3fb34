/** Divides the sidebar's height between the services and the Clients box. The services come first. */
import { useCanFault } from '../../../actions/quick-actions.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { useIsVisited, useVisitorSwitch } from '../../canvas/visitors/use-visitors.ts';
import { MAX_CARDS } from './service-groups.ts';

/** The height of a service with numbered slots, and of all else in the sidebar. */
export const NUMBERED_HEIGHT = { card: 102, row: 56 } as const;
export const MOST_NUMBERED = 4;
export const AROUND_LIST = { low: 100, usual: 130, withoutButtons: 36 } as const;
export const ROW_HEIGHT = 31;
export const ADD_MENU_HEIGHT = 26;
export const GROUP_HEADING = 18;
const CARD_HEIGHT = 73;

/** What each size of the Clients box adds to its single line. */
const CLIENTS_EXTRA = { line: 0, offer: 26, answer: 64 } as const;
/** Without visitors, a second line states the period of the counts. */
const PERIOD_HEIGHT = 14;
export type ClientsSize = keyof typeof CLIENTS_EXTRA;

/** The slider, Rush hour, and the two lines that a rush hour adds above them. */
const CONTROLS_HEIGHT = 88;

interface ClientsRoom {
  size: ClientsSize;
  /** Otherwise they are one click away. */
  hasControls: boolean;
  /** The height beyond a single line. */
  extra: number;
}

/** The size does not depend on how the application is doing, so trouble moves no control. */
export function useClientsRoom(height: number, isLow: boolean): ClientsRoom {
  const canFault = useCanFault();
  const hidden = useHiddenParts((state) => state.hidden);
  const isOffered = useVisitorSwitch() === 'off' && !hidden.includes('clients');
  const wanted = useIsVisited() ? 'answer' : isOffered ? 'offer' : 'line';
  const count = useCluster(({ snapshot }) => snapshot?.services.length ?? 0);
  const headings = useCluster(({ snapshot }) =>
    snapshot?.services.some(({ stack }) => stack) ? new Set(snapshot.services.map(({ stack }) => stack)).size : 0,
  );
  const hasPorts = useCluster(({ snapshot }) => snapshot?.services.some(({ ports }) => ports.length > 0) ?? false);
  const isRow = isLow || count > MAX_CARDS;
  const needed = count * (isRow ? ROW_HEIGHT : CARD_HEIGHT);
  const numbered = count <= MOST_NUMBERED ? count * NUMBERED_HEIGHT[isRow ? 'row' : 'card'] : 0;
  const around = AROUND_LIST[isLow ? 'low' : 'usual'] - (hidden.includes('add') ? ADD_MENU_HEIGHT : 0);
  const period = canFault && wanted !== 'answer' ? PERIOD_HEIGHT : 0;
  const room = height - around - period - headings * GROUP_HEADING - CLIENTS_EXTRA[wanted];
  const size = needed <= room ? wanted : 'line';
  const hasControls =
    canFault && hasPorts && !hidden.includes('clients') && Math.max(needed, numbered) + CONTROLS_HEIGHT <= room;
  return { size, hasControls, extra: period + CLIENTS_EXTRA[size] + (hasControls ? CONTROLS_HEIGHT : 0) };
}
