/** Turns a remedy (the steps that fix a finding, see `remedy.ts`) into translated sentences. */

import { t } from '@lingui/core/macro';
import { code } from '../wording.ts';
import { commandLine, type Remedy, type RemedyCommand, type RemedyStep, stepsOf } from './remedy.ts';
import { sentences } from './words.ts';

/** Several faults can ask for the same step, which is said once. */
export function remedyText(remedy: Remedy): string {
  const distinct = new Map(stepsOf(remedy).map((step) => [JSON.stringify(step), step]));
  return sentences(...[...distinct.values()].map(stepText));
}

function stepText(step: RemedyStep): string {
  if (typeof step === 'string') return step;
  const node = ('node' in step && step.node) || '';
  switch (step.is) {
    case 'command':
      return commandText(step);
    case 'power-on':
      return t`Power on ${node}: \`docker-machine start ${node}\`.`;
    case 'start-daemon':
      return t`Start the daemon on ${node}: \`sudo systemctl start docker\`. If that fails, check /etc/docker/daemon.json.`;
    case 'resume-daemon':
      return t`Resume the daemon on ${node}: \`sudo pkill -CONT dockerd\`.`;
    case 'reconnect':
      return t`Reconnect ${node}.`;
    case 'restore-links':
      return node ? t`Restore the links to ${node}.` : t`Restore the links.`;
    case 'open-port': {
      const { port, by } = step;
      if (by === 'ufw') return t`Allow port ${port} in ufw on ${node}. If a rule denies it, delete that rule.`;
      return sentences(
        t`Open port ${port} on ${node}.`,
        by && t`The first rule that matches decides, so delete one that drops it, or insert yours with \`-I\`.`,
      );
    }
    case 'free-disk':
      return t`Free space on ${node}.`;
    case 'speed-up-disk':
      return t`Give ${node} a faster disk, or stop whatever else keeps its disk busy.`;
    case 'set-clock':
      return t`Correct the clock of ${node}.`;
    case 'await-election':
      return t`Wait for the election. If half of the managers or more are out of reach, bring them back first.`;
    case 'restore-quorum':
      return t`Restore the quorum first.`;
    case 'force-new-cluster':
      return t`Run \`docker swarm init --force-new-cluster\` on a manager that is left.`;
  }
}

function commandText(step: RemedyCommand): string {
  const [line, host] = [code(commandLine(step)), step.host];
  const command = host ? t`${line} on ${host}` : line;
  switch (step.when) {
    case undefined:
      return t`Run ${command}.`;
    case 'advice-followed':
      return t`Then run ${command}.`;
    case 'node-down':
      return t`Once it is Down, run ${command}.`;
    case 'node-suits':
      return t`Once an available node suits the service and nothing else is wrong with it, start over with ${command}.`;
    case 'wanted':
      return t`To use it again, run ${command}.`;
    case 'giving-up':
      return t`To give up, run ${command}.`;
  }
}
