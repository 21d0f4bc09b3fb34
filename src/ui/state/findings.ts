/** The current findings, and whether their remedies may be shown. An incident's snapshot has no findings. */
import { create } from 'zustand';
import type { Finding } from '../../protocol/finding.ts';
import { useCluster } from './cluster-store.ts';

const NO_FINDINGS: readonly Finding[] = [];

export const findingsNow = (): readonly Finding[] => useCluster.getState().snapshot?.findings ?? NO_FINDINGS;

interface HelpLimits {
  areHidden: boolean;
  isGraded: boolean;
}

/**
 * Only lessons write it: they hide the remedies while finding one is the learner's task. While points are at stake,
 * `isGraded` also keeps the lessons' answers out of the search.
 */
export const useRemedies = create<HelpLimits>()(() => ({ areHidden: false, isGraded: false }));

export const restrictHelp = (limits: HelpLimits): void => useRemedies.setState(limits);
