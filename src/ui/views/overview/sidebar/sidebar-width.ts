/** Decides how much of the picture's width the sidebar takes. */
import { useCluster } from '../../../state/cluster-store.ts';
import { withoutStack } from '../short-names.ts';
import { MAX_CARDS } from './service-groups.ts';

const WIDTH = { usual: 206, low: 228, longNames: 240, wide: 250 } as const;
/** From these widths of the picture on, the sidebar may grow, and it always does. */
const ROOMY_FROM = 1200;
const WIDE_FROM = 1700;
/** About how many characters fit on one line of a row at the usual width. */
export const ROW_CHARACTERS = 11;

/** In a low picture the width does not depend on the services, so that a new one moves no control. */
export function sidebarWidth(width: number, isLow: boolean, hasLongNames: boolean): number {
  if (width >= WIDE_FROM) return WIDTH.wide;
  if (width < ROOMY_FROM) return WIDTH.usual;
  return isLow ? WIDTH.low : hasLongNames ? WIDTH.longNames : WIDTH.usual;
}

export function useHasLongNames(): boolean {
  return useCluster(({ snapshot }) => {
    const services = snapshot?.services ?? [];
    return services.length > MAX_CARDS && services.some((service) => withoutStack(service).length > ROW_CHARACTERS);
  });
}
