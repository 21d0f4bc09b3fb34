/** Sentences for containers, images and volumes. */
import { t } from '@lingui/core/macro';
import { captionLines, memorySize } from '../../../diagnosis/words/wording.ts';
import type { RuntimePayloads } from '../../../protocol/event-payloads.ts';
import type { SentenceTable } from '../event-subjects.ts';

export const runtimeSentences: SentenceTable<RuntimePayloads> = {
  'container.started': (_, { host, container }) => captionLines(t`The container ${container} started on ${host}.`),
  'container.exited': ({ exitCode }, { host, container }) =>
    captionLines(t`The container ${container} exited on ${host}.`, t`Exit code: ${exitCode}.`),
  'container.health': ({ status }, { container }) => captionLines(t`The health status of ${container} is ${status}.`),
  'container.removed': (_, { host, container }) =>
    captionLines(t`The container ${container} was removed from ${host}.`),
  'container.out-of-memory': ({ limitBytes }, { host, container }) => {
    const limit = memorySize(limitBytes);
    return captionLines(
      t`The kernel of ${host} killed a process in ${container}.`,
      limitBytes > 0 ? t`It exceeded the memory limit of ${limit}.` : t`The host ran out of memory.`,
    );
  },
  'container.wrong-platform': ({ platform, architecture }, { host, container }) =>
    captionLines(
      t`${host} cannot execute the program in ${container}.`,
      t`The image is built for ${platform}, but the host is ${architecture}.`,
    ),
  'image.refused': ({ reason, platform }, { host, image }) => {
    const why = {
      'no-registry': t`It reaches no registry at that address.`,
      'no-login': t`The registry requires a login, and the node has none.`,
      'wrong-login': t`The registry rejected the login.`,
      platform: t`The registry has no variant of it for ${platform}.`,
    };
    return captionLines(t`${host} could not pull ${image}.`, why[reason]);
  },
  'image.pulling': (_, { host, image }) => captionLines(t`${host} is pulling ${image}.`),
  'image.pulled': (_, { host, image }) => captionLines(t`${host} pulled ${image}.`),
  'volume.created': ({ volume, anonymous, shared }, { host }) =>
    anonymous
      ? captionLines(t`${host} created an anonymous volume.`)
      : captionLines(
          t`${host} created the volume ${volume}.`,
          shared
            ? t`Its files are on storage that all nodes share.`
            : t`It exists only on this node, and gets no data from other nodes.`,
        ),
  'volume.removed': ({ volume }, { host }) => captionLines(t`${host} removed the volume ${volume}.`),
};
