// @module-tag slow
/**
 * Feeds random and malformed text to every parser: the shell, docker's flags, templates and compose files. None may
 * throw an unexpected error or hang. The long texts would exceed a test's time limit in a parser of quadratic cost.
 */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseCommandLine } from '../../../cli/flags/flag-set.ts';
import { ShellFixture } from '../../fixtures/shell/shell-fixture.ts';
import { flags, hostileComposeFiles, hostileFlags, hostileTemplates, inCompose, inTemplate } from './hostile-texts.ts';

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
      fc.property(shellText, async (source) => inShell(source)),
      { numRuns: 250, seed: 5 },
    );
  });

  test('runs tools with any arguments', { timeout: 60_000 }, async () => {
    await fc.assert(
      fc.property(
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

  test('any words are parsed or rejected', async () => {
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 8 }), fc.boolean(), (words, interspersed) => {
        const answer = parseCommandLine(flags, words, { interspersed });
        expect(typeof answer.ok).toBe('boolean');
      }),
      { numRuns: 1000, seed: 5 },
    );
  });

  test.each(hostileFlags)('%s', (_name, words) => {
    expect(typeof parseCommandLine(flags, words, { interspersed: true }).ok).toBe('boolean');
  });
});

// --- templates ----------------------------------------------------------------------------------------------------------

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

  test('any text is parsed or rejected', async () => {
    await fc.assert(
      fc.property(template, (source) => {
        expect(typeof inTemplate(source)).toBe('string');
      }),
      { numRuns: 1000, seed: 5 },
    );
  });

  test.each(hostileTemplates)('%s', { timeout: 20_000 }, (_name, source) => {
    expect(typeof inTemplate(source)).toBe('string');
  });
});

// --- compose files ------------------------------------------------------------------------------------------------------

describe('compose files', () => {
  test.each(hostileComposeFiles)('%s', { timeout: 30_000 }, (_name, text) => {
    expect(typeof inCompose(text)).toBe('string');
  });
});
