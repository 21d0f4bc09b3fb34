/** Replays a student's recorded inputs on the cluster of a graded challenge, and evaluates the goals meanwhile. */

import type { Micros } from '../../protocol/events.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import { copySandbox, type Sandbox } from '../../sandbox/copy/sandbox.ts';
import { type OnProgress, Slices } from '../../sandbox/replay/slices.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import { usesAny } from '../format/check.ts';
import type { Step } from '../format/lesson.ts';
import { type StepState, StepWatch } from '../goals/step-watch.ts';
import { runTrial } from '../trials/trials.ts';
import { SeparateConnections } from './separate-connections.ts';

type TypedInput = Extract<RecordedInput, { kind: 'typed' }>;

/** The microseconds between two evaluations of the goals. `frequent` is the same as in `npm run lesson`. */
const INTERVAL = { frequent: 200_000, rare: 5_000_000 } as const;
/** Virtual seconds after which a command that is run again for its output gets Ctrl-C. */
const COMMAND_SECONDS = 30;
const COLUMNS = 120;

export interface ChallengeRun {
  sandbox: Sandbox;
  /** The student's inputs, with their times in this run. */
  inputs: readonly RecordedInput[];
  /** The times at which the goals are checked in full. The last is the end of the run. */
  checkTimes: readonly Micros[];
  playTo(until: Micros): void;
  onProgress: OnProgress;
}

const goalsUse = ({ goals = [] }: Step, ...fields: string[]): boolean =>
  goals.some(({ check }) => usesAny(check, fields));

/** Returns true if the goals depend on brief states, which the `rare` interval could miss. */
export const needsFrequentChecks = (step: Step): boolean => goalsUse(step, 'ever', 'held');

/** Plays the whole run. Returns the goals when they were first all met, or else at the end. */
export async function playChallenge(step: Step, run: ChallengeRun, checksFrequently: boolean): Promise<StepState> {
  const { sandbox, checkTimes } = run;
  const { world, platform } = sandbox;
  world.takeEvents();
  const watch = new StepWatch({ ...step, hints: [] }, world.snapshot(), undefined, world.earlier);
  const typed = run.inputs.filter((input) => input.kind === 'typed');
  const outputs = goalsUse(step, 'printed') ? new OutputReplayer(sandbox) : null;
  const end = checkTimes.at(-1)!;
  // The goals are also evaluated 1 µs before each fault, which can end a state that the student's page has seen.
  const sampleTimes = [...checkTimes, ...run.inputs.flatMap(({ kind, at }) => (kind === 'fault' ? [at - 1] : []))];
  const slices = new Slices(platform, run.onProgress, end - world.now, run.inputs);
  // `Slices.advance` gives up if its callback returns false, and this replay never does.
  const playTo = (until: Micros): boolean => {
    run.playTo(until);
    return true;
  };
  const connections = world.earlier.includes('separateConnections') ? new SeparateConnections() : null;
  let solvedState: StepState | null = null;
  let now = world.now;
  do {
    // Playing to a time applies its inputs. So the loop stops 1 µs before a command, and notes it ahead of its effects.
    while (typed[0] && typed[0].at <= now + 1) {
      const input = typed.shift()!;
      watch.noteCommand(input.host, input.command);
      if (outputs && !solvedState) watch.noteOutput(input.host, await outputs.of(input));
    }
    // Each turn advances by one interval, but stops early for the next command or sample time.
    const stops = [typed[0] ? typed[0].at - 1 : end, ...sampleTimes.filter((at) => at > now)];
    now = Math.min(end, now + INTERVAL[checksFrequently ? 'frequent' : 'rare'], ...stops);
    // `advance` plays in strides and yields between them, but leaves the last stride before `now` to its caller.
    await slices.advance(world, now, playTo);
    run.playTo(now);
    if (!solvedState) {
      const snapshot = world.snapshot();
      const events = world.takeEvents().map((event) => connections?.asRecorded(event, snapshot) ?? event);
      watch.observe(snapshot, events);
      if (checksFrequently || checkTimes.includes(now)) await watch.runTrials((check) => runTrial(check, sandbox));
      if (watch.state.done) solvedState = watch.state;
    }
  } while (now < end || typed.length > 0);
  return solvedState ?? watch.state;
}

/** Reproduces the output of commands on a copy of the cluster. A recording stores none, since it could be forged. */
class OutputReplayer {
  readonly #sandbox: Sandbox;
  /** The runner of the previous command, with the shell variables and files that earlier commands have left. */
  #runner: CommandRunner;

  constructor(sandbox: Sandbox) {
    this.#sandbox = sandbox;
    this.#runner = sandbox.runner;
  }

  async of({ host, command }: TypedInput): Promise<string> {
    const { runner } = copySandbox({ ...this.#sandbox, runner: this.#runner }, { keepsShells: true });
    if (!runner.host(host)) return '';
    this.#runner = runner;
    return `${(await runner.run(host, command, COLUMNS, COMMAND_SECONDS)).screen.join('\n')}\n`;
  }
}
