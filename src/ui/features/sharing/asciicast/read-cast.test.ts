import { expect, it } from 'vitest';
import { readCast } from './read-cast.ts';
import { castText } from './record-cast.ts';

it("reads the page's own casts, and shortens waits to two seconds", () => {
  const written = [
    { at: 100, text: '$ ' },
    { at: 101, text: 'docker node ls\r\n' },
    { at: 161, text: '\u001b[1mnode1\u001b[0m' },
  ];
  expect(readCast(castText(written, 'node1', 90, 20))).toEqual({
    title: 'node1',
    columns: 90,
    rows: 20,
    written: [
      { at: 0, text: '$ ' },
      { at: 1, text: 'docker node ls\r\n' },
      { at: 3, text: '\u001b[1mnode1\u001b[0m' },
    ],
  });
});

it.each([
  ['nothing', ''],
  ['a session', '{"format":"swarmscope-session","version":1}'],
  ['another version', '{"version":3}\n[0,"o","a"]'],
  ['a line that is none', '{"version":2}\n[0,"o"'],
  ['no text', '{"version":2}\n[0,"o",7]'],
  ['null', 'null'],
])('refuses %s', (_, text) => {
  expect(readCast(text)).toBeNull();
});

it('limits the terminal size, whatever the header says', () => {
  expect(readCast('{"version":2,"width":1e9,"height":-3}\n[1e308,"o","a"]')).toMatchObject({ columns: 400, rows: 24 });
});
