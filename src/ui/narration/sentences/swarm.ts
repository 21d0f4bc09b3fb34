/** Sentences for membership, settings, certificates, keys, secrets and configs. */
import { plural, t } from '@lingui/core/macro';
import { rotationText, settingChanges } from '../../../diagnosis/words/cluster-settings.ts';
import { captionLines } from '../../../diagnosis/words/wording.ts';
import type { SwarmPayloads } from '../../../protocol/event-payloads.ts';
import type { SentenceTable } from '../event-subjects.ts';

export const swarmSentences: SentenceTable<SwarmPayloads> = {
  'swarm.init': (_, { host }) => captionLines(t`${host} initialised a swarm.`),
  'swarm.join': (_, { host }) => captionLines(t`${host} is joining the swarm.`),
  'swarm.leave': ({ isRefused }, { host }) =>
    captionLines(isRefused ? t`${host} could not join as a manager.` : t`${host} left the swarm.`),
  'swarm.force-new-cluster': (_, { host }) =>
    captionLines(t`${host} forced a new cluster and is its only manager.`, t`Services, tasks and nodes are kept.`),
  'swarm.locked': (_, { host }) =>
    captionLines(t`${host} is locked.`, t`It cannot rejoin until you run docker swarm unlock on it.`),
  'swarm.unlock': (_, { host }) => captionLines(t`${host} was unlocked.`),
  'swarm.expired': (_, { host }) =>
    captionLines(
      t`By its own clock, the certificate of ${host} has expired.`,
      t`If that clock is right, it must leave the swarm and join again.`,
    ),
  'manager.unlock-key': ({ locks }, { host }) =>
    locks
      ? captionLines(t`${host} turned autolock on.`, t`It will need the unlock key after a restart.`)
      : captionLines(t`${host} turned autolock off.`),
  'cluster.updated': (data) =>
    captionLines(t`The swarm was updated.`, ...data.rotated.map(rotationText), ...settingChanges(data)),
  'ca.rotation.started': () => captionLines(t`A root CA rotation started.`, t`Every node needs a new certificate.`),
  'ca.rotation.asked': ({ nodes }) =>
    captionLines(
      plural(nodes, {
        one: 'The leader asked # node to renew its certificate.',
        other: 'The leader asked # nodes to renew their certificates.',
      }),
    ),
  'ca.rotation.completed': () => captionLines(t`The root CA rotation is complete.`, t`Both join tokens have changed.`),
  'certificate.due': (_, { host }) =>
    captionLines(t`${host} is renewing its certificate.`, t`More than half of its validity period has passed.`),
  'certificate.root': (_, { host }) => captionLines(t`${host} trusts the new root CA.`),
  'node.certificate': ({ role, newRoot }, { node }) =>
    captionLines(
      role === 'manager' ? t`${node} was issued a manager certificate.` : t`${node} was issued a worker certificate.`,
      newRoot ? t`The new root CA signed it.` : '',
    ),
  'keys.created': () => captionLines(t`The leader created the network encryption keys.`),
  'keys.rotated': () => captionLines(t`The leader rotated the network encryption keys.`),
  'secret.created': ({ name }) =>
    captionLines(
      t`The secret ${name} was created.`,
      t`Every manager stores it. A worker receives it only with a task that uses it.`,
    ),
  'secret.updated': ({ name }) => captionLines(t`The labels of the secret ${name} were updated.`),
  'secret.removed': ({ name }) => captionLines(t`The secret ${name} was removed.`),
  'secret.delivered': ({ name }, { host }) => captionLines(t`${host} received the secret ${name}.`),
  'secret.withdrawn': ({ name }, { host }) =>
    captionLines(t`${host} discarded the secret ${name}.`, t`No task on this node uses it any more.`),
  'config.created': ({ name }) =>
    captionLines(
      t`The config ${name} was created.`,
      t`Every manager stores it. A worker receives it only with a task that uses it.`,
    ),
  'config.updated': ({ name }) => captionLines(t`The labels of the config ${name} were updated.`),
  'config.removed': ({ name }) => captionLines(t`The config ${name} was removed.`),
  'config.delivered': ({ name }, { host }) => captionLines(t`${host} received the config ${name}.`),
  'config.withdrawn': ({ name }, { host }) =>
    captionLines(t`${host} discarded the config ${name}.`, t`No task on this node uses it any more.`),
};
