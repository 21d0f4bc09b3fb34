/** Texts that try to stall a parser, and the parsers to give them to. The tests check that each is answered, and `npm run bench` times them. */
import { loadStackFiles } from '../../../cli/compose/load.ts';
import { printStack } from '../../../cli/compose/print-stack.ts';
import { readYaml } from '../../../cli/compose/read-yaml.ts';
import { isMapping } from '../../../cli/compose/value.ts';
import { type Flag, parsed, unparsable } from '../../../cli/flags/flag.ts';
import {
  boolFlag,
  commaListFlag,
  durationFlag,
  filterFlag,
  intFlag,
  mapFlag,
  optionalUintFlag,
  stringFlag,
  stringListFlag,
} from '../../../cli/flags/flag-types.ts';
import { fromJson } from '../../../lib/go-template/go-value.ts';
import { createTemplate } from '../../../lib/go-template/template.ts';

// --- flags --------------------------------------------------------------------------------------------------------------

export const flags: Flag<unknown>[] = [
  boolFlag({ name: 'detach', shorthand: 'd', description: '' }),
  stringListFlag({ name: 'publish', shorthand: 'p', description: '' }),
  stringFlag({ name: 'name', description: '', default: 'none' }),
  optionalUintFlag({ name: 'replicas', description: '' }),
  intFlag({ name: 'last', shorthand: 'n', default: -1, description: '' }),
  durationFlag({ name: 'delay', description: '' }),
  commaListFlag({ name: 'subnet', description: '' }),
  mapFlag({ name: 'opt', shorthand: 'o', description: '' }),
  filterFlag(),
];

export const hostileFlags: readonly [string, string[]][] = [
  ['ten megabytes', [`--name=${'x'.repeat(10_000_000)}`]],
  ['many letters', [`-${'d'.repeat(1_000_000)}`]],
  ['many flags', Array.from({ length: 50_000 }, () => '--publish=1:1')],
  ['a long duration', [`--delay=${'1h'.repeat(100_000)}x`]],
  ['a long list', [`--subnet=${'"a,",'.repeat(200_000)}`]],
  ['a long list with a quote', [`--subnet="${'a,'.repeat(200_000)}`]],
  ['a prototype', ['--opt=__proto__=1', '--opt', 'constructor=2', '--__proto__', '--constructor=1']],
];

// --- templates ----------------------------------------------------------------------------------------------------------

const dot = fromJson({
  Name: 'web',
  Ports: [80, 443],
  Labels: { a: 'b', __proto__x: '1' },
  Empty: null,
  Deep: { A: [{ B: 'c' }] },
});

export function inTemplate(source: string): string {
  const made = createTemplate(source);
  if (!made.ok) return made.message;
  const { text, ...rest } = made.template.execute(dot);
  return rest.ok ? text : text + rest.message;
}

const nested = (open: string, close: string, depth: number): string => open.repeat(depth) + close.repeat(depth);

export const hostileTemplates: readonly [string, string][] = [
  ['a template that calls itself', '{{define "a"}}{{template "a"}}{{end}}{{template "a"}}'],
  [
    'templates that call each other twice',
    '{{define "a"}}{{template "b"}}{{template "b"}}{{end}}{{define "b"}}{{template "a"}}{{template "a"}}{{end}}{{template "a"}}',
  ],
  ['many loops within each other', nested('{{range .Ports}}{{range $.Ports}}', '{{end}}{{end}}', 20)],
  ['deep conditions', nested('{{if .Name}}', '{{end}}', 20_000)],
  ['deep parentheses', `{{${'('.repeat(50_000)}.Name${')'.repeat(50_000)}}}`],
  ['a long pipeline', `{{.Name${' | print'.repeat(20_000)}}}`],
  ['a text that doubles', `{{$x := "aaaaaaaa"}}${'{{$x = print $x $x}}'.repeat(60)}{{len $x}}`],
  ['a wide number', '{{printf "%999999999d" 1}}'],
  ['a wide text', '{{printf "%*s" 999999999 "x"}}'],
  ['a precise number', '{{printf "%.999999999f" 1.5}}'],
  ['wide padding', '{{pad .Name 999999999 999999999}}'],
  ['ten megabytes', `${'x'.repeat(5_000_000)}{{.Name}}${'y'.repeat(5_000_000)}`],
  ['many actions', '{{.Name}}'.repeat(2000)],
  ['an open comment', `{{/*${'*'.repeat(1_000_000)}`],
  ['an open string', `{{"${'\\\\'.repeat(500_000)}`],
  ['many fields', `{{${'.Name'.repeat(50_000)}}}`],
  ['prototypes', '{{.__proto__}}{{.constructor}}{{index .Labels "__proto__"}}{{index .Labels "constructor"}}'],
];

