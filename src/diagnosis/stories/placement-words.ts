/** Builds the caption that says where the scheduler has placed tasks. Its headline has at most nine words. */
import { plural, t } from '@lingui/core/macro';
import type { Placement } from '../../protocol/story.ts';
import { isNumbered } from '../../protocol/task-slot.ts';
import { onNode } from '../words/names.ts';
import { type CaptionText, captionLines, joinNames } from '../words/wording.ts';
import { type Phase, startText } from './shared-words.ts';

const MAX_NAMED = 3;

/**
 * The headline names the tasks if they fit, and else counts them. `placements` are the tasks that are still starting,
 * and `placed` also has those that run already.
 */
export function placementText(phase: Omit<Phase<'rescheduling'>, 'is'>): CaptionText {
  const { placements, placed = placements, isPartial, awaitsStop, isDelayed } = phase;
  const named = namingText(placed);
  const lead = named ?? countingText(placed);
  if (isPartial) return captionLines(lead, t`Only some of the new tasks find a node, and the others stay Pending.`);
  if (named || placed.length > MAX_NAMED)
    return captionLines(lead, awaitsStop ? t`New tasks wait for the old ones to stop.` : startText(isDelayed));
  const list = (some: readonly Placement[]): string => joinNames(some.map(({ task, node }) => onNode(task, node)));
  const tasks = list(awaitsStop || isDelayed ? placements : placed);
  if (awaitsStop) return captionLines(lead, t`New tasks wait for the old ones to stop: ${tasks}.`);
  return captionLines(lead, isDelayed ? t`New tasks wait for the restart delay: ${tasks}.` : t`They are ${tasks}.`);
}

const distinct = (names: readonly string[]): string[] => [...new Set(names)];

const nodesOf = (placed: readonly Placement[]): string[] =>
  distinct(placed.map(({ node }) => node)).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** Returns null if the names do not fit a headline. */
function namingText(placed: readonly Placement[]): string | null {
  const [names, hosts] = [distinct(placed.map(({ task }) => task)), nodesOf(placed)];
  const [tasks, nodes] = [joinNames(names), joinNames(hosts)];
  // The orchestrator gives a global task its node, and the scheduler only confirms it.
  if (names.length === 1 && !isNumbered(tasks))
    return hosts.length > MAX_NAMED
      ? plural(hosts.length, { one: `Swarm places ${tasks} on # node.`, other: `Swarm places ${tasks} on # nodes.` })
      : t`Swarm places ${tasks} on ${nodes}.`;
  if (hosts.length === 1 && placed.length <= MAX_NAMED) return t`The scheduler places ${tasks} on ${nodes}.`;
  if (placed.length !== 2) return null;
  const [first, second] = placed.map(({ task, node }) => onNode(task, node)) as [string, string];
  return t`The scheduler places ${first}, ${second}.`;
}

function countingText(placed: readonly Placement[]): string {
  const hosts = nodesOf(placed);
  const nodes = hosts.length > 2 ? plural(hosts.length, { one: '# node', other: '# nodes' }) : joinNames(hosts);
  return plural(placed.length, {
    one: `The scheduler places # task on ${nodes}.`,
    other: `The scheduler places # tasks on ${nodes}.`,
  });
}
