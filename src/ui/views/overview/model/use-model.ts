/** Keeps the Overview's model up to date, and renders React again only when something that it shows has changed. */

import { useEffect, useState } from 'react';
import { useCluster } from '../../../state/cluster-store.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { filterSnapshot, useFilter } from '../../../state/filter.ts';
import { usePendingTerms } from '../../../state/pending-terms.ts';
import { usePreview } from '../../../state/preview-state.ts';
import { throttled } from '../../../state/throttle.ts';
import { withPreview } from '../../canvas/with-preview.ts';
import { MOST_NODES } from '../../parts/columns/plan.ts';
import { allLooks } from '../../parts/columns/service-looks.ts';
import { followedModel, followsOnMap } from './followed-model.ts';
import { MOST_TASKS, type OverviewModel, overviewModel } from './model.ts';

/** With more tasks than this, the model is built a few times a second instead of for every snapshot. */
const BUSY = { tasks: 120, intervalMs: 250 } as const;

/** `too large`: only the map can show the cluster. Null: there is no snapshot yet. */
export type ModelState = OverviewModel | 'too large' | null;

export function useOverviewModel(): ModelState {
  const [model, setModel] = useState(currentModel);
  useEffect(() => {
    let shown = '';
    const update = (): void => {
      const next = currentModel();
      const text = JSON.stringify(next);
      if (text !== shown) setModel(next);
      shown = text;
    };
    update();
    const updateSoon = throttled(update, BUSY.intervalMs);
    const stops = [
      updateSoon.cancel,
      useCluster.subscribe(({ snapshot, sessionNumber }, before) => {
        if (snapshot === before.snapshot) return;
        const isSameRun = sessionNumber === before.sessionNumber && !snapshot?.followed && !before.snapshot?.followed;
        if (isSameRun && (snapshot?.tasks.length ?? 0) > BUSY.tasks) updateSoon(undefined);
        else update();
      }),
      usePreview.subscribe(update),
      useDrawings.subscribe(update),
      useFilter.subscribe(update),
      usePendingTerms.subscribe(update),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, []);
  return model;
}

function currentModel(): ModelState {
  const { snapshot } = useCluster.getState();
  if (!snapshot?.followed) return restingModel();
  if (followsOnMap(snapshot)) return 'too large';
  const looks = allLooks(snapshot);
  return followedModel(snapshot, snapshot.followed, looks, useDrawings.getState());
}

function restingModel(): ModelState {
  const { snapshot, events } = useCluster.getState();
  if (!snapshot) return null;
  const whole = withPreview(snapshot, usePreview.getState().preview);
  const shown = filterSnapshot(whole, useFilter.getState().text);
  if (shown.machines.length > MOST_NODES || shown.tasks.length > MOST_TASKS) return 'too large';
  const looks = allLooks(whole);
  return overviewModel(whole, shown, looks, events.list, useDrawings.getState());
}
