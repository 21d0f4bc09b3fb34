/** The compiler checks that every emitted kind is declared and has a sentence. This checks the converse: that every kind is emitted. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { eventKinds } from '../../../ui/narration/sentences.ts';

const source = ['engine', 'node/watch']
  .flatMap((folder) => {
    const root = new URL(`../../../${folder}/`, import.meta.url);
    return readdirSync(root, { recursive: true })
      .filter((file) => file.endsWith('.ts') && !/test|bench/.test(file))
      .map((file) => readFileSync(new URL(file, root), 'utf8'));
  })
  .join('\n');

/** The emitters that build their kind from a template, such as `gossip.member.${state}`. */
const templates = [...source.matchAll(/\.(?:emit|begin)\(\s*`([^`]+)`/g)].map(([, template]) => template);
const fromTemplate = (kind) =>
  templates.some((template) => {
    const pattern = template
      .replace(/\$\{kind}/, '(secret|config)')
      .replace(/\$\{what}/, '(delivered|withdrawn)')
      .replace(/\$\{.*?\}/g, '\\w+');
    return new RegExp(`^${pattern}$`).test(kind);
  });

test('every kind of event has an emitter', () => {
  expect(eventKinds.length).toBeGreaterThan(100);
  expect(eventKinds.filter((kind) => !source.includes(`'${kind}'`) && !fromTemplate(kind))).toEqual([]);
});
