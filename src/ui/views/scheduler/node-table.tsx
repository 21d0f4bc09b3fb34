/** The frame of the details' tables, which have one row for each node. */
import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { objectProps } from '../canvas/objects/object-props.ts';

export function NodeTable(props: { columns: readonly string[]; note: string; children: ReactNode }): JSX.Element {
  return (
    <>
      <table className="sched-table">
        <thead>
          <tr>
            {[t`Node`, ...props.columns].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{props.children}</tbody>
      </table>
      <p className="border-t border-line px-2 pt-1 text-small/4 text-t2">{props.note}</p>
    </>
  );
}

export function NodeName({ name }: { name: string }): JSX.Element {
  return (
    <th scope="row">
      <button
        type="button"
        {...objectProps(`machine:${name}`)}
        className="h-6 font-semibold whitespace-nowrap hover:underline phone:h-11 phone:min-w-11"
      >
        {name}
      </button>
    </th>
  );
}
