import type { CSSProperties } from 'react';
import { serviceIdentity } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';

/** Returns a service's colours as the custom properties that the Overview's classes read. */
export function useHueStyle(hueIndex: number): CSSProperties {
  const { fill, edge, ink } = serviceIdentity(
    hueIndex,
    useCluster((state) => state.theme),
  );
  return { '--fill': fill, '--edge': edge, '--ink': ink } as CSSProperties;
}

/** The classes that paint an element with the properties of `useTaskStyle`, where a view lays a task out by itself. */
export const TASK_SURFACE = 'rounded-(--radius) bg-(--surface) text-(--ink) [border:var(--outline)]';
