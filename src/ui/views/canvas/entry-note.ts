/** What a raft entry changes, for people. In English it stands as the manager notes it; another language finds it here. States keep Docker's names. */
import { reworded, type Wordings } from '../../narration/reason-text.ts';

const wordings: Wordings = [
  [/^new leader$/, () => 'new leader'],
  [/^([+−~]) member$/, (sign) => `${sign} member`],
  [/^node joins$/, () => 'node joins'],
  [/^(\d+) nodes$/, (count) => `${count} nodes`],
  [/^(\d+) new$/, (count) => `${count} new`],
  [/^(\d+) deleted$/, (count) => `${count} deleted`],
  [/^(\d+) updated$/, (count) => `${count} updated`],
  [/^(\d+) wanted (\w+)$/, (count, state) => `${count} wanted ${state}`],
  [/^create (\w+)$/, (kind) => `create ${kind}`],
  [/^update (\w+)$/, (kind) => `update ${kind}`],
  [/^remove (\w+)$/, (kind) => `remove ${kind}`],
  [/^(\S+) created$/, (name) => `${name} created`],
  [/^(\S+) updated$/, (name) => `${name} updated`],
  [/^(\S+) removed$/, (name) => `${name} removed`],
  [/^(\S+) addresses$/, (name) => `${name} addresses`],
];

/** `web created`, in the language of the page. */
export const entryNote = (note: string): string => reworded(note, wordings) ?? note;
