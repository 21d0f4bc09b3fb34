/** Says whose data a copy has lost, left behind or split, how much, and why. */
import { plural, t } from '@lingui/core/macro';
import type { DataHarm, DataLoss } from '../../protocol/outcome.ts';

export function amountText({ amount }: DataLoss): string {
  if (!amount) return t`its data`;
  const { count } = amount;
  switch (amount.unit) {
    case 'row':
      return plural(count, { one: '# row', other: '# rows' });
    case 'table':
      return plural(count, { one: '# table', other: '# tables' });
    case 'queued':
      return plural(count, { one: '# queued item', other: '# queued items' });
    case 'item':
      return plural(count, { one: '# list item', other: '# list items' });
    case 'key':
      return plural(count, { one: '# key', other: '# keys' });
    case 'file':
      return plural(count, { one: '# file', other: '# files' });
  }
}

export function dataHarmText(harm: DataHarm): string {
  const { service } = harm;
  if (harm.is === 'split') {
    const { sets } = harm;
    return sets > 1
      ? t`${service} would keep ${sets} separate sets of data.`
      : t`${service} would have several servers that write to the same files.`;
  }
  const [data, node] = [amountText(harm), harm.from];
  return harm.is === 'lost' ? t`${service} would lose ${data}.` : t`${service} would leave ${data} behind on ${node}.`;
}
