import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const NOT_COLOURS = /^(none|clip-|linear-|dasharray)/;

// Tailwind ignores an unknown colour, and an SVG shape without a fill is black.
test('every class for a fill, a stroke or a background names a colour of the theme', () => {
  const theme = readFileSync('src/ui/look/page.css', 'utf8');
  const classes = readdirSync('src/ui', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.tsx'))
    .flatMap((file) => [...readFileSync(`src/ui/${file}`, 'utf8').matchAll(/[ '"`:](?:fill|stroke|bg)-([a-z][\w-]*)/g)])
    .map(([, name]) => name);
  expect(classes).toContain('card');
  expect(classes.filter((name) => !NOT_COLOURS.test(name) && !theme.includes(`--color-${name}:`))).toEqual([]);
});
