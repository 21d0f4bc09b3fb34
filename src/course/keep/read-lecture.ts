/** Turns a saved history into the chapters of a lesson. README.md has the design. */
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import type { Lecture, Opening } from '../../protocol/kept-lecture.ts';
import type { Start } from '../../protocol/start.ts';
import { countUserInputs } from '../../sandbox/history/ambient-clients.ts';
import { TimeTravel } from '../../sandbox/history/time-travel.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { withTime } from '../format/move.ts';
import { chaptersOf } from './chapters.ts';
import { observeClass } from './class-run.ts';
import { clusterStateOf } from './cluster-state.ts';
import { decisionsToKeep } from './decisions-to-keep.ts';
import { actionsIn } from './lecture-actions.ts';

/**
 * The lesson gets its words from `masked`. `played` is the same history in the form that replays as the class saw it,
 * which may take its private values. `world` is where its replay has ended, which is no earlier than the history does.
 */
export async function readLecture(
  masked: SavedSession,
  played: SavedSession,
  platform: SandboxPlatform,
  yieldIfDue: () => Promise<void>,
): Promise<{ lecture: Lecture; world: World }> {
  const { actions: all, remarks } = actionsIn(masked.inputs, new Set(masked.outcome?.rejected));
  const { decisions: _decisions, ...start } = masked.start;
  const isNamed = deepEqual({ ...scenarioNamed(start.name), title: '' }, { ...start, title: '' });
  // A lesson starts a scenario's plain clients by itself, and a saved session has them inside.
  const [first] = masked.inputs;
  const clients = first?.kind === 'load-start' && countUserInputs([first]) === 0 ? first : null;
  const actions = clients ? all.slice(1) : all;
  const setup = clients?.order.visitors && {
    setup: [withTime(`visitors ${clients.order.perSecond}`, clients.at)],
  };

  const world = platform.createWorld({ ...played.start, earlier: played.earlier ?? [] });
  const { observed, unsteady } = await observeClass(played, actions, world, yieldIfDue);
  const chapters = chaptersOf(observed, remarks);
  const moves = chapters.flatMap((chapter) => chapter.moves);
  const lecture: Lecture = {
    opening: isNamed ? { start: start.name, ...setup } : await savedOpening(start, clients ? [clients] : [], platform),
    decisions: decisionsToKeep(world, moves, unsteady),
    chapters,
    actions: observed.filter(({ move, url }) => move !== null || url).length,
    end: clusterStateOf(world),
    endsAt: world.now,
    unsteady,
    printed: observed.flatMap(({ move, action, printed }) =>
      move && printed ? { move, at: action.at, kind: printed } : [],
    ),
  };
  return { lecture, world };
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
