import { expect, test } from 'vitest';
import { importsOf, valueCycles } from './value-cycles.ts';

const cyclesOf = (files) => valueCycles(Object.entries(files).flatMap(([name, text]) => importsOf(`${name}.ts`, text)));

test('finds a circle of values beside shorter ones of types', () => {
  const files = {
    a: "import { b } from './b.ts';\nimport type { C } from './c.ts';",
    b: "import type { A } from './a.ts';\nexport { c } from './c.ts';",
    c: "import type { B } from './b.ts';\nconst load = () => import('./a.ts');",
  };
  expect(cyclesOf(files)).toEqual([['a.ts', 'b.ts', 'c.ts', 'a.ts']]);
});

test.each([
  ["import type {\n  A,\n} from './a.ts';", 0],
  ["export type { A } from './a.ts';", 0],
  ["type A = typeof import('./a.ts');", 0],
  ["import { type A } from './a.ts';", 1],
  ["import type { X } from 'x';\nimport './a.ts';", 1],
])('%j closes %i circles', (b, count) => {
  expect(cyclesOf({ a: "import { b } from './b.ts';", b })).toHaveLength(count);
});
