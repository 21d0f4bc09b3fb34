/** What a raft entry changes, for people. In English it stands as the manager notes it; another language finds it here. States keep Docker's names. */
import { t } from '@lingui/core/macro';
import { reworded, type Wordings } from '../../narration/reason-text.ts';

const wordings: Wordings = [
  [/^new leader$/, () => t`new leader`],
  [/^([+−~]) member$/, (sign) => t`${sign} member`],
  [/^node joins$/, () => t`node joins`],
  [/^(\d+) nodes$/, (count) => t`${count} nodes`],
  [/^(\d+) new$/, (count) => t`${count} new`],
  [/^(\d+) deleted$/, (count) => t`${count} deleted`],
  [/^(\d+) updated$/, (count) => t`${count} updated`],
  [/^(\d+) wanted (\w+)$/, (count, state) => t`${count} wanted ${state}`],
  [/^create (\w+)$/, (kind) => t`create ${kind}`],
  [/^update (\w+)$/, (kind) => t`update ${kind}`],
  [/^remove (\w+)$/, (kind) => t`remove ${kind}`],
  [/^(\S+) created$/, (name) => t`${name} created`],
  [/^(\S+) updated$/, (name) => t`${name} updated`],
  [/^(\S+) removed$/, (name) => t`${name} removed`],
  [/^(\S+) addresses$/, (name) => t`${name} addresses`],
];

/** `web created`, in the language of the page. */
export const entryNote = (note: string): string => reworded(note, wordings) ?? note;
