/** Keeps the Overview's model up to date, and renders React again only when something that it shows has changed. */
import { useEffect, useState } from 'react';
import { filterSnapshot, useFilter } from '../../state/filter.ts';
import { usePreview } from '../../state/preview-state.ts';
import { useWorld } from '../../state/world.ts';
import { withPreview } from '../canvas/with-preview.ts';
import { type OverviewModel, overviewModel } from './model.ts';

/** No window has room for cards beyond this size, so no model is built. */
const LARGEST = { nodes: 48, tasks: 2000 } as const;

/** `too large`: only the map can show the cluster. Null: there is no snapshot yet. */
export type ModelState = OverviewModel | 'too large' | null;

export function useOverviewModel(): ModelState {
  const [hues] = useState(() => new Map<string, number>());
  const [model, setModel] = useState(() => currentModel(hues));
  useEffect(() => {
    let shown = '';
    const update = (): void => {
      const next = currentModel(hues);
      const text = JSON.stringify(next);
      if (text !== shown) setModel(next);
      shown = text;
    };
    update();
    const stops = [
      useWorld.subscribe((state, before) => state.snapshot !== before.snapshot && update()),
      usePreview.subscribe(update),
      useFilter.subscribe(update),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [hues]);
  return model;
}

function currentModel(hues: Map<string, number>): ModelState {
  const { snapshot } = useWorld.getState();
  if (!snapshot) return null;
  const whole = withPreview(snapshot, usePreview.getState().preview);
  const shown = filterSnapshot(whole, useFilter.getState().text);
  if (shown.machines.length > LARGEST.nodes || shown.tasks.length > LARGEST.tasks) return 'too large';
  for (const { name, hueIndex } of snapshot.services) hues.set(name, hueIndex);
  return overviewModel(whole, shown, hues);
}
