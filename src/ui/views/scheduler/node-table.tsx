/** The markup that the table of a decision and the table of reservations share. Both have one row for each node. */

import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { TableHead } from '../../components/table-head.tsx';
import { objectProps } from '../shared/objects/object-props.ts';

export function NodeTable(props: { columns: readonly string[]; note: string; children: ReactNode }): JSX.Element {
  return (
    <>
      <table className="w-full text-left text-small [&_:is(th,td)]:px-2">
        <TableHead columns={[t`Node`, ...props.columns]} className="text-t2" />
        <tbody className="*:border-t *:border-line">{props.children}</tbody>
      </table>
      <p className="border-t border-line px-2 pt-1 text-small/4 text-t2">{props.note}</p>
    </>
  );
}

/** The header of a row. By default it is a button that selects the node. */
export function NodeName({ name, children }: { name: string; children?: ReactNode }): JSX.Element {
  return (
    <th scope="row" className="font-semibold whitespace-nowrap">
      {children ?? (
        <button
          type="button"
          {...objectProps(`machine:${name}`)}
          className="h-6 hover:underline phone:h-11 phone:min-w-11"
        >
          {name}
        </button>
      )}
    </th>
  );
}
