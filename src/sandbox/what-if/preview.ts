/**
 * Previews a command by running it for some virtual seconds on a copy of the simulation and of the shell. The result
 * describes what changed and lists the tasks that would stop and start. The real simulation, its random streams and its
 * recording are untouched.
 */

import { assessTasks } from '../../diagnosis/assessment/assess.ts';
import type { Preview, PreviewVerdict } from '../../protocol/preview.ts';
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { ENDED_STATES } from '../../protocol/snapshot.ts';
import { CancelSource } from '../../shell/os/cancel.ts';
import type { InputStream } from '../../shell/process.ts';
import { Screen } from '../../shell/text/screen.ts';
import type { TypedCommand } from '../commands/command-runner.ts';
import { holdRefusal } from '../copy/hold-refusal.ts';
import { copySandbox, type Sandbox, steppable } from '../copy/sandbox.ts';
import { Observer } from '../observer/observer.ts';
import { diagnose } from '../simulation/world-diagnosis.ts';
import {
  type Forecast,
  failureVerdict,
  harmlessVerdict,
  stopVerdicts,
  unfinishedVerdict,
  verdictsOf,
} from './preview-verdicts.ts';

/** An election takes up to twenty seconds, and a dead node is detected after fifteen. */
const HORIZON_SECONDS = 30;
/** The wall-time limit. A large cluster's preview is cut short, because the user is waiting. */
const MOST_WALL_MS = 2500;
const STEP = 250_000;
const COLUMNS = 400;

export async function previewCommand(sandbox: Sandbox, { host, command, shell }: TypedCommand): Promise<Preview> {
  const { world, platform } = sandbox;
  const before = world.snapshot();
  if (before.raftHold)
    return { host, command, seconds: 0, verdicts: [{ text: holdRefusal(), grave: true }], goes: [], comes: [] };
  const previewed = observedCopy(sandbox, before);
  const { copy } = previewed;
  // A cluster that is not at rest changes without the command too, which a second copy shows.
  const control = diagnose(world, before).findings.some(({ severity }) => severity !== 'note')
    ? observedCopy(sandbox, before)
    : null;
  const { driver } = copy.runner;
  const ownShell = copy.runner.createShell(host, shell);
  if (!ownShell) throw new Error(`no host is named ${host}`);
  const screen = new Screen(COLUMNS);
  const stderr = { closed: false, terminal: null, write: (text: string) => screen.write(text) };
  const cancel = new CancelSource();
  let [hasEnded, hasFailed] = [false, false];
  // Every prompt is answered with yes.
  const io = { stdin: alwaysYes(), stdout: { ...stderr, write: () => undefined }, stderr, signal: cancel.signal };
  const ended = ownShell.execute(command, io).then((status) => {
    hasEnded = true;
    hasFailed = status !== 0 && !cancelled(status);
  });
  driver.touch();
  const end = before.now + HORIZON_SECONDS * 1_000_000;
  const deadline = platform.wallNow() + MOST_WALL_MS;
  const textOf = ({ text }: PreviewVerdict): string => text;
  const changes = (): PreviewVerdict[] => onlyIn(previewed, control, verdictsOf, textOf);
  let isRefused: boolean | undefined;
  while (copy.world.now < end && platform.wallNow() < deadline && !isRefused) {
    await previewed.step();
    await control?.step();
    if (hasFailed) isRefused ??= changes().length === 0;
  }
  const forecast = previewed.forecast();
  const isUnfinished = !hasEnded;
  const { seconds } = forecast;
  const goes = onlyIn(previewed, control, goingTasks, String);
  const comes = onlyIn(
    previewed,
    control,
    comingTasks,
    ({ serviceId, slot, nodeId }) => `${serviceId} ${slot || nodeId}`,
  );
  const known = changes();
  cancel.abort();
  driver.touch();
  await driver.settle(ended, copy.world.now + 1_000_000);
  const effects = known.length > 0 || isRefused ? known : stopVerdicts(forecast, comes.length > 0 ? 0 : goes.length);
  const verdicts = [...(hasFailed ? [failureVerdict(screen.lines(), effects.length > 0)] : []), ...effects];
  return {
    host,
    command,
    seconds,
    verdicts: verdicts.length > 0 ? verdicts : [isUnfinished ? unfinishedVerdict(seconds) : harmlessVerdict(seconds)],
    goes,
    comes,
  };
}

interface ObservedCopy {
  copy: Sandbox;
  step(): Promise<void>;
  /** What has happened so far. */
  forecast(): Forecast;
}

function observedCopy(sandbox: Sandbox, before: Snapshot): ObservedCopy {
  const copy = copySandbox(sandbox);
  const [observer, steps] = [new Observer(copy.world), steppable(copy)];
  const countsBefore = observer.counts;
  return {
    copy,
    step: async () => observer.note(await steps.step(STEP)),
    forecast() {
      observer.look();
      const { outcome, counts, lows } = observer;
      const seconds = Math.round(outcome.seconds);
      return { before, after: copy.world.snapshot(), seconds, outcome, countsBefore, counts, lows };
    },
  };
}

/** Returns the results of the forecast that the control does not have. */
function onlyIn<Result>(
  previewed: ObservedCopy,
  control: ObservedCopy | null,
  resultsOf: (forecast: Forecast) => Result[],
  keyOf: (result: Result) => string,
): Result[] {
  const anyway = new Set(control ? resultsOf(control.forecast()).map(keyOf) : []);
  return resultsOf(previewed.forecast()).filter((result) => !anyway.has(keyOf(result)));
}

/** Yields a finite number of lines, because some programs read to the end. */
function alwaysYes(): InputStream {
  let left = 8;
  return { isTerminal: true, read: async () => (left-- > 0 ? 'y\n' : null) };
}

/** Returns true if the exit status comes from the preview's own Ctrl-C. */
const cancelled = (exit: number): boolean => exit === 130;

function goingTasks({ before, after }: Forecast): string[] {
  const left = new Set(liveTasks(after));
  return liveTasks(before).filter((id) => !left.has(id));
}

const liveTasks = (snapshot: Snapshot): string[] =>
  [...assessTasks(snapshot)].flatMap(([id, { live }]) => (live ? id : [])).sort();

/** Includes tasks that are still pending. */
function comingTasks({ before, after }: Forecast): TaskView[] {
  // While no manager runs, the snapshot lacks the tasks that exist.
  if (!before.quorum) return [];
  const known = new Set(before.tasks.map(({ id }) => id));
  return after.tasks.filter(
    ({ id, state, desiredState }) =>
      !known.has(id) && !ENDED_STATES.has(state) && (desiredState === 'running' || desiredState === 'ready'),
  );
}
