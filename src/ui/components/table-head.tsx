/** The row of a table's column headings. `className` styles each heading. */
import type { JSX } from 'react';

export function TableHead({ columns, className }: { columns: readonly string[]; className: string }): JSX.Element {
  return (
    <thead>
      <tr>
        {[...columns.entries()].map(([index, column]) => (
          <th key={index} scope="col" className={`text-left font-normal ${className}`}>
            {column}
          </th>
        ))}
      </tr>
    </thead>
  );
}
