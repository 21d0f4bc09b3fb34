/** Shells differ in their syntax and builtins, and a command that another program starts has no builtins at all. */
import { expect, test } from 'vitest';
import { ProgramHarness } from '../../testing/fixtures/runtime/program-harness.ts';

function run(image: string, shell: string, text: string): [exit: number | null, output: string] {
  const harness = new ProgramHarness();
  const process = harness.run('box', image, { command: [shell, '-c', text] });
  harness.pass(30);
  return [process.exit, [...process.out, ...process.err].join('').trimEnd()];
}

test.each([
  ['alpine', 'env cd /', "env: can't execute 'cd': No such file or directory"],
  ['alpine', 'env A=1 exit 0', "env: can't execute 'exit': No such file or directory"],
  ['alpine', 'env command ls', "env: can't execute 'command': No such file or directory"],
  ['alpine', 'f() { :; }; nice f', "nice: can't execute 'f': No such file or directory"],
  ['alpine', 'nohup export A=1', "nohup: can't execute 'export': No such file or directory"],
  ['alpine', 'timeout 1 exit 0', "timeout: can't execute 'exit': No such file or directory"],
  ['alpine', 'echo / | xargs cd', 'xargs: cd: No such file or directory'],
  ['alpine', 'exec cd /; echo no', 'sh: exec: cd: not found'],
  ['alpine', 'busybox cd /', 'cd: applet not found'],
  ['debian', 'env cd /', "env: 'cd': No such file or directory"],
  ['debian', 'timeout 1 read a', "timeout: failed to run command 'read': No such file or directory"],
])('in %s, %s finds no program', (image, text, error) => {
  expect(run(image, 'sh', text)).toEqual([127, error]);
});

test('programs that are also builtins run anywhere, and `command` runs builtins', () => {
  const text = 'echo() { :; }; env echo a; timeout 1 test a && nice true && command cd /tmp && exec pwd';
  expect(run('alpine', 'sh', text)).toEqual([0, 'a\n/tmp']);
});

const BASHISMS = [
  ['[[ a = a ]]', 127, 'sh: [[: not found'],
  ['source /dev/null', 127, 'sh: source: not found'],
  ['let a=1', 127, 'sh: let: not found'],
  ['[ a == a ]', 2, 'sh: [: a: unexpected operator'],
  ['a=abc; : ${a/b/c}', 2, 'sh: Bad substitution'],
  ['a=abc; : ${a:1}', 2, 'sh: Bad substitution'],
  [': <<< a', 2, 'sh: syntax error: redirection unexpected'],
  ['function f { :; }', 2, 'sh: syntax error: unexpected "}"'],
  ['function f() { :; }', 2, 'sh: syntax error: unexpected "("'],
] as const;

test.each(BASHISMS)('dash lacks %s', (text, exit, error) => {
  for (const image of ['debian', 'ubuntu', 'nginx']) expect(run(image, 'sh', text)).toEqual([exit, error]);
  expect(run('debian', 'bash', text)).toEqual([0, '']);
});

test.each(['alpine', 'nginx:alpine', 'fedora', 'acme/base'])('the sh of %s has [[', (image) => {
  expect(run(image, 'sh', '[[ a == a ]]')).toEqual([0, '']);
});

test.each([
  ['echo -e "a\\tb"', '-e a\tb', 'a\tb'],
  ['echo -n "a\\nb"; echo c', 'a\nbc', 'a\\nbc'],
  ['echo -ne a; /bin/echo -e b', '-ne a\nb', 'ab'],
  ['false &> /dev/null || echo failed', '', 'failed'],
  ['echo $(echo a &>> /f)-$(cat /f) "&>"', 'a- &>', '-a &>'],
])('dash reads %s differently', (text, inDash, inBash) => {
  expect([run('debian', 'sh', text), run('debian', 'bash', text)]).toEqual([
    [0, inDash],
    [0, inBash],
  ]);
});

test('dash has no /dev/tcp', () => {
  expect(run('debian', 'sh', ': > /dev/tcp/localhost/80')[1]).toContain("can't create /dev/tcp/localhost/80");
});

test.each([
  ['sh', '#!/bin/bash', '/s', 0],
  ['sh', '#!/bin/bash', 'sh /s', 127],
  ['bash', '#!/bin/sh', '/s', 127],
  ['bash', '', '/s', 0],
  ['sh', '', '/s', 127],
])('from %s, a script with %j that is started as %s exits with %i', (shell, shebang, start, exit) => {
  expect(run('debian', shell, `printf '${shebang}\\n[[ a ]]' > /s; chmod +x /s; ${start}`)[0]).toBe(exit);
});
