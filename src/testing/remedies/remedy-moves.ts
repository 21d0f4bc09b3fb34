/** Turns a remedy (the problem list's advice) into moves that a test can play, such as `!power-on node2`. */
import {
  commandLine,
  type RemedyCommand,
  type RemedyStep,
  type Repair,
} from '../../diagnosis/words/findings/remedy.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** Long enough for an election, and for the leader to give up on a node. */
const UNTIL_DOWN = 'wait 60';

/** Leaves out the steps that need a person's judgement: advice in prose, and the commands that depend on it. */
export function remedyMoves(remedy: readonly RemedyStep[], snapshot: Snapshot): string[] {
  const steps = remedy.filter((step) => typeof step !== 'string');
  if (steps[0]?.is === 'restore-quorum') return [];
  return steps.flatMap((step) => (step.is === 'command' ? commandMoves(step) : repairMoves(step, snapshot)));
}

function commandMoves(step: RemedyCommand): string[] {
  if (step.when === 'advice-followed' || step.when === 'node-suits') return [];
  // Adds `-d`, because an attached command would wait for ever if the service has another problem too.
  const move = `${step.host ?? '{{leader}}'}: ${commandLine(step).replace(/^docker service \w+/, '$& -d')}`;
  return step.when === 'node-down' ? [UNTIL_DOWN, move] : [move];
}

function repairMoves(step: Repair, { machines }: Snapshot): string[] {
  switch (step.is) {
    case 'power-on':
      return [`!power-on ${step.node}`];
    case 'start-daemon':
      return [`${step.node}: sudo systemctl start docker`];
    case 'resume-daemon':
      return [`${step.node}: sudo pkill -CONT dockerd`];
    case 'reconnect':
      return [`!cable-mend ${step.node}`];
    case 'restore-links':
      return step.node ? [`!links-mend ${step.node}`] : machines.map(({ name }) => `!links-mend ${name}`);
    case 'open-port':
      return [`!port-open ${step.node} ${step.port}`];
    case 'free-disk':
    case 'speed-up-disk':
      return [`!disk-mend ${step.node}`];
    case 'set-clock':
      return [`!clock-mend ${step.node}`];
    case 'force-new-cluster': {
      const left = machines.find(({ role, power, raft }) => role === 'manager' && power && raft);
      return left ? [`${left.name}: docker swarm init --force-new-cluster`] : [];
    }
    case 'await-election':
    case 'restore-quorum':
      return [];
  }
}
