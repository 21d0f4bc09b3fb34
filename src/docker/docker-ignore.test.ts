// The expectations are from Docker's manual of .dockerignore, and from the rules of moby/patternmatcher.
import { expect, test } from 'vitest';
import { ignoreRulesOf } from './docker-ignore.ts';

const rulesIn = (files) => ignoreRulesOf('Dockerfile', (path) => files[path]);

test.each([
  ['.env*', '.env .env.local .env.d/a', 'a/.env env'],
  ['*.pem', 'key.pem', 'certs/key.pem KEY.PEM'],
  ['**/*.pem', 'key.pem a/b/key.pem', 'key.pem.txt'],
  ['*/temp*\ntemp?', 'a/temporary.txt a/temp/b tempa', 'temp a/b/temp'],
  ['*.md\n!README*.md\nREADME-secret.md', 'a.md README-secret.md', 'README.md'],
  ['*\n!src/main.js', 'a src/other.js', 'src/main.js'],
  ['\ufeff/a/\r\n  ./b  \r\n# c\r\nd/../e', 'a/x b e', 'c d'],
  ['c++\napp/(admin)\n[x-z]\\*', 'c++/a app/(admin)/page.js y*', 'cc app/admin ya'],
])('%j ignores %s, and keeps %s', (text, ignored, kept) => {
  const { ignores } = rulesIn({ '.dockerignore': text });
  expect(`${ignored} ${kept}`.split(' ').filter(ignores).join(' ')).toBe(ignored);
});

test("a Dockerfile's own file takes precedence", () => {
  expect(['a', 'b'].filter(rulesIn({ '.dockerignore': 'a', 'Dockerfile.dockerignore': 'b' }).ignores)).toEqual(['b']);
});

test('an invalid pattern is an error', () => {
  expect(() => rulesIn({ '.dockerignore': '[a' }).ignores('a')).toThrow('syntax error in pattern');
});
