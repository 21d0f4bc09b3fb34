import { expect, test } from 'vitest';
import { lessonSources } from '../../ui/player/store/course.ts';
import { withoutCredentials } from './mask-lesson.ts';

const lesson = (body: string, preamble = ''): string => `---\ntitle: Mine\n---\n\n${preamble}\n\n## One\n\n${body}\n`;
const run = (...commands: string[]): string => `\`\`\`do\n${commands.map((one) => `node1: ${one}\n`).join('')}\`\`\``;

test('a password is replaced in the commands, the files, the text and the goals alike', () => {
  const file = lesson(
    `Log in with Zq8vLk2x.\n\n${run('echo Zq8vLk2x | docker secret create db -')}\n\n` +
      '```goals\n- say: It is printed\n  check: { printed: Zq8vLk2x }\n```',
    '```env file=app.env\nAPI_TOKEN=h4Tr9wQm\n```',
  );
  const masked = withoutCredentials(file);
  expect(masked).toBe(file.replace('h4Tr9wQm', 'placeholder1').replaceAll('Zq8vLk2x', 'placeholder2'));
  expect(withoutCredentials(masked)).toBe(masked);
});

test('a new placeholder differs from those that the lesson has', () => {
  const file = lesson(`It was placeholder4.\n\n${run('docker run -e DB_PASSWORD=Zq8vLk2x postgres')}`);
  expect(withoutCredentials(file)).toContain('DB_PASSWORD=placeholder5');
});

test('names and other values stay', () => {
  const file = lesson(run('docker service create --name x7q-shop2 -e GREETING=Gr33z1 registry.example.org/a/b:4f9c2'));
  expect(withoutCredentials(file)).toBe(file);
});

test('a copy of a built-in lesson stays as it is', { tags: ['long'] }, () => {
  expect([...lessonSources].filter(([, file]) => withoutCredentials(file) !== file).map(([id]) => id)).toEqual([]);
});
