/**
 * Repairs a command line that has gone wrong. The findings suggest corrections, and each is run on a copy of the
 * simulation and of the shell. Only a line that works there is returned. The original is untouched.
 */
import { correctionsOf } from '../../diagnosis/findings/corrections.ts';
import { placesOf } from '../../diagnosis/findings/line-edits.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import type { Correction, LineRepair } from '../../protocol/line-repair.ts';
import type { TypedCommand } from '../commands/command-runner.ts';
import { copySandbox, type Sandbox, steppable } from '../copy/sandbox.ts';
import { SECOND } from '../copy/trial.ts';
import type { World } from '../simulation/world.ts';
import { diagnose } from '../simulation/world-diagnosis.ts';

/** A command that runs for this long without trouble, such as `logs -f`, has worked. */
const HORIZON: Micros = 30 * SECOND;
/** After a detached command, tasks get this long to be rejected or to fail. */
const AFTERMATH: Micros = 5 * SECOND;
const STEP: Micros = SECOND / 2;
/** Docker reports one mistake at a time, so a line with several takes several trials. */
const MAX_TRIALS = 6;
/** After this much wall time, the user has moved on. */
const MAX_WALL_MS = 8000;
const COLUMNS = 200;

/** A line that has been repaired, and the wrong words that it no longer has. */
interface Repaired {
  line: string;
  corrections: { correction: Correction; word: string }[];
}

/** `since` is when the line was entered. Resolves to null if no finding blames a word of it. */
export async function repairLine(sandbox: Sandbox, typed: TypedCommand, since: Micros): Promise<LineRepair | null> {
  const { world, platform } = sandbox;
  const line = typed.command;
  const corrections = correctionsOf(findingsSince(world, since), line);
  if (corrections.length === 0) return null;
  const deadline = platform.wallNow() + MAX_WALL_MS;
  const tried = new Set([line]);

  async function firstThatWorks(wrongLine: string, candidates: readonly Correction[]): Promise<Repaired | null> {
    for (const correction of candidates) {
      const { repaired: command, from, to } = correction;
      if (!command || tried.has(command) || tried.size > MAX_TRIALS) continue;
      tried.add(command);
      const { works, next } = await tryLine(sandbox, { ...typed, command }, deadline);
      const rest = works ? { line: command, corrections: [] } : await firstThatWorks(command, next);
      if (rest) return { ...rest, corrections: [{ correction, word: wrongLine.slice(from, to) }, ...rest.corrections] };
    }
    return null;
  }

  // While Raft's messages are held, every change would wait, and so seem to work.
  const canTry = !world.isLarge && !world.snapshot().raftHold;
  const found = canTry ? await firstThatWorks(line, corrections) : null;
  const [first, ...later] = found?.corrections ?? [];
  const wrong = [
    first?.correction ?? corrections[0]!,
    ...later.flatMap(({ word }) => placesOf(line, word).slice(0, 1)),
  ];
  return { line, wrong: wrong.map(({ from, to }) => ({ from, to })), repaired: found?.line ?? null };
}

const findingsSince = (world: World, since: Micros): Finding[] =>
  diagnose(world, world.snapshot()).findings.filter((finding) => finding.since >= since);

/** `next` corrects a further mistake, if the line was refused. */
async function tryLine(
  sandbox: Sandbox,
  { host, command, shell }: TypedCommand,
  deadline: number,
): Promise<{ works: boolean; next: Correction[] }> {
  const copy = copySandbox(sandbox);
  const { world, runner, platform } = copy;
  const steps = steppable(copy);
  const [known, oldFailure] = [new Set(findingsSince(world, 0).map(({ id }) => id)), world.snapshot().commands?.failed];
  // The copy's own failures are told from the original's by their time.
  await steps.step(1);
  const began = world.now;
  const ownShell = runner.createShell(host, shell);
  const running = ownShell && runner.start(host, command, COLUMNS, undefined, { isTyped: true, ownShell });
  if (!running) return { works: false, next: [] };
  let exit: number | undefined;
  let end = began + HORIZON;
  void running.ended.then((result) => {
    exit = result.exit;
    end = world.now + (exit === 0 ? AFTERMATH : 0);
  });
  while (world.now < end && platform.wallNow() < deadline) await steps.step(STEP);
  const findings = findingsSince(world, began);
  const next = correctionsOf(findings, command);
  const failure = world.snapshot().commands?.failed;
  const isRefused = Boolean(exit) || (Boolean(failure) && failure?.at !== oldFailure?.at);
  const hasTrouble = findings.some(
    ({ id, code, severity }) => code === 'command-waiting' || (severity === 'problem' && !known.has(id)),
  );
  const works = world.now >= end && !isRefused && !hasTrouble && next.length === 0;
  running.interrupt();
  await runner.driver.settle(running.ended, world.now + SECOND);
  // Other corrections would remove or update something that only this copy has.
  const refusals = findings.filter(({ code }) => code === 'command-refused' || code === 'request-failed');
  return { works, next: correctionsOf(refusals, command) };
}
