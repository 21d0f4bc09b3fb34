/** Sentences for containers, images and volumes. */
import { t } from '@lingui/core/macro';
import { shortContainerName, shortImageName } from '../../../diagnosis/words/docker-terms.ts';
import { memorySize } from '../../../diagnosis/words/wording.ts';
import type { RuntimePayloads } from '../../../protocol/event-payloads.ts';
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
  'container.out-of-memory': ({ name, limitBytes }, { host }) => {
    const container = shortContainerName(name);
    const limit = memorySize(limitBytes);
    return say(
      t`The kernel of ${host} killed a process in ${container}.`,
      limitBytes > 0 ? t`It exceeded the memory limit of ${limit}.` : t`The host ran out of memory.`,
    );
  },
  'container.wrong-platform': ({ name, platform, architecture }, { host }) => {
    const container = shortContainerName(name);
    return say(
      t`${host} cannot execute the program in ${container}.`,
      t`The image is built for ${platform}, but the host is ${architecture}.`,
    );
  },
  'image.refused': ({ reason, platform, ...pull }, { host }) => {
    const image = shortImageName(pull.image);
    const why = {
      'no-login': t`The registry requires a login, and the node has none.`,
      'wrong-login': t`The registry rejected the login.`,
      platform: t`The registry has no variant of it for ${platform}.`,
    };
    return say(t`${host} could not pull ${image}.`, why[reason]);
  },
  'image.pulling': (pull, { host }) => {
    const image = shortImageName(pull.image);
    return say(t`${host} is pulling ${image}.`);
  },
  'image.pulled': (pull, { host }) => {
    const image = shortImageName(pull.image);
    return say(t`${host} pulled ${image}.`);
  },
  'volume.created': ({ volume, anonymous, shared }, { host }) =>
    anonymous
      ? say(t`${host} created an anonymous volume.`)
      : say(
          t`${host} created the volume ${volume}.`,
          shared
            ? t`Its files are on storage that all nodes share.`
            : t`It exists only on this node, and gets no data from other nodes.`,
        ),
  'volume.removed': ({ volume }, { host }) => say(t`${host} removed the volume ${volume}.`),
};
