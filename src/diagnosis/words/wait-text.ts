/** Says what each wait (`protocol/wait.ts`) is for. No sentence counts down, so that a caption stands still. */
import { plural, t } from '@lingui/core/macro';
import type { Wait } from '../../protocol/wait.ts';
import { shortContainerName } from './docker-terms.ts';
import { sentences } from './findings/words.ts';
import { taskName } from './names.ts';
import type { ReasonText } from './reason-text.ts';
import { code, duration, shortList } from './wording.ts';

/** `hasLeft`: the host of the node that is waited for has left the swarm. */
export function waitText(wait: Wait, hasLeft = false): ReasonText {
  const { subject, count } = wait;
  const [service, node, task] = [subject.name, wait.node ?? '', taskName(wait.name, wait.node)];
  const length = lengthText(((wait.until ?? wait.since) - wait.since) / 1e6);
  const change = 'isRollback' in wait && wait.isRollback ? t`The rollback of ${service}` : t`The update of ${service}`;
  const command = 'command' in wait ? code(wait.command) : '';
  const others = count > 1 && plural(count - 1, { one: 'One more task waits too.', other: '# more tasks wait too.' });
  const starting = sentences(t`A task stays Starting, and gets no requests, until a check passes.`, others);
  const detach = t`Ctrl-C ends only the waiting, not the change. With \`--detach\`, it does not wait.`;
  switch (wait.reason) {
    case 'restart-delay':
      return {
        symptom: t`${task} waits for the restart delay.`,
        reason: t`Swarm starts a replacement only after ${length}`,
        details: others,
      };
    case 'old-task':
      return {
        symptom: t`${task} waits for the task that it replaces.`,
        reason: t`Swarm gives the old task up to ${length} to stop`,
        details: others,
      };
    case 'new-task':
      return { symptom: t`${change} waits for a new task to run.`, reason: t`It has no time limit`, details: others };
    case 'update-turn':
      return {
        symptom: plural(count, {
          one: `${change} has yet to reach one task.`,
          other: `${change} has yet to reach # tasks.`,
        }),
        reason: t`Swarm replaces tasks in batches`,
      };
    case 'update-delay':
      return { symptom: t`${change} is waiting.`, reason: t`Swarm waits for ${length} after each batch of tasks` };
    case 'update-monitor':
      return {
        symptom: t`${change} has replaced its tasks, but is not completed.`,
        reason: t`Swarm first monitors the new tasks for ${length}`,
      };
    case 'job-turn':
      return {
        symptom: plural(count, {
          one: `One task of ${service} waits for its turn.`,
          other: `# tasks of ${service} wait for their turn.`,
        }),
        reason: t`The job starts another task only when a running one has completed`,
        advice: t`An update ignores that option, so remove the job and create it again.`,
      };
    case 'allocation':
      return { symptom: t`${task} is still New.`, reason: t`It waits for an address or a port`, details: others };
    case 'eligible-node':
      return { symptom: t`${task} is still Pending.`, reason: t`It waits for an eligible node`, details: others };
    case 'heartbeat':
      return {
        symptom: t`The leader is waiting for a heartbeat from ${node}.`,
        reason: t`The leader marks a node as Down only after ${length} of silence`,
        details: t`Until then, none of its tasks is replaced.`,
        advice: t`A shorter period applies to a node only from its next heartbeat.`,
      };
    case 'root-rotation':
      return {
        symptom: hasLeft
          ? t`The rotation of the root certificate cannot finish while an old entry of ${node} remains.`
          : t`The rotation of the root certificate cannot finish without ${node}.`,
        reason: t`Every node in the list has to renew its certificate`,
        command: "docker info --format '{{.Swarm.Cluster.RootRotationInProgress}}'",
        advice: hasLeft ? t`Remove that entry.` : t`Bring ${node} back, or remove its entry.`,
      };
    case 'demotion': {
      const managers = shortList(wait.unreachable);
      return {
        symptom: t`The demotion of ${node} has not taken effect.`,
        reason: t`The leader removes a manager only if a majority of the remaining ones is reachable`,
        details: plural(wait.unreachable.length, {
          one: `${managers} is Unreachable.`,
          other: `${managers} are Unreachable.`,
        }),
        advice: t`Bring back or demote the Unreachable managers. The leader keeps trying.`,
      };
    }
    case 'last-manager':
      return {
        symptom: t`The demotion of ${node} has not taken effect.`,
        reason: t`It is the last manager, and a swarm needs one`,
        advice: t`To withdraw the demotion, run \`docker node promote ${node}\`.`,
      };
    case 'tcp-backoff': {
      const sender = subject.name;
      return {
        symptom: t`The connection from ${sender} to ${node} waits, although the link works again.`,
        reason: t`TCP has backed off to ${length} between its attempts to resend`,
        details: t`It doubles that pause after each lost attempt, up to two minutes.`,
      };
    }
    case 'image-pull':
      return { symptom: t`${task} waits for its image.`, reason: t`${node} is pulling it`, details: others };
    case 'first-check':
      return {
        symptom: t`${task} has not had a health check yet.`,
        reason: t`Docker runs the first health check only after ${length}`,
        details: starting,
        advice: t`A \`--health-start-period\` makes Docker check every 5 s at first.`,
      };
    case 'check-result':
      return {
        symptom: t`A health check of ${task} is still running.`,
        reason: t`A check times out only after ${length}`,
        details: others,
      };
    case 'start-period':
      return {
        symptom: t`${task} has not passed its health check yet.`,
        reason: t`Failed health checks do not count during the first ${length}`,
        details: starting,
      };
    case 'health-retries':
      return {
        symptom: t`${task} fails its health check, but is not replaced yet.`,
        reason: t`It takes about ${length} until enough health checks in a row have failed`,
        details: others,
      };
    case 'stop-grace':
      return stopText(wait, length);
    case 'convergence':
      return {
        symptom: t`${command} is still waiting for the tasks of ${service}.`,
        reason: t`It has no time limit`,
        advice: detach,
      };
    case 'down-node':
      return {
        symptom: t`${command} is waiting for a task of ${service} on ${node}.`,
        reason: t`${node} is Down, but the client counts its task and has no time limit`,
        advice: [t`Bring ${node} back, or remove its entry.`, detach],
      };
    case 'verification':
      return {
        symptom: t`${command} is waiting, although the tasks of ${service} run.`,
        reason: t`The client verifies for ${length} that they are stable`,
        advice: detach,
      };
  }
}

