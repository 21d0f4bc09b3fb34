/** The user-facing text for the finding that a CA rotation waits for a node. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'rotation-blocked'> = ({ subject: { name: node }, figures: { hasLeft } }) => ({
  symptom: hasLeft
    ? t`The rotation of the root certificate cannot finish while an old entry of ${node} remains.`
    : t`The rotation of the root certificate cannot finish without ${node}.`,
  cause: t`Every node in the list has to renew its certificate.`,
  command: "docker info --format '{{.Swarm.Cluster.RootRotationInProgress}}'",
  remedy: hasLeft ? t`Remove that entry.` : t`Bring ${node} back, or remove its entry.`,
});
