/** The section and the table in which the Why tab shows supporting data, such as the votes of an election. */
import type { ReactNode } from 'react';

export function Evidence({ title, note, children }: { title: string; note?: string; children: ReactNode }) {
  return (
    <section aria-label={title} className="mt-3 border-t border-line pt-3">
      <h4 className="text-body font-[650]">{title}</h4>
      {note && <p className="text-small text-t2">{note}</p>}
      {children}
    </section>
  );
}

export interface TableRow {
  key: string;
  cells: readonly ReactNode[];
}

export function Table({
  name,
  columns,
  rows,
}: {
  name: string;
  columns: readonly string[];
  rows: readonly TableRow[];
}) {
  return (
    <table aria-label={name} className="mt-1.5 w-full border-collapse text-left text-small">
      <thead>
        <tr className="text-small text-t3">
          {columns.map((column) => (
            <th key={column} scope="col" className="px-1.5 align-bottom font-normal">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ key, cells }) => (
          <tr key={key} className="text-t2">
            {columns.map((column, index) => (
              <td key={column} className={`px-1.5 py-0.5 align-baseline ${index > 0 ? 'wrap-anywhere' : 'min-w-16'}`}>
                {cells[index]}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
