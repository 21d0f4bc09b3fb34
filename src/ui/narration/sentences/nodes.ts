/** Sentences for hosts, daemons, node objects and agents. */
import { t } from '@lingui/core/macro';
import { settingPhrase } from '../../../diagnosis/words/change-summary.ts';
import { nodeStateText } from '../../../diagnosis/words/docker-terms.ts';
import { sessionEndText } from '../../../diagnosis/words/reasons.ts';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import { captionLines } from '../../../diagnosis/words/wording.ts';
import type { NodePayloads } from '../../../protocol/event-payloads.ts';
import type { SentenceTable } from '../event-subjects.ts';

const availabilityEffects = {
  active: t`It can get new tasks whenever its status is Ready.`,
  pause: t`It keeps its tasks but gets no new ones.`,
  drain: t`The leader orders its tasks to shut down, except those of jobs, and gives it no new ones.`,
};

export const nodeSentences: SentenceTable<NodePayloads> = {
  'machine.power-on': (_, { host }) => captionLines(t`${host} is booting.`),
  'machine.power-off': (_, { host }) => captionLines(t`${host} lost power.`),
  'daemon.started': (_, { host }) => captionLines(t`The Docker daemon on ${host} started.`),
  'daemon.stopped': (_, { host }) => captionLines(t`The Docker daemon on ${host} stopped.`),
  'daemon.paused': (_, { host }) => captionLines(t`The Docker daemon on ${host} is frozen.`),
  'daemon.resumed': (_, { host }) => captionLines(t`The Docker daemon on ${host} resumed.`),
  'disk.lost': ({ what }, { host }) =>
    captionLines(what === 'raft' ? t`${host} lost its Raft data.` : t`${host} lost everything on its disk.`),
  'disk.swarm-deleted': ({ part }, { host }) =>
    part === 'raft'
      ? captionLines(t`You deleted the Raft data in /var/lib/docker/swarm on ${host}.`)
      : captionLines(
          t`You deleted the certificate in /var/lib/docker/swarm on ${host}.`,
          t`Without it, the daemon starts outside the swarm.`,
        ),
  'disk.swarm-restored': ({ part }, { host }) =>
    part === 'raft'
      ? captionLines(t`You restored the Raft data of ${host} from a backup.`)
      : captionLines(
          t`You restored the certificate of ${host} from a backup.`,
          t`The daemon starts as the node that made the backup.`,
        ),
  'node.joined': ({ role }, { node }) =>
    captionLines(
      role === 'manager' ? t`${node} joined the swarm as a manager.` : t`${node} joined the swarm as a worker.`,
    ),
  'node.updated': ({ availability, role, labels }, { node }) => {
    const summary = labels && settingPhrase({ setting: 'labels', ...labels });
    if (summary) return captionLines(t`The leader accepted a new spec for ${node}.`, t`Changes: ${summary}.`);
    if (role)
      return captionLines(
        role.to === 'manager'
          ? t`The leader accepted the promotion of ${node}.`
          : t`The leader accepted the demotion of ${node}.`,
      );
    if (!availability) return captionLines(t`The leader accepted a new spec for ${node}.`);
    const [from, to] = [nodeStateText(availability.from), nodeStateText(availability.to)];
    return captionLines(t`The leader accepted a new spec for ${node}.`, t`Availability: ${from} → ${to}.`);
  },
  'node.removed': (_, { node }) => captionLines(t`${node} was removed from the swarm.`),
  'node.state': ({ state, message }, { node }) => {
    const status = nodeStateText(state);
    if (state === 'down')
      return captionLines(t`The leader marked ${node} as Down.`, message && t`Status message: ${message}.`);
    if (state === 'unknown')
      return captionLines(
        t`The status of ${node} is Unknown.`,
        t`A new leader marks every node that is not Down as Unknown, until the node registers with it.`,
      );
    return captionLines(t`${node} is ${status}.`);
  },
  'node.availability': (change, { node }) => {
    const availability = nodeStateText(change.availability);
    return captionLines(
      t`The availability of ${node} is now ${availability}.`,
      availabilityEffects[change.availability],
    );
  },
  'node.silent': ({ periods, period, waited, afterElection, isClockWrong }, { node, host }) => {
    const [span, each] = [spanText(waited), spanText(period)];
    const total = isClockWrong ? t`${span} by the leader’s wrong clock` : span;
    // Leaves out the period if it is over a second off what was waited. The timeout uses the period that the node
    // last received, and the setting may have changed since.
    if (!afterElection && Math.abs(waited / periods - period) > 1_000_000)
      return captionLines(
        t`No heartbeat from ${node} for ${total}.`,
        t`As leader, ${host} waits ${periods} heartbeat periods.`,
      );
    return afterElection
      ? captionLines(
          t`${node} did not register with the new leader within ${total}.`,
          t`A new leader waits twice as long as usual: ${periods} heartbeat periods of about ${each}.`,
        )
      : captionLines(
          t`No heartbeat from ${node} for ${total}.`,
          t`As leader, ${host} waits ${periods} heartbeat periods of about ${each}.`,
        );
  },
  'node.role': ({ to }, { node }) =>
    captionLines(to === 'manager' ? t`${node} was promoted to manager.` : t`${node} was demoted to worker.`),
  'node.role.changed': ({ role }, { host }) =>
    captionLines(role === 'manager' ? t`${host} now runs as a manager.` : t`${host} now runs as a worker.`),
  'agent.session': ({ manager }, { host }) => captionLines(t`${host} opened a session with ${manager}.`),
  'agent.session.closed': ({ manager, reasonCode, isAttempt }, { host }) =>
    captionLines(
      isAttempt ? t`${host} could not open a session with ${manager}.` : t`${host} lost its session with ${manager}.`,
      sessionEndText(reasonCode),
    ),
};
