/** The user-facing text for the finding that a database's tasks do not replicate. rule.ts supplies `figures`. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'separate-databases'> = ({
  subject: { name: service },
  figures: { count, corrupts },
}) => ({
  ...(count === 1
    ? {
        symptom: t`The tasks of ${service} are separate servers on one data folder.`,
        cause: corrupts
          ? t`PostgreSQL does not notice, so rows get lost and the files become corrupt.`
          : t`They can overwrite each other's data.`,
        details: t`A server that locks its files, as MySQL does, fails to start instead.`,
      }
    : {
        symptom: t`The tasks of ${service} keep ${count} separate sets of data.`,
        cause: t`Swarm replicates containers, but not their data or volumes.`,
        details: t`What a client writes to one of them is missing from the others.`,
      }),
  remedy: t`Run one task, or configure the servers as a cluster.`,
});
