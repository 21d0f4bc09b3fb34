// @module-tag slow
import { applyPatch } from 'diff';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { type Edit, editStack } from './edit-stack.ts';
import { hunksOf } from './hunks.ts';

const path = ['a', 'b'];
const set: Edit = { path, set: 2 };
const append: Edit = { path, append: 'z' };
const remove: Edit = { path, remove: true };
const label: Edit = { path: ['a'], label: ['k', 'true'] };
function edited(file: string, edits: Edit[]): string | null {
  const changed = editStack({ file }, ['file'], edits);
  return changed && (changed.file ?? file);
}

test.each<[string, Edit[], string | null]>([
  ['a:\n  b:  1 # one\n\n# end\n', [set], 'a:\n  b:  2 # one\n\n# end\n'],
  ['\uFEFFa:\r\n    c: $C', [append], '\uFEFFa:\r\n    c: $C\r\n    b:\r\n        - z'],
  ['a: # empty\n# next\nc:\n- d\n', [append], 'a: # empty\n  b:\n  - z\n# next\nc:\n- d\n'],
  ['a:\n    c:\n    - d\n', [append], 'a:\n    c:\n    - d\n    b:\n    - z\n'],
  ['a:\n  c:\n\n  # d\ne:\n', [{ path, set: null }], 'a:\n  c:\n  b:\n\n  # d\ne:\n'],
  ['a:\n  c: |\n    d\n\ne:\n', [set], 'a:\n  c: |\n    d\n  b: 2\n\ne:\n'],
  ['a: { b: [x] } # c', [append], 'a: { b: [x, z] } # c'],
  ['a: { b: [x, z] }', [{ path, removeItems: /z/g }], 'a: { b: [x] }'],
  ['a:\n  - "k=1" # c\n', [label], 'a:\n  - "k=true" # c\n'],
  ['a:\n  k: true\n', [label], 'a:\n  k: true\n'],
  ['a:\n  b: 1\nc:\n', [remove], 'c:\n'],
  ['volumes:\n  v: # c\n    driver: x\n', [{ path: ['volumes', 'v', 'driver'], remove: true }], 'volumes:\n  v: # c\n'],
  ['x: &x {c: 1}\na: *x # c\n', [set], 'x: &x {c: 1}\na: # c\n  <<: *x\n  b: 2\n'],
  ['x: &x {b: [c]}\na:\n  <<: *x\n', [append], 'x: &x {b: [c]}\na:\n  <<: *x\n  b:\n    - c\n    - z\n'],
  ['x: &x {b: 1, c: 1}\na: *x\n', [remove], 'x: &x {b: 1, c: 1}\na:\n  c: 1\n'],
  ['a: &a {b: 1}\nc: *a\n', [set, { path: ['c', 'b'], set: 2 }], 'a: &a {b: 2}\nc: *a\n'],
  ['a: &a {b: 1}\nc: *a\n', [set], 'a: &a {b: 2}\nc:\n  <<: *a\n  b: 1\n'],
  ['x:\na: &a {b: 1}\nc: *a\n', [remove, { path: ['c', 'b'], remove: true }], 'x:\n'],
  ['a: &a {b: 1}\nc: *a\n', [remove], null],
  ['a: text', [set], null],
  ['a: [', [set], null],
])('edits %j with %j', (before, edits, after) => expect(edited(before, edits)).toBe(after));

test('edits the file that takes effect', () => {
  const files = { one: 'a: {b: [z], c: 1}\nvolumes: {v: {name: x}}', two: 'a: {b: [x], c: 2}\nvolumes: {v: {}}' };
  const changed = (edit: Edit): string[] => Object.keys(editStack(files, ['one', 'two'], [edit])!);
  expect(changed(append)).toEqual([]);
  expect(changed(remove)).toEqual(['one', 'two']);
  expect(changed({ path: ['a', 'c'], set: 1 })).toEqual(['two']);
  expect(changed({ path: ['volumes', 'v', 'name'], set: 'x' })).toEqual(['two']);
});

test('any value replaces any other in every style, and the hunks apply', async () => {
  const scalar = fc.constantFrom(null, 1, true, '', 'no', 'a, b', 'c: #d', 'e\nf\n', '$G');
  const mapOf = <T>(item: fc.Arbitrary<T>) =>
    fc.dictionary(fc.constantFrom('p', 'q', 'r'), item, { noNullPrototype: true });
  const flat = fc.oneof(scalar, fc.array(scalar, { maxLength: 3 }), mapOf(scalar));
  const value = fc.oneof(flat, mapOf(flat), fc.array(flat, { maxLength: 3 }));
  const property = fc.property(value, value, fc.nat(3), (old, set, style) => {
    const root = { a: { b: old }, c: 1 };
    const before = [
      JSON.stringify(root, null, 2),
      stringify(root, { nullStr: '', indentSeq: false }),
      stringify(root, { indent: 4 }).replaceAll('\n', '\r\n'),
      stringify(root, { collectionStyle: 'flow' }),
    ][style]!;
    const after = edited(before, [{ path, set }]) ?? 'null';
    expect(style === 0 ? JSON.parse(after) : parse(after)).toEqual({ a: { b: set }, c: 1 });
    const compareLine = (_at, line, _sign, quoted) => line === quoted || quoted.startsWith('***');
    expect(applyPatch(before, `--- a\n+++ b\n${hunksOf(before, after)}\n`, { compareLine })).toBe(after);
  });
  await fc.assert(property, { seed: 1, numRuns: 150 });
});

test.each(['  command: run hunter2', '  environment:\n  - HOOK=hunter2', '  user: x # hunter2'])(
  'a diff does not quote %j',
  (line) => {
    const before = `a:\n${line}\nc: 1\n`;
    const after = edited(before, [set]);
    expect(hunksOf(before, after)).not.toContain('hunter2');
    expect(applyPatch(before, hunksOf(before, after))).toBe(after);
  },
);

test('keeps the space after a key without a value, which Docker needs in flow style', () => {
  expect(edited('a: {x: }\n', [set])).toContain('x: ,');
});
