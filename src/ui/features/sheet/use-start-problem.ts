/** Reports why a service or container that a part (code block) of a lab sheet has deployed does not start. */

import { useEffect } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { findStartProblem, objectExists, startedAmong } from '../../../course/sheets/running/start-problems.ts';
import type { SheetPart } from '../../../course/sheets/sheet.ts';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import type { PartResult } from '../../player/sheet/part-state.ts';
import { changePart, useSheet } from '../../player/sheet/sheet-store.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';

export type ShownProblem = { id: string; reason: string; advice?: string | undefined } & Partial<Lack>;

const NO_PROBLEM: ShownProblem = { id: '', reason: '' };

/**
 * Returns the current problem, or else the one last seen; `reason` is empty if there is none. `end` is the result of
 * the part's last run. The last problem is kept if a later part changes or removes the failing object, so that this
 * part is not marked done.
 */
export function useStartProblem({ id, text }: SheetPart, end: PartResult | undefined): ShownProblem {
  const { deployed = [], trouble: earlier } = end ?? {};
  const shown = useCluster(
    useShallow(({ snapshot }): ShownProblem => {
      const trouble = snapshot && deployed.length > 0 ? findStartProblem(deployed, text, snapshot) : undefined;
      if (trouble && !trouble.mayPass)
        return { id: trouble.id, reason: trouble.reason(), advice: trouble.advice, ...trouble.lack };
      const hasRecovered = earlier && snapshot && deployed.includes(earlier.id) && objectExists(earlier.id, snapshot);
      return earlier && !hasRecovered ? earlier : NO_PROBLEM;
    }),
  );
  // Stores a changed problem in the part's result, unless the past is shown or that result has been replaced.
  useEffect(() => {
    if (isPast(useCluster.getState())) return;
    if (!end || end !== useSheet.getState().ends[id] || shown.reason === (earlier?.reason ?? '')) return;
    changePart(id, { is: 'observed', trouble: shown.reason ? { id: shown.id, reason: shown.reason } : undefined });
  }, [id, end, shown, earlier]);
  const started = useCluster(
    useShallow((state) =>
      state.snapshot && deployed.length > 0 && !isPast(state) ? startedAmong(deployed, state.snapshot) : [],
    ),
  );
  useEffect(() => changePart(id, { is: 'settled', ids: started }), [id, started]);
  return shown;
}
