import { t } from '@lingui/core/macro';

/** Nobody would deliver the Raft messages of a copy, so any experiment on it would fail for that reason alone. */
export const holdRefusal = (): string =>
  t`Stop holding the Raft messages first. Until then, nothing can be tried on a copy.`;
