/** Lists names under labels, such as the files that were left out and why. A label without names is not shown. */
import type { JSX } from 'react';
import { ScrollRegion } from './scroll-region.tsx';

export type NameRow = readonly [label: string, names: readonly string[]];

export function NameList({ name, rows }: { name: string; rows: readonly NameRow[] }): JSX.Element {
  return (
    <ScrollRegion name={name} className="max-h-44 overflow-y-auto phone:max-h-80">
      <dl className="grid grid-cols-[auto_1fr] gap-x-3 gap-y-0.5 text-small phone:grid-cols-1">
        {rows
          .filter(([, names]) => names.length > 0)
          .map(([label, names]) => (
            <div key={label} className="contents">
              <dt className="whitespace-nowrap text-t2">{label}</dt>
              <dd translate="no" className="font-mono wrap-anywhere">
                {names.join(', ')}
              </dd>
            </div>
          ))}
      </dl>
    </ScrollRegion>
  );
}
