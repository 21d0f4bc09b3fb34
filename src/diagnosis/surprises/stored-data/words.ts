/** Builds the caption's sentence about a task that started without its predecessor's data, with the reason. */
import { plural, t } from '@lingui/core/macro';
import type { MissingData } from '../../../protocol/missing-data.ts';
import type { StoredDataSurprise } from '../../../protocol/surprise.ts';
import { isNumbered } from '../../../protocol/task-slot.ts';

/** The sentences are about the task's start, so they stay true while it collects new data. */
export function storedDataText({ task: name, node, missing }: StoredDataSurprise): string {
  const task = isNumbered(name) ? name : t`${name} on ${node}`;
  const { from, reason } = missing;
  const data = dataText(missing);
  switch (reason.is) {
    case 'stayed':
      return reason.hasOther
        ? t`The new ${name} found other data on ${node}, because ${data} stayed on ${from}.`
        : t`The new ${name} on ${node} started without ${data}, which stayed on ${from}.`;
    case 'anonymous': {
      const { hides: source } = reason;
      return source === undefined
        ? t`${task} started without ${data}, because that data was in the old task’s anonymous volume.`
        : t`${task} started without ${data}: the data was in an anonymous volume, not in ${source}.`;
    }
    case 'memory':
      return t`${task} started without ${data}: that data was only in the old container’s memory.`;
    case 'ignored':
      return t`${task} started without ${data}, because Redis ignores its snapshot once appendonly is on.`;
    case 'layer':
      return t`${task} started without ${data}: that data was in the old container, not a volume.`;
    case 'tmpfs':
      return t`${task} started without ${data}, because a tmpfs mount ends with its container.`;
    case 'wiped':
      return t`${task} started without ${data}, because the disk of ${from} was lost.`;
    case 'removed': {
      const { source } = reason;
      return t`${task} started without ${data}, because the volume ${source} on ${from} was removed.`;
    }
    case 'unmounted': {
      const { source } = reason;
      return t`${task} started without ${data}, because that folder is no longer in ${source}.`;
    }
  }
}

function dataText({ unit, count, isPart, path }: MissingData): string {
  if (path !== undefined) return path;
  switch (unit) {
    case 'row':
      return isPart ? t`${count} of its rows` : plural(count, { one: 'its only row', other: 'its # rows' });
    case 'table':
      return isPart ? t`${count} of its tables` : plural(count, { one: 'its table', other: 'its # tables' });
    case 'queued':
      return plural(count, { one: '# queued item', other: '# queued items' });
    case 'item':
      return plural(count, { one: '# list item', other: '# list items' });
    case 'key':
      return isPart ? t`${count} of its keys` : plural(count, { one: 'its only key', other: 'its # keys' });
    case 'file':
      return isPart ? t`${count} of its files` : plural(count, { one: 'its file', other: 'its # files' });
  }
}
