/** Finds the tooltip at the pointer: from `data-flight` for a moving message or request, and else from `data-hint`. */
import { t } from '@lingui/core/macro';
import type { HintFinder } from '../../../components/pointer-tooltip.tsx';
import type { MessageKind } from '../marks/message-styles.ts';

const FLIGHT_HINTS: Record<string, string> = {
  heartbeat: t`A Raft heartbeat between the leader and a follower`,
  entries: t`Raft replication: the leader copies changes to the other managers`,
  vote: t`A message of a leader election`,
  session: t`A node joins the swarm or registers with the leader`,
  'node-heartbeat': t`A node's heartbeat: it tells the leader that the node is alive`,
  assignment: t`An assignment: the leader tells a node which tasks to run`,
  certificate: t`A node renews its certificate`,
  passage: t`The newest task, on its way through the leader's components`,
  request: t`A request`,
  internal: t`A request from one container to another`,
  packet: t`A packet of the request`,
} satisfies Record<MessageKind, string> & Record<string, string>;

/** The pointer hits an element from this many pixels away. */
const HIT_DISTANCE = 6;

export const markHint: HintFinder = (target, at) => {
  const hinted = target.closest('[data-hint]');
  const stage = target.closest('#stage');
  if (!at || !stage || target.closest('button, [data-tool-panel]')) return hintOf(hinted);
  const near = (selector: string): Element[] =>
    [...stage.querySelectorAll(selector)].filter((mark) => isNear(mark, at) && isVisible(mark));
  const flight = near('[data-flight]').at(-1)?.getAttribute('data-flight');
  if (flight) return FLIGHT_HINTS[flight];
  return hintOf(hinted ?? near('path[data-hint]').findLast((line) => passesBy(line as SVGPathElement, at)));
};

const hintOf = (mark: Element | null | undefined): string | undefined => mark?.getAttribute('data-hint') ?? undefined;

const isVisible = (mark: Element): boolean => getComputedStyle(mark).visibility === 'visible';

function isNear(mark: Element, { x, y }: DOMPoint): boolean {
  const { left, right, top, bottom } = mark.getBoundingClientRect();
  return x > left - HIT_DISTANCE && x < right + HIT_DISTANCE && y > top - HIT_DISTANCE && y < bottom + HIT_DISTANCE;
}

function passesBy(line: SVGPathElement, at: DOMPoint): boolean {
  const { x, y } = at.matrixTransform(line.getScreenCTM()?.inverse());
  for (let along = 0, length = line.getTotalLength(); along <= length; along += HIT_DISTANCE) {
    const point = line.getPointAtLength(along);
    if (Math.hypot(point.x - x, point.y - y) <= HIT_DISTANCE) return true;
  }
  return false;
}
