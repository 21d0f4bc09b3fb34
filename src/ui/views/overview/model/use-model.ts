/** Keeps the Overview's model up to date, and renders React again only when something that it shows has changed. */

import { useEffect, useState } from 'react';
import { shallow } from 'zustand/shallow';
import { useCluster } from '../../../state/cluster-store.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { filterSnapshot, useFilter } from '../../../state/filter.ts';
import { useLayers } from '../../../state/layers.ts';
import { usePendingTerms } from '../../../state/pending-terms.ts';
import { usePreview } from '../../../state/preview-state.ts';
import { throttled } from '../../../state/throttle.ts';
import { MAX_COLUMN_NODES } from '../../parts/columns/plan.ts';
import { allServiceStyles } from '../../parts/columns/service-styles.ts';
import { withPreview } from '../../shared/with-preview.ts';
import { focused } from './focused.ts';
import { followedModel, followsOnMap } from './followed-model.ts';
import { MAX_COLUMN_TASKS, type OverviewModel, overviewModel, type Screen } from './model.ts';

/** With more tasks than this, the model is built a few times a second instead of for every snapshot. */
const THROTTLE = { tasks: 120, intervalMs: 250 } as const;

/** `too large`: only the map can show the cluster. Null: there is no snapshot yet. */
export type ModelState = OverviewModel | 'too large' | null;

/** The stores that the model is built from, besides the cluster's. */
const SETTINGS = [usePreview, useDrawings, useLayers, useFilter, usePendingTerms] as const;
const currentInputs = (): unknown[] => [useCluster, ...SETTINGS].map((store) => store.getState());

export function useOverviewModel(): ModelState {
  const [model, setModel] = useState(currentModel);
  const [firstInputs] = useState(currentInputs);
  useEffect(() => {
    let shownJson = '';
    const update = (): void => {
      const next = currentModel();
      const text = JSON.stringify(next);
      if (text !== shownJson) setModel(next);
      shownJson = text;
    };
    if (!shallow(firstInputs, currentInputs())) update();
    const updateSoon = throttled(update, THROTTLE.intervalMs);
    const unsubscribes = [
      updateSoon.cancel,
      useCluster.subscribe(({ snapshot, sessionNumber }, before) => {
        if (snapshot === before.snapshot) return;
        const isSameRun = sessionNumber === before.sessionNumber && !snapshot?.followed && !before.snapshot?.followed;
        if (isSameRun && (snapshot?.tasks.length ?? 0) > THROTTLE.tasks) updateSoon(undefined);
        else update();
      }),
      ...SETTINGS.map((store) => store.subscribe(update)),
    ];
    return () => {
      for (const stop of unsubscribes) stop();
    };
  }, [firstInputs]);
  return model;
}

function currentScreen(): Screen {
  const { shown, isProjected } = useLayers.getState();
  return { layers: shown, isProjected };
}

function currentModel(): ModelState {
  const { snapshot } = useCluster.getState();
  if (!snapshot?.followed) return unfollowedModel();
  if (followsOnMap(snapshot)) return 'too large';
  const serviceStyles = allServiceStyles(snapshot);
  return followedModel(snapshot, snapshot.followed, serviceStyles, useDrawings.getState(), currentScreen());
}

function unfollowedModel(): ModelState {
  const { snapshot, events } = useCluster.getState();
  if (!snapshot) return null;
  const unfiltered = withPreview(snapshot, usePreview.getState().preview);
  const shown = filterSnapshot(unfiltered, useFilter.getState().text);
  if (shown.machines.length > MAX_COLUMN_NODES || shown.tasks.length > MAX_COLUMN_TASKS) return 'too large';
  const serviceStyles = allServiceStyles(unfiltered);
  const model = overviewModel(unfiltered, shown, serviceStyles, events.list, useDrawings.getState(), currentScreen());
  return focused(model, useLayers.getState().focus);
}
