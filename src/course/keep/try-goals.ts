/** Derives a chapter's goals from its outcome, and tries them on copies of the cluster. */
import { t } from '@lingui/core/macro';
import { deepEqual } from '../../lib/deep-equal.ts';
import { quoteForTrace } from '../../lib/text/quoting.ts';
import type { GoalFault, TriedGoals } from '../../protocol/kept-lecture.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { saveShell } from '../../shell/saved-shell.ts';
import { serviceCommand } from '../../stacks/recreate/swarm-commands.ts';
import type { Goal } from '../format/lesson.ts';
import { parseMove } from '../format/move.ts';
import { proposeGoals } from '../goals/propose-goals.ts';
import { STEP_TIMEOUT_SECONDS } from '../playtest/play-lesson.ts';
import type { StepPlayer } from '../playtest/step-player.ts';
import { clusterStateOf } from './cluster-state.ts';
import { dockerCallsIn } from './docker-calls.ts';
import { hintsFor } from './exercise-hints.ts';
import { settingOf } from './service-options.ts';
import { specGoals, storeOf } from './spec-goals.ts';

/** `start` stands at the chapter's beginning, and is only copied. `end` is the cluster after the chapter. */
export async function tryGoals(
  start: StepPlayer,
  end: World,
  moves: readonly string[],
  isExercise: boolean,
): Promise<TriedGoals> {
  const [before, after] = [storeOf(start.world), storeOf(end)];
  const specs = before && after ? specGoals(before, after) : { goals: [], unchecked: [] };
  const goals = [
    // Docker makes up the name of a container that was given none.
    ...proposeGoals(start.world.snapshot(), end.snapshot()).filter(
      ({ check }) => !('container' in check) || moves.some((move) => move.includes(check.container ?? '')),
    ),
    ...specs.goals,
  ];
  const unchecked = [...specs.unchecked, ...uncheckedIn(moves)];
  const preparation = isExercise ? preparationFor(start.sandbox.runner, moves) : [];
  const failed = (fault: GoalFault): TriedGoals => ({ goals, unchecked, hints: [], fault, preparation, needed: 0 });
  if (goals.length === 0) return failed({ is: 'none' });
  const solved = await attempt(start, goals, moves);
  if (!solved.wasDone) return failed({ is: 'unmet' });
  if ((await attempt(start, goals, [])).wasDone) return failed({ is: 'idle' });
  const needed: string[] = [];
  for (const [index, move] of isExercise ? moves.entries() : []) {
    if (parseMove(move).kind === 'wait') continue;
    const partly = await attempt(start, goals, moves.toSpliced(index, 1));
    if (!partly.wasDone) needed.push(move);
    else if (!deepEqual(outcomeOf(partly.world), outcomeOf(solved.world))) return failed({ is: 'loose', move });
  }
  const namesIn = (world: World): string[] => world.snapshot().services.map(({ name }) => name);
  const existing = namesIn(start.world);
  const created = namesIn(end).filter((name) => !existing.includes(name));
  // Where two commands do the same, neither is needed by itself.
  const hints = isExercise ? hintsFor(needed.length > 0 ? needed : moves, created) : [];
  // A line that sets a variable or writes a file is needed only by the teacher's own commands.
  const acting = needed.filter((move) => parseMove(move).kind !== 'command' || dockerCallsIn([move]).length > 0);
  return { goals, unchecked, hints, fault: null, preparation, needed: acting.length };
}

/** Of these objects, the goals check only the name, and the flags that are listed. */
const NAMED_ONLY: Readonly<Record<string, readonly string[]>> = {
  'docker run': ['--name', '--detach'],
  'docker container run': ['--name', '--detach'],
  'docker volume create': [],
  'docker network create': ['--driver', '--attachable', '--internal', '--opt'],
  'docker secret create': [],
  'docker config create': [],
};

function uncheckedIn(moves: readonly string[]): string[] {
  const settings = dockerCallsIn(moves).flatMap(({ command, flags }) => {
    const checked = NAMED_ONLY[command];
    if (!checked) return [];
    const others = flags.filter((flag) => !checked.includes(flag)).map((flag) => settingOf(command, flag));
    return command.endsWith(' run') ? [t`the image and the command of ${command}`, ...others] : others;
  });
  return [...new Set(settings)];
}

/** Returns the commands that bring a new shell on each of the moves' hosts to where the earlier chapters have left it. */
function preparationFor(runner: CommandRunner, moves: readonly string[]): string[] {
  const hosts = new Set(moves.map(parseMove).flatMap((move) => (move.kind === 'command' ? move.host : [])));
  return [...hosts].flatMap((host) => {
    const [shell, fresh] = [runner.scriptShell(host), runner.createShell(host)];
    if (!shell || !fresh) return [];
    const [{ cwd, variables }, atLogin] = [saveShell(shell), saveShell(fresh)];
    const own = variables.filter(
      ([name, value]) =>
        !SET_BY_SHELL.test(name) && !atLogin.variables.some((other) => other[0] === name && other[1] === value),
    );
    const commands = [
      ...(cwd === atLogin.cwd ? [] : [`cd ${quoteForTrace(cwd)}`]),
      ...own.map(([name, value, isExported]) => `${isExported ? 'export ' : ''}${name}=${quoteForTrace(value)}`),
    ];
    return commands.length > 0 ? `${host}: ${commands.join('; ')}` : [];
  });
}

const SET_BY_SHELL = /^(_|COLUMNS|LINES|PWD|OLDPWD|PIPESTATUS|REPLY|OPTIND|BASH_\w+)$/;

/** Plays the moves as a student would, and gives the goals time. */
async function attempt(start: StepPlayer, goals: readonly Goal[], moves: readonly string[]): Promise<StepPlayer> {
  const player = start.fork();
  player.watch({ title: '', text: [], goals });
  await player.runTrials();
  for (const move of moves) await player.playIfPossible(parseMove(move));
  await player.passUntilDone(STEP_TIMEOUT_SECONDS);
  return player;
}

/** The state that the commands have set, in more detail than the goals check it. */
function outcomeOf(world: World): unknown {
  const store = storeOf(world);
  const { links = [], machines } = world.snapshot();
  return {
    // The counts of running tasks are left to the goals, because they change from moment to moment in a crash loop.
    state: Object.entries(clusterStateOf(world, { placement: false }))
      .filter(([name]) => !name.startsWith('service '))
      .sort(),
    services: store?.services.map(({ Spec }) => serviceCommand(Spec, store.networks)).sort(),
    cut: links.filter(({ cut }) => cut).map(({ from, to }) => `${from} ${to}`),
    closed: machines.map(({ closedPorts }) => closedPorts),
  };
}
