/** Turns a saved history into the chapters of a lesson. README.md has the design. */
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import type { Lecture, Opening } from '../../protocol/kept-lecture.ts';
import { type Decisions, DOWN_AT, LEADER, PLACEMENT, SUCCESSION } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { countUserInputs } from '../../sandbox/history/ambient-clients.ts';
import { TimeTravel } from '../../sandbox/history/time-travel.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { openCluster } from '../challenges/prepare-challenge.ts';
import { readMarkdownLesson } from '../format/markdown/read-markdown.ts';
import { parseMove } from '../format/move.ts';
import { StepPlayer } from '../playtest/step-player.ts';
import { chaptersOf, timedActionsOf } from './chapters.ts';
import { observeClass } from './class-run.ts';
import { clusterStateOf } from './cluster-state.ts';
import { actionsIn } from './lecture-actions.ts';
import { neededWaits } from './needed-waits.ts';
import { writeBareLesson } from './write-lesson.ts';

/**
 * The lesson gets its words from `masked`. `played` is the same history in the form that replays as the class saw it,
 * which may take its private values.
 */
export async function readLecture(
  masked: SavedSession,
  played: SavedSession,
  platform: SandboxPlatform,
  yieldIfDue: () => Promise<void>,
): Promise<Lecture> {
  const { actions: all, remarks } = actionsIn(masked.inputs, new Set(masked.outcome?.rejected));
  const { decisions: _decisions, ...start } = masked.start;
  const isNamed = deepEqual({ ...scenarioNamed(start.name), title: '' }, { ...start, title: '' });
  // A lesson starts a scenario's plain clients by itself, and a saved session has them inside.
  const [first] = masked.inputs;
  const clients = first?.kind === 'load-start' && countUserInputs([first]) === 0 ? first : null;
  const actions = clients ? all.slice(1) : all;
  const setup = clients?.order.visitors && { setup: [`visitors ${clients.order.perSecond}`] };

  const world = platform.createWorld({ ...played.start, earlier: played.earlier ?? [] });
  const { observed, unsteady, placement } = await observeClass(played, actions, world, yieldIfDue);
  const decisions = decisionsOf(
    world,
    chaptersOf(observed, remarks).flatMap(({ moves }) => moves),
    observed.flatMap(({ events }) => events),
    placement,
  );
  const opening = isNamed
    ? { start: start.name, decisions, ...setup }
    : await savedOpening({ ...start, decisions }, clients ? [clients] : [], platform);
  const count = observed.filter(({ move, url }) => move !== null || url).length;
  const end = clusterStateOf(world);
  const open = (): Promise<StepPlayer> => playerAt(opening, platform, yieldIfDue);
  const waits = await neededWaits({ actions: timedActionsOf(observed, remarks), open, end, unsteady, yieldIfDue });
  return { opening, chapters: chaptersOf(observed, remarks, waits), actions: count, end, unsteady };
}

async function playerAt(
  opening: Opening,
  platform: SandboxPlatform,
  yieldIfDue: () => Promise<void>,
): Promise<StepPlayer> {
  const lesson = readMarkdownLesson(writeBareLesson({ opening, chapters: [{ moves: ['wait 0'] }] }), '');
  const { start, travel, files } = await openCluster(lesson, platform, () => {});
  const { world } = travel.branch;
  world.observer = null;
  const player = new StepPlayer(sandboxOf(world, start, files, platform), yieldIfDue);
  for (const text of lesson.setup ?? []) await player.playIfPossible(parseMove(text));
  return player;
}

function decisionsOf(
  world: World,
  moves: readonly string[],
  events: readonly TraceEvent[],
  placement: Decisions[string],
): Decisions {
  const { [LEADER]: wins = {} } = world.decisions();
  const elections = Object.entries(wins)
    .flatMap(([host, times]) => times.map((at) => ({ host, at: Number(at) })))
    .sort((a, b) => a.at - b.at);
  // Three digits are more likely a port than the beginning of an id.
  const words = new Set(moves.flatMap((move) => move.match(/\b(?!\d{3}\b)[0-9a-z]{3,}\b/g) ?? []));
  return {
    ...world.decisionsBehind([...words]),
    [SUCCESSION]: { leaders: elections.map(({ host }) => host), ...downAtElections(events, elections) },
    [PLACEMENT]: placement,
  };
}

/** An entry that a new leader commits for an earlier one has no event. It shows when its node is Ready again. */
function downAtElections(
  events: readonly TraceEvent[],
  elections: readonly { at: number }[],
): Record<string, string[]> {
  const states = new Map<string, string>();
  const down: Record<string, string[]> = {};
  for (const event of events) {
    if (event.kind !== 'node.state' || event.data.hostname === null) continue;
    const { hostname, from, state } = event.data;
    if (from === 'down' && states.get(hostname) !== 'down')
      (down[DOWN_AT + elections.filter(({ at }) => at * 1000 <= event.at).length] ??= []).push(hostname);
    states.set(hostname, state);
  }
  return down;
}

async function savedOpening(
  start: Start,
  clients: SavedSession['inputs'],
  platform: SandboxPlatform,
): Promise<Opening> {
  const travel = new TimeTravel(start, platform.createWorld(start));
  const { world, recording } = travel.branch;
  for (const { at: _at, after: _after, ...input } of clients) recording.apply(world, input);
  return { moment: await encodeLink(saveSession(start, travel)) };
}
