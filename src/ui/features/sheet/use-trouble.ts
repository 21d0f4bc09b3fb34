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
  const { deployed = [], serial = 0, trouble: earlier = '' } = end ?? {};
  const ids = useSheet(
    useShallow(({ ends }) =>
      deployed.filter(
        (one) => !Object.values(ends).some((other) => other && other.serial > serial && other.deployed?.includes(one)),
      ),
    ),
  );
  const shown = useCluster(
    useShallow(({ snapshot }): ShownTrouble => {
      if (!snapshot || deployed.length === 0) return { reason: earlier };
      const trouble = troubleAmong(ids, text, snapshot);
      if (trouble) return { reason: trouble.reason(), ...trouble.lack };
      return { reason: ids.length === deployed.length && existAll(ids, snapshot) ? '' : earlier };
    }),
  );
  useEffect(() => {
    if (end && end === useSheet.getState().ends[id] && shown.reason !== earlier)
      notePart('ends', id, { ...end, trouble: shown.reason });
  }, [id, end, shown.reason, earlier]);
  return shown;
}
