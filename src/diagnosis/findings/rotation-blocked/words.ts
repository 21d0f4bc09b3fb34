import { t } from '@lingui/core/macro';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'rotation-blocked'> = ({ subject: { name: node }, figures: { hasLeft } }) => ({
  command: "docker info --format '{{.Swarm.Cluster.RootRotationInProgress}}'",
  ...(hasLeft
    ? {
        symptom: t`The rotation of the root certificate cannot finish while an old entry of ${node} remains.`,
        cause: t`Every node in the list has to renew its certificate.`,
        remedy: t`Remove that entry.`,
      }
    : {
        symptom: t`The rotation of the root certificate cannot finish without ${node}.`,
        cause: t`Every node has to renew its certificate, and ${node} is Down.`,
        remedy: t`The rotation stops waiting for that node once it has returned, or its entry has been removed.`,
      }),
});
