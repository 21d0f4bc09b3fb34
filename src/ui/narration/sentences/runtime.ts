/** Sentences for containers, images and volumes. */
import { t } from '@lingui/core/macro';
import type { RuntimePayloads } from '../../../protocol/event-payloads.ts';
import { shortContainerName, shortImageName } from '../docker-terms.ts';
import type { SentenceTable } from '../event-subjects.ts';
import { say } from '../sentence.ts';

export const runtimeSentences: SentenceTable<RuntimePayloads> = {
  'container.started': ({ name }, { host }) => {
    const container = shortContainerName(name);
    return say(t`The container ${container} started on ${host}.`);
  },
  'container.exited': ({ name, exitCode }, { host }) => {
    const container = shortContainerName(name);
    return say(t`The container ${container} exited on ${host}.`, t`Exit code: ${exitCode}.`);
  },
  'container.health': ({ name, status }) => {
    const container = shortContainerName(name);
    return say(t`The health status of ${container} is ${status}.`);
  },
  'container.removed': ({ name }, { host }) => {
    const container = shortContainerName(name);
    return say(t`The container ${container} was removed from ${host}.`);
  },
  'image.pulling': (pull, { host }) => {
    const image = shortImageName(pull.image);
    return say(t`${host} is pulling ${image}.`);
  },
  'image.pulled': (pull, { host }) => {
    const image = shortImageName(pull.image);
    return say(t`${host} pulled ${image}.`);
  },
  'volume.created': ({ volume, anonymous }, { host }) =>
    anonymous
      ? say(t`${host} created an anonymous volume.`)
      : say(t`${host} created the volume ${volume}.`, t`It starts empty and exists only on this node.`),
  'volume.removed': ({ volume }, { host }) => say(t`${host} removed the volume ${volume}.`),
};
