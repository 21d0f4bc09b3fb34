/**
 * Marks what a message is about while its drawing is under way. The real message arrived long before, so without the mark
 * its effect would be in sight ahead of its cause.
 */
import type { Flight } from './flights.ts';

export class Awaited {
  readonly #picture: Element;
  #marked = new Map<Element, string>();

  constructor(picture: Element) {
    this.#picture = picture;
  }

  update(flights: readonly Flight[]): void {
    const marked = new Map<Element, string>();
    for (const [selector, change] of flights.flatMap(effectsOf))
      for (const element of this.#picture.querySelectorAll(selector)) marked.set(element, change);
    for (const element of this.#marked.keys()) if (!marked.has(element)) element.removeAttribute('data-awaited');
    for (const [element, change] of marked)
      if (this.#marked.get(element) !== change) element.setAttribute('data-awaited', change);
    this.#marked = marked;
  }
}

type Effect = [selector: string, change: 'new' | 'stop' | 'join' | 'renewal'];

function effectsOf({ source, failed, through, progress }: Flight): Effect[] {
  if (failed || !('to' in source)) return [];
  const { to, kind, ok, isJoin, newTasks = [], stoppedTasks = [], secrets } = source;
  const card = `[data-node="${CSS.escape(to)}"]`;
  if (kind === 'ca.reply' && ok) return [isJoin ? [card, 'join'] : [`${card} [data-drawing="certificate"]`, 'renewal']];
  const effects = [
    ...newTasks.map((id): Effect => [`[data-ref="task:${id}"]`, 'new']),
    ...newTasks.map((id): Effect => [`[data-for="${id}"]`, 'new']),
    ...stoppedTasks.map((id): Effect => [`[data-ref="task:${id}"]`, 'stop']),
  ];
  if (through) {
    const reached = Math.round(through[0] + (through[1] - through[0]) * progress);
    effects.push([`[data-drawing="leader"] > :nth-child(n + ${reached + 2}) > span`, 'new']);
  }
  return secrets ? [...effects, [`${card} [data-drawing="secret"]`, 'new']] : effects;
}
