/** Runs in the simulator that a static lesson page embeds, and scrolls its view to what the step is about. */
import type { LessonPanel } from '../../../course/format/lesson.ts';
import type { StepSubject } from '../../player/figure/step-subject.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { followedIn } from '../../state/followed.ts';
import { namedObject } from '../../state/named-object.ts';
import { objectElements, watchObjectBoxes } from '../../views/shared/objects/object-boxes.ts';
import { scrollIntoContainer } from '../../views/shared/reveal.ts';

/** The selectors of each tab's elements, the most relevant first. */
const PANEL_SELECTORS: Partial<Record<LessonPanel, readonly string[]>> = {
  log: ['[data-log]'],
  messages: ['#raft-details'],
  packet: ['.packet-picture [aria-current]', '[data-packet="outer"]', '[data-packet="bare"]', '.packet-picture'],
  hops: ['#network-depth'],
  networks: ['#network-depth'],
  heartbeats: ['#scheduler-history'],
  reservations: ['#scheduler-history'],
};

/** Keeps the subject visible until the reader interacts with the figure. Returns a function that stops it. */
export function keepInSight(subject: StepSubject): () => void {
  const stopWatching = watchObjectBoxes(() => scrollToElements(elementsOf(subject)));
  const listeners = new AbortController();
  const stop = (): void => {
    stopWatching();
    listeners.abort();
  };
  for (const type of ['pointerdown', 'wheel', 'keydown'])
    addEventListener(type, stop, { capture: true, passive: true, signal: listeners.signal });
  return stop;
}

function elementsOf({ panel, names }: StepSubject): Element[] {
  const parts = ((panel && PANEL_SELECTORS[panel]) ?? []).flatMap((selector) => document.querySelector(selector) ?? []);
  if (parts.length > 0) return parts;
  const state = useCluster.getState();
  // The view follows a request by itself, until the request has arrived.
  const followed = followedIn(state);
  if (followed && followed.step.kind !== 'recap') return [];
  const named = elementsNamed(names);
  // Without a subject, the figure must not stay where the previous step has left it.
  return named.length > 0 ? named : elementsNamed(state.snapshot?.machines.map(({ name }) => name) ?? []);
}

function elementsNamed(names: readonly string[]): Element[] {
  const { snapshot, theme } = useCluster.getState();
  const elements = objectElements();
  return names.flatMap((name) => {
    const object = namedObject(snapshot, name, theme);
    if (!object) return [];
    // Prefers a service's tasks to its row in the list. A task that is not drawn falls back to its service.
    const choices = [object.parts, [object.ref], object.owner ? [object.owner] : []];
    const found = choices.map((refs) => refs.flatMap((ref) => elements.get(ref)?.element ?? []));
    return found.find(({ length }) => length > 0) ?? [];
  });
}

/** Scrolls each scrollable ancestor of the first element, from the inside out. */
function scrollToElements(elements: readonly Element[]): void {
  for (let ancestor = elements[0]?.parentElement; ancestor; ancestor = ancestor.parentElement) {
    if (ancestor.scrollHeight <= ancestor.clientHeight || getComputedStyle(ancestor).overflowY !== 'auto') continue;
    const inside = elements.filter((element) => ancestor.contains(element));
    const boxes = inside.map((element) => element.getBoundingClientRect());
    scrollIntoContainer(ancestor, boxes);
  }
}
