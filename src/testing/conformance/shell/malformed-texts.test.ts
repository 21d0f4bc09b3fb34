// @module-tag slow
/**
 * Feeds random and malformed text to every parser: the shell, docker's flags, templates and compose files. None may
 * throw an unexpected error or hang. The long texts would exceed a test's time limit in a parser of quadratic cost.
 */

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { loadStackFiles } from '../../../cli/compose/load.ts';
import { printStack } from '../../../cli/compose/print-stack.ts';
import { readYaml } from '../../../cli/compose/read-yaml.ts';
import { isMapping } from '../../../cli/compose/value.ts';
import { type Flag, parsed, unparsable } from '../../../cli/flags/flag.ts';
import { parseCommandLine } from '../../../cli/flags/flag-set.ts';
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
import { ShellFixture } from '../../fixtures/shell/shell-fixture.ts';

const strange = fc.oneof(
  fc.constantFrom(
    '__proto__',
    'constructor',
    'toString',
    'hasOwnProperty',
    '',
    ' ',
    '\n',
    '\0',
    '\x1b[2J',
    '\u2028',
    '😀',
    '-1',
    '99999999999999999999',
    '0x1f',
    'NaN',
    '..',
    '/',
    '~',
    '*',
    "'",
    '"',
    '`',
    '\\',
  ),
  fc.string({ unit: 'binary', maxLength: 6 }),
);

// --- the shell ----------------------------------------------------------------------------------------------------------

const shellWords =
  'echo printf cat true false x=1 a=(1 2) a[3]=y a+=(z) local declare -A m export unset read trap EXIT ERR INT set -e -u -x +e eval source . exec if then elif else fi for in do done while until case esac select function f() { } ( ) [[ ]] [ ] (( )) && || ; | & ! > >> < 2>&1 3>x <&3 <<EOF EOF <<<x <(echo) >(cat) $x "$x" "${a[@]}" ${a[*]} ${#a[@]} ${!a[@]} ${x:-y} ${x:=z} ${x:?} ${x%%*} ${x##*/} ${x/a/b} ${x//?/&} ${x^^} ${x:1:2} ${x@Q} ${!x} ${!x*} $(echo) $(( 1/0 )) $((x++)) $[1] `echo` $? $# $@ $* $$ $! $- $_ $RANDOM $FUNCNAME {1..3} {a,b} * ? [a-z] **/* @(a|b) !(a) ~ break continue return exit shift wait jobs fg bg kill %1 getopts ab: o mapfile l pushd popd alias shopt -s extglob nullglob time ;; ;& ;;& \\ # \n \t'.split(
    ' ',
  );
const shellText = fc
  .array(fc.oneof({ weight: 6, arbitrary: fc.constantFrom(...shellWords) }, { weight: 1, arbitrary: strange }), {
    maxLength: 14,
  })
  .map((words) => words.map((word) => word.replace('\\n', '\n')).join(' '));

const toolNames = [
  'grep -E',
  'grep -P',
  'grep',
  'sed',
  'sed -E',
  'awk',
  'jq',
  'tr',
  'cut -d, -f',
  'sort -k',
  'head -n',
  'tail -c',
  'date -d',
  'date',
  'printf',
  'seq',
  'test',
  'xargs -I',
  'find',
  'expr',
  'column -s',
  'base64 -w',
  'timeout',
  'read -t',
  'sleep',
  'ls',
  'cp',
  'mv',
  'env',
  'kill',
  'wc',
  'uniq -f',
  'tee',
];
const toolArgument = fc.oneof(
  strange,
  fc
    .array(
      fc.constantFrom(
        ...'()[]{}*+?|^$.\\/&1aAs;,:p!dgN=<>"%#@~ '.split(''),
        '[[:',
        ':]]',
        '\\(',
        '\\)',
        '\\1',
        '(?=',
        '{1,3}',
        's/a/b/',
        '{print',
        '$1',
        'BEGIN',
        '.a',
        '[]',
        'map(',
        'reduce',
        ' as $x',
      ),
      { maxLength: 12 },
    )
    .map((parts) => parts.join('')),
);

/** Runs a command for a limited time, then interrupts it. */
async function inShell(source: string): Promise<void> {
  const fixture = new ShellFixture();
  const running = fixture.start(source, 'one two\nthree\n');
  let ended = false;
  void running.ended.then(() => {
    ended = true;
  });
  for (let round = 0; round < 8 && !ended; round++) await fixture.clock.pass(5);
  running.interrupt();
  for (let round = 0; round < 20 && !ended; round++) await fixture.clock.pass(1000);
  expect(ended).toBe(true);
}