// --- compose files ------------------------------------------------------------------------------------------------------

export function inCompose(text: string): string {
  const config = readYaml(text);
  if (!config.ok) return config.message;
  if (!isMapping(config.value)) return 'top-level object must be a mapping';
  const stack = loadStackFiles([{ name: 'a.yml', config: config.value }], {
    workingDirectory: '/w',
    lookup: () => undefined,
    readFile: (path) => (path.endsWith('.vars') ? parsed('A=1\n') : unparsable(`open ${path}: no such file`)),
    warn: () => undefined,
  });
  return stack.ok ? printStack(stack.value) : stack.message;
}

const laughs = Array.from(
  { length: 12 },
  (_, i) => `x-a${i + 1}: &a${i + 1} [${Array.from({ length: 9 }, () => `*a${i}`).join(', ')}]`,
);
const service = (rest: string): string => `services:\n  web:\n    image: nginx\n${rest}`;

export const hostileComposeFiles: readonly [string, string][] = [
  ['a billion laughs', `x-a0: &a0 [lol]\n${laughs.join('\n')}\nservices: {web: {image: nginx, command: *a12}}\n`],
  [
    'laughs by merging',
    `x-0: &b0 {k: v}\n${Array.from({ length: 12 }, (_, i) => `x-${i + 1}: &b${i + 1} {a: *b${i}, b: *b${i}, c: *b${i}, d: *b${i}}`).join('\n')}\n${service('    labels:\n      <<: *b12\n')}`,
  ],
  ['anchors within anchors', `x: ${'&a [ '.repeat(2000)}${' ]'.repeat(2000)}\n`],
  ['an anchor that means itself', 'x-a: &a [*a]\nservices: {web: {image: nginx, command: *a}}\n'],
  ['deep lists', `x: ${'['.repeat(100_000)}${']'.repeat(100_000)}\n`],
  ['deep maps', `x: ${'{a: '.repeat(50_000)}1${'}'.repeat(50_000)}\n`],
  ['deep indentation', Array.from({ length: 2000 }, (_, i) => `${' '.repeat(i)}a:`).join('\n')],
  ['ten megabytes of text', service(`    hostname: ${'x'.repeat(10_000_000)}\n`)],
  ['many dollars', service(`    hostname: "${'$'.repeat(1_000_000)}"\n`)],
  ['many open variables', service(`    hostname: "${'${A:-'.repeat(20_000)}"\n`)],
  ['deep variables', service(`    hostname: "${'${A:-'.repeat(5000)}x${'}'.repeat(5000)}"\n`)],
  ['long ports', service(`    ports: ["${'1-'.repeat(100_000)}:80"]\n`)],
  ['a range of many ports', service('    ports: ["1-20000:1-20000"]\n')],
  ['long durations', service(`    healthcheck: {interval: "${'1h'.repeat(100_000)}x"}\n`)],
  ['a long command', service(`    command: '${'\\" '.repeat(200_000)}'\n`)],
  ['an open quote in a command', service(`    command: "'${'a '.repeat(200_000)}"\n`)],
  ['long volumes', service(`    volumes: ["${'a:'.repeat(200_000)}"]\n`)],
  ['a long image', service(`    image2: x\n`).replace('nginx', `${'a/'.repeat(100_000)}b:c`)],
  ['many services', `services:\n${Array.from({ length: 3000 }, (_, i) => `  s${i}: {image: nginx}`).join('\n')}\n`],
  ['control characters', service('    hostname: "\x01\x02"\n')],
  ['many documents', '---\n'.repeat(100_000)],
  ['many tags', `x: ${'!!a '.repeat(10_000)}b\n`],
  ['many blanks', `services:${' '.repeat(1_000_000)}\n`],
];
