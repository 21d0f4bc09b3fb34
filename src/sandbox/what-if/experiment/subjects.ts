/** Finds the cluster and the action that a question is about. */
import { t } from '@lingui/core/macro';
import { readyQuestions, swarmOf } from '../../../content/scenarios/ready-questions.ts';
import { CallError } from '../../../protocol/call-error.ts';
import { ambientOrder, DEFAULT_CLIENT_RATE } from '../../../protocol/network-call.ts';
import type { Start } from '../../../protocol/start.ts';
import type { Subject } from '../../../protocol/what-if.ts';
import { CommandRunner } from '../../commands/command-runner.ts';
import { firstCopy, refuseLarge } from '../../copy/run-copies.ts';
import type { TimeTravel } from '../../history/time-travel.ts';
import type { SandboxPlatform } from '../../simulation/platform.ts';
import { Action } from './action.ts';
import { Experiment } from './experiment.ts';
import { runLines, type Shells } from './lines.ts';

/** The user's own cluster, which is only read. */
export interface Source {
  travel: TimeTravel;
  start: Start;
  runner: CommandRunner;
  platform: SandboxPlatform;
  isCancelled(): boolean;
}

interface Staging {
  start: Start;
  setup?: readonly string[];
  action: readonly string[];
  perSecond?: number;
  only?: 'election' | undefined;
}

/** `instead` takes the place of the subject's action. Throws `CallError`. */
export async function experimentOn(
  subject: Subject,
  instead: readonly string[] | undefined,
  source: Source,
): Promise<Experiment> {
  const { travel, runner, platform, isCancelled } = source;
  if (subject.is === 'history') {
    const { recording, world } = travel.branch;
    if (!recording.complete) throw new CallError(t`This cluster's history is too long to go back to the action.`);
    refuseLarge(world);
    const inputs = recording.inputs.slice(subject.from, subject.to);
    const [first] = inputs;
    if (!first) throw new CallError(t`The action that this question is about has been undone.`);
    const before = travel.copyAt({ at: first.at, executed: first.after, inputs: subject.from });
    const action = instead ?? new Action(inputs, before, world);
    const shells: Shells = (driver) => runner.fork(driver);
    return Experiment.prepare({ trial: firstCopy(before, platform, isCancelled), action, shells, platform });
  }
  const { start, setup = [], action, only, perSecond = DEFAULT_CLIENT_RATE } = stagingOf(subject, source);
  const trial = firstCopy(platform.createWorld(start), platform, isCancelled);
  const shells: Shells = (driver) => new CommandRunner(driver, start.hosts, start.files);
  await runLines(trial, setup, shells, platform);
  if (trial.world.snapshot().services.some(({ ports }) => ports.length > 0)) trial.startLoad(ambientOrder(perSecond));
  return Experiment.prepare({
    trial,
    action: instead ?? action,
    shells,
    platform,
    isElection: only === 'election' && !instead,
  });
}

function stagingOf(subject: Exclude<Subject, { is: 'history' }>, { start, travel }: Source): Staging {
  switch (subject.is) {
    case 'scenario':
      refuseLarge(travel.branch.world);
      return { ...subject, start };
    case 'managers': {
      const swarm = { ...swarmOf(subject.managers, 0), profile: start.profile, preVote: start.preVote ?? false };
      return {
        start: swarm,
        action: swarm.hosts.slice(0, subject.killed).map(({ name }) => `!power-off ${name}`),
        only: 'election',
      };
    }
    case 'ready': {
      const { id } = subject;
      const ready = readyQuestions.find((question) => question.id === id);
      if (!ready) throw new CallError(t`There is no question “${id}”.`);
      return ready;
    }
  }
}
