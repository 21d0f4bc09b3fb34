import { expect, test } from 'vitest';
import { castText, maskedOutput } from './record-cast.ts';

test('a cast has a header and output whose timestamps never decrease', () => {
  const written = [
    { at: 10, text: '$ ' },
    { at: 11.5, text: 'ls\r\n' },
    { at: 3, text: 'back\r\n' },
  ];
  const [header, ...lines] = castText(written, 'node1', 80, 24).trim().split('\n');
  expect(JSON.parse(header!)).toMatchObject({ version: 2, width: 80, height: 24, title: 'node1' });
  expect(lines).toEqual(['[0,"o","$ "]', '[1.5,"o","ls\\r\\n"]', '[1.5,"o","back\\r\\n"]']);
});

test('masks a value that was typed key by key, and keeps the timing of other lines', async () => {
  const written = [...'ls\nsesame\n'].map((text, at) => ({ at, text }));
  const masked = (
    await maskedOutput(written, async (lines) => lines.map((line) => line.replace('sesame', '*')), 80)
  ).flat();
  expect(masked).toEqual([...written.slice(0, 3), { at: 9, text: '*\n' }]);
});

test.each([
  ['typed ahead', '-p s\r\x1b[J-p sesa\r\x1b[J-p sesame\x1b[K\r\n\x1b[1A\x1b[J$ -p sesame\r\n', '$ -p *\r\n'],
  ['corrected', '$ -p sesx\x1b[1D\x1b[Jame\r\n', '$ -p *\r\n'],
  ['wrapped', '$ login -p sesa \r\x1b[Kme\r\n', '$ login -p *\r\n'],
  ['edited across rows', '$ login -p sexame\x1b[1A\x1b[11Csame\x1b[J\r\n', '$ login -p *\r\n'],
  ['withdrawn', '$ sesame\x1b[6D\x1b[Jls\r\n', '$ ls\r\n'],
])('leaves no part of a value that was %s', async (_, output, shown) => {
  const written = [...output].map((text, at) => ({ at, text }));
  const masked = (
    await maskedOutput(written, async (lines) => lines.map((line) => line.replaceAll('sesame', '*')), 15)
  ).flat();
  expect(masked.map(({ text }) => text).join('')).toBe(shown);
});

test('the commands before a masked one keep their timing', async () => {
  const written = ['ls\r\n\x1b[?2004la\r\n\x1b[?2004h$ ', 'sesame\r\n'].map((text, at) => ({ at, text }));
  const masked = (
    await maskedOutput(written, async (lines) => lines.map((line) => line.replace('sesame', '*')), 80)
  ).flat();
  expect(masked.filter(({ at }) => at > 0)).toEqual([{ at: 1, text: '\x1b[?2004h$ *\r\n' }]);
});

test('a line that the user has corrected appears in its final form, whatever they erased', async () => {
  const written = ['\x1b[?2004h$ ', ...'otter', '\x1b[5D\x1b[J', ...'ls', '\r\n'].map((text, at) => ({ at, text }));
  const masked = (await maskedOutput(written, async (lines) => lines, 80)).flat();
  expect(masked.map(({ text }) => text).join('')).toBe('\x1b[?2004h$ ls\r\n');
});