describe('the shell', () => {
  test('responds to any input', { timeout: 60_000 }, async () => {
    await fc.assert(
      fc.asyncProperty(shellText, async (source) => inShell(source)),
      { numRuns: 250, seed: 5 },
    );
  });

  test('runs tools with any arguments', { timeout: 60_000 }, async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.constantFrom(...toolNames),
        fc.array(toolArgument, { minLength: 1, maxLength: 3 }),
        async (tool, args) => {
          const quoted = args.map((argument) => `'${argument.replaceAll("'", '')}'`);
          await inShell(`${tool} ${quoted.join(' ')}`);
        },
      ),
      { numRuns: 400, seed: 5 },
    );
  });
});

// --- flags --------------------------------------------------------------------------------------------------------------

const flags: Flag<unknown>[] = [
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

describe('flags', () => {
  const word = fc.oneof(
    strange,
    fc
      .tuple(
        fc.constantFrom(
          '-',
          '--',
          '-d',
          '-dp',
          '--opt=',
          '--opt',
          '--name',
          '--delay=',
          '--filter=',
          '--subnet=',
          '-n',
          '---',
          '--=',
          '--no-',
        ),
        strange,
      )
      .map((parts) => parts.join('')),
  );

  test('any words are parsed or rejected', () => {
    fc.assert(
      fc.property(fc.array(word, { maxLength: 8 }), fc.boolean(), (words, interspersed) => {
        const answer = parseCommandLine(flags, words, { interspersed });
        expect(typeof answer.ok).toBe('boolean');
      }),
      { numRuns: 1000, seed: 5 },
    );
  });

  test.each<[string, string[]]>([
    ['ten megabytes', [`--name=${'x'.repeat(10_000_000)}`]],
    ['many letters', [`-${'d'.repeat(1_000_000)}`]],
    ['many flags', Array.from({ length: 50_000 }, () => '--publish=1:1')],
    ['a long duration', [`--delay=${'1h'.repeat(100_000)}x`]],
    ['a long list', [`--subnet=${'"a,",'.repeat(200_000)}`]],
    ['a long list with a quote', [`--subnet="${'a,'.repeat(200_000)}`]],
    ['a prototype', ['--opt=__proto__=1', '--opt', 'constructor=2', '--__proto__', '--constructor=1']],
  ])('%s', (_name, words) => {
    expect(typeof parseCommandLine(flags, words, { interspersed: true }).ok).toBe('boolean');
  });
});

// --- templates ----------------------------------------------------------------------------------------------------------

const dot = fromJson({
  Name: 'web',
  Ports: [80, 443],
  Labels: { a: 'b', __proto__x: '1' },
  Empty: null,
  Deep: { A: [{ B: 'c' }] },
});

function inTemplate(source: string): string {
  const made = createTemplate(source);
  if (!made.ok) return made.message;
  const { text, ...rest } = made.template.execute(dot);
  return rest.ok ? text : text + rest.message;
}

describe('templates', () => {
  const templateWords =
    '{{ }} {{- -}} . .Name .Ports .Labels .Nope $x := = | ( ) if else end range with define "t" template block break continue and or not eq ne lt len index slice print printf println "%d" "%*s" "%[3]q" json join split "," lower upper title truncate 3 pad js html urlquery call 1 -1 0x1f 1e9 \'a\' `raw` /* */ true nil , .constructor .__proto__ $'.split(
      ' ',
    );
  const template = fc
    .array(fc.oneof({ weight: 8, arbitrary: fc.constantFrom(...templateWords) }, { weight: 1, arbitrary: strange }), {
      maxLength: 14,
    })
    .map((words) => `{{${words.join(' ')}}}`);

  test('any text is parsed or rejected', () => {
    fc.assert(
      fc.property(template, (source) => {
        expect(typeof inTemplate(source)).toBe('string');
      }),
      { numRuns: 1000, seed: 5 },
    );
  });

  const nested = (open: string, close: string, depth: number): string => open.repeat(depth) + close.repeat(depth);
  test.each<[string, string]>([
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
  ])('%s', { timeout: 20_000 }, (_name, source) => {
    expect(typeof inTemplate(source)).toBe('string');
  });
});

// --- compose files ------------------------------------------------------------------------------------------------------

function inCompose(text: string): string {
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

describe('compose files', () => {
  const laughs = Array.from(
    { length: 12 },
    (_, i) => `x-a${i + 1}: &a${i + 1} [${Array.from({ length: 9 }, () => `*a${i}`).join(', ')}]`,
  );
  const service = (rest: string): string => `services:\n  web:\n    image: nginx\n${rest}`;
  test.each<[string, string]>([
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
  ])('%s', { timeout: 30_000 }, (_name, text) => {
    expect(typeof inCompose(text)).toBe('string');
  });
});
