/** Says what is wrong with the services and containers that a part has deployed. */
import { useEffect } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { existAll, troubleAmong } from '../../../course/sheets/running/aftermath.ts';
import type { Part } from '../../../course/sheets/sheet.ts';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import { notePart, type PartEnd, useSheet } from '../../player/sheet/sheet-store.ts';
import { useCluster } from '../../state/cluster-store.ts';

/** The reason is empty if there is no trouble. */
export type ShownTrouble = { reason: string } & Partial<Lack>;

/** A part does not get its tick when a later one changes or removes what could not start. */
export function useTrouble({ id, text }: Part, end: PartEnd | undefined): ShownTrouble {
  const { deployed = [], isSuperseded, trouble: earlier = '' } = end ?? {};
  const shown = useCluster(
    useShallow(({ snapshot }): ShownTrouble => {
      if (!snapshot || deployed.length === 0) return { reason: earlier };
      const trouble = troubleAmong(deployed, text, snapshot);
      if (trouble) return { reason: trouble.reason(), ...trouble.lack };
      return { reason: !isSuperseded && existAll(deployed, snapshot) ? '' : earlier };
    }),
  );
  useEffect(() => {
    if (end && end === useSheet.getState().ends[id] && shown.reason !== earlier)
      notePart('ends', id, { ...end, trouble: shown.reason });
  }, [id, end, shown.reason, earlier]);
  return shown;
}
