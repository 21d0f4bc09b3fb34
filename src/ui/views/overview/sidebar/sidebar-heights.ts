/** Divides the sidebar's height between the services and the Clients box. The services come first. */
import { useCluster } from '../../../state/cluster-store.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { useIsVisited, useVisitorSwitch } from '../../canvas/visitors/use-visitors.ts';
import { MAX_CARDS } from './service-groups.ts';
import { STORY_SLOTS_HEIGHT } from './story-slots.tsx';

/** The height of a service with numbered slots, and of all else in the sidebar. */
export const NUMBERED_HEIGHT = { card: 102, row: 56 } as const;
export const AROUND_LIST = { low: 100, usual: 130, withoutButtons: 36 } as const;
export const ROW_HEIGHT = 31;
export const ADD_MENU_HEIGHT = 26;
export const GROUP_HEADING = 18;
const CARD_HEIGHT = 73;

/** What each size of the Clients box adds to its single line. */
export const CLIENTS_EXTRA = { line: 0, offer: 26, answer: 64 } as const;
export type ClientsSize = keyof typeof CLIENTS_EXTRA;

/** The size does not depend on how the application is doing, so trouble moves no control. */
export function useClientsSize(height: number, isLow: boolean): ClientsSize {
  const hidden = useHiddenParts((state) => state.hidden);
  const isOffered = useVisitorSwitch() === 'off' && !hidden.includes('clients');
  const wanted = useIsVisited() ? 'answer' : isOffered ? 'offer' : 'line';
  const needed = useCluster(({ snapshot }) => {
    if (!snapshot || wanted === 'line') return 0;
    const count = snapshot.services.length;
    const stacks = new Set(snapshot.services.map(({ stack }) => stack));
    const headings = [...stacks].some(Boolean) ? stacks.size : 0;
    const slots = count > 1 && hidden.length > 0 ? 0 : STORY_SLOTS_HEIGHT;
    return count * (isLow || count > MAX_CARDS ? ROW_HEIGHT : CARD_HEIGHT) + headings * GROUP_HEADING + slots;
  });
  const room = height - AROUND_LIST[isLow ? 'low' : 'usual'] + (hidden.includes('add') ? ADD_MENU_HEIGHT : 0);
  return needed + CLIENTS_EXTRA[wanted] <= room ? wanted : 'line';
}
