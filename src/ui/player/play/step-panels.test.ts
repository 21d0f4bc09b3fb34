import { afterEach, expect, it, vi } from 'vitest';
import { useSidePanel } from '../../state/side-panel.ts';
import { openStepPanels } from './step-panels.ts';

afterEach(() => vi.unstubAllGlobals());

it.each(['history', 'events', 'timeline'])('the panel %s opens the History for its step', (panel) => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  const isOpenWith = (panels) => {
    openStepPanels({ panels, host: null, rows: 5, holdsRows: false });
    return useSidePanel.getState().historyOpen;
  };
  expect([[panel], []].map(isOpenWith)).toEqual([true, false]);
});