/** The reason why a manager is out of contact after a repair. */
export const backoffText = (): string =>
  t`The links work, but TCP backed off during the outage, and has yet to resend.`;

function stopText(
  { name, node: host, signal, isRemoved, isFinishing, hasShellInFront }: Wait<'stop-grace'>,
  length: string,
): ReasonText {
  const [container, node] = [shortContainerName(name), host ?? ''];
  const common = {
    reason: t`Docker waits for up to ${length}, the grace period, and then kills it`,
    command: 'docker ps',
    host: node,
  };
  if (isFinishing)
    return { ...common, symptom: t`${container} on ${node} has got ${signal}, and is finishing its requests.` };
  return {
    ...common,
    symptom: isRemoved
      ? t`The removed task ${container} on ${node} has not exited on ${signal}.`
      : t`${container} on ${node} has not exited on ${signal}.`,
    advice: hasShellInFront
      ? t`The signal went to the shell that started the program, and a shell does not pass it on by itself. Write \`exec\` before the command that starts the program.`
      : t`The program may still be finishing. Process 1 of a container ignores a signal that it has no handler for. Add a handler, or use \`--init\`. If the program does get the signal, it may expect another \`--stop-signal\`.`,
  };
}

/** Rounds the length of a wait, which can vary a little while it lasts. */
function lengthText(seconds: number): string {
  if (seconds < 120) return duration(seconds < 3 ? Math.round(seconds * 10) / 10 : Math.round(seconds));
  return seconds < 7200 ? `${Math.round(seconds / 60)}\u00a0min` : `${Math.round(seconds / 3600)}\u00a0h`;
}
