/**
 * Counts the simulated clients' requests (answered, failed and so on), so that all displays show the same numbers. The
 * counts run from the start of a lesson's step if it has goals (`showStepCount`), and otherwise from the very start.
 */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { useCluster } from './cluster-store.ts';

type CountField = 'answered' | 'clientErrors' | 'failed' | 'waiting';
type StepCount = Record<CountField | 'began', number>;

export const useStepCount = create<{ step: StepCount | null }>()(() => ({ step: null }));

export const showStepCount = (step: StepCount | null): void => useStepCount.setState({ step });

/** Sums a field over all loads. A change of the rate replaces a load, so only `overall` reaches back to the start. */
export const requestTotal = (snapshot: Snapshot | null, field: CountField): number =>
  snapshot?.network?.loads.reduce(
    (sum, load) => sum + (field === 'waiting' ? (load.waiting ?? 0) : ((load.overall ?? load)[field] ?? 0)),
    0,
  ) ?? 0;

export function useRequestCount(field: CountField): number {
  const total = useCluster(({ snapshot }) => requestTotal(snapshot, field));
  return useStepCount(({ step }) => step?.[field]) ?? total;
}

export const useRequestPeriod = (): string =>
  useStepCount(({ step }) => step !== null) ? t`in this step` : t`since the start`;
