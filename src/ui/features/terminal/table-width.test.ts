import { expect, it } from 'vitest';
import { TableWidth } from './table-width.ts';

function widthOf(...pieces) {
  const table = new TableWidth();
  for (const piece of pieces) table.read(piece);
  return table.columns;
}

it('measures the longest row of a table, however the output is cut up', () => {
  const output = 'ID   NAME   PORTS\r\na1   \u001b[1mweb\u001b[0m    *:80->80/tcp   \r\n';
  expect(widthOf(output)).toBe(24);
  expect(widthOf(...output)).toBe(24);
});

it('lets messages and indented text wrap', () => {
  expect(widthOf('  -d, --detach   Exit immediately instead of waiting\r\n')).toBe(0);
  expect(widthOf('ID   NAME\r\nError response from daemon: no such service\r\n')).toBe(9);
});
