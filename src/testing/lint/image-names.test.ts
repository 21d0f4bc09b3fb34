import { expect, test } from 'vitest';
import { namedImages } from './image-names.ts';

const KNOWN = ['nginx', 'mysql', 'traefik/whoami', 'node'];

test('finds an image in a string, a template and a regular expression', () => {
  const source = ["a('nginx:1.27');", `b(\`traefik/whoami:\${tag}\`);`, 'c(/^mysql|other/);'].join('\n');
  expect(namedImages(source, KNOWN)).toEqual(['nginx', 'mysql', 'traefik/whoami']);
});

test("allows comments and Docker's own terms", () => {
  expect(namedImages("// nginx\nconst kind = 'node';", KNOWN)).toEqual([]);
});
