/** The current findings (diagnosed problems of the cluster), and whether their suggested fixes may be shown. */
import { create } from 'zustand';
import type { Finding } from '../../protocol/finding.ts';
import { useCluster } from './cluster-store.ts';

const NO_FINDINGS: readonly Finding[] = [];

export const currentFindings = (): readonly Finding[] => useCluster.getState().snapshot?.findings ?? NO_FINDINGS;

interface HelpLimits {
  areHidden: boolean;
  isGraded: boolean;
}

/** A lesson sets `areHidden` while finding a fix is the task. `isGraded` also keeps answers out of the search. */
export const useHelpLimits = create<HelpLimits>()(() => ({ areHidden: false, isGraded: false }));

export const restrictHelp = (limits: HelpLimits): void => useHelpLimits.setState(limits);
