/** Lists the scenes, talks and stops (parts of a talk) to jump to, for the presenter's menu and the notes window. */
import { t } from '@lingui/core/macro';
import type { MenuSection } from '../../components/menu.tsx';
import { builtInTalks, sceneSummaries } from './catalogue.ts';
import { beginScene, beginTalk, type PresenterState } from './presenter-state.ts';

export const sceneShortcut = (index: number): string | undefined => (index < 9 ? `Shift+${index + 1}` : undefined);

export function jumpMenuSections({ talk, positions, at }: PresenterState): MenuSection[] {
  const current = positions[at]?.stop;
  const hasSeveralStops = talk !== null && talk.stops.length > 1;
  const scenes = sceneSummaries.map(({ id, title }, index) => ({
    id: `scene ${id}`,
    label: title,
    shortcut: sceneShortcut(index),
    checked: !hasSeveralStops && talk?.id === id,
    onAction: () => beginScene(id),
  }));
  const sceneSection: MenuSection = { title: t`Scenes`, selection: 'single', items: scenes };
  if (!hasSeveralStops) {
    const talks = builtInTalks().map((builtIn) => ({
      id: `talk ${builtIn.id}`,
      label: builtIn.title,
      onAction: () => beginTalk(builtIn),
    }));
    return [sceneSection, { title: t`Talks`, items: talks }];
  }
  const stops = talk.stops.map(({ title }, index) => ({
    id: `stop ${index}`,
    label: `${index + 1}. ${title}`,
    checked: index === current,
    onAction: () => beginTalk(talk, index),
  }));
  return [{ title: talk.title, selection: 'single', items: stops }, sceneSection];
}
