// @module-tag slow
/** The shells of hosts and containers agree. The outputs are bash 5.2's, and dash's too where it has the syntax. */
import { describe, expect, test } from 'vitest';
import { ProgramHarness } from '../../fixtures/runtime/program-harness.ts';
import { ShellFixture } from '../../fixtures/shell/shell-fixture.ts';

async function onHost(line: string): Promise<string> {
  const { out, err } = await new ShellFixture().run(line);
  return out + err;
}

function inContainer(line: string): string {
  const harness = new ProgramHarness();
  const process = harness.run('box', 'debian', { command: ['sh', '-c', line] });
  harness.pass(1);
  return [...process.out, ...process.err].join('');
}

describe.each([
  ['x=0; echo $((0 && (x=5))) $x', '0 0\n'],
  ['x=0; echo $((1 || (x=5))) $((1 ? 2 : (x=6))) $((0 ? x=7 : 3)) $x', '1 2 3 0\n'],
  ['echo $((0 ? 7/0 : 1)) $((0 && (1 || 1) + 1/0))', '1 0\n'],
  [
    'echo $((1+2*3)) $(((1+2)*3)) $((7/2)) $((-7/2)) $((9-3-2)) $((1<<4|1)) $((~0)) $((nosuch))',
    '7 9 3 -3 4 17 -1 0\n',
  ],
  ['i=4; echo $((i+1)) $((i % 3 == 1)) $((i>3 && i<5)) $((!i)) $((i > 9 ? 1 : 2))', '5 1 1 0 2\n'],
  [
    'echo $((1<<40)) $((9007199254740992 + 1)) $((9223372036854775807 + 1))',
    '1099511627776 9007199254740993 -9223372036854775808\n',
  ],
  ['x=-3; y=010; echo $((5-$x)) $((-$x)) $((y))', '8 3 8\n'],
  ['echo $((2 * 2 ** 3)) $((2**3**2)) $((-2**2)) $((0x1f + 010 + 10#08)) $(())', '16 512 4 47 0\n'],
  ['i=4; echo $((i++)) $((++i)) $((j = i + 1)) $((j *= 2)) $((j <<= 1, --j)) $i $j', '4 6 7 14 27 6 27\n'],
  ['x=1+2; echo $((x*2)) $(($x*2))', '6 5\n'],
  ['set -fo nounset -- -a b; echo /* $1 $#', '/* -a 2\n'],
  ['set a; set -; echo $#', '1\n'],
  ['set -f +f - -a; echo $1', '-a\n'],
  ['bash -eo pipefail -c "echo a; false | true; echo b"; echo $?', 'a\n1\n'],
  ['echo a b | { read -rp x -- y z; echo $z; }', 'b\n'],
])('%s', (line, out) => {
  test('on a host', async () => expect(await onHost(line)).toBe(out));
  test('in a container', () => expect(inContainer(line)).toBe(out));
});

describe.each([
  ['echo $((1 && 1/0))', 'division by 0 (error token is "0")', 'divide by zero'],
  ['echo $((08))', '08: value too great for base (error token is "08")', 'arithmetic syntax error'],
  ['echo $((65#1))', '65#1: invalid arithmetic base (error token is "65#1")', 'arithmetic syntax error'],
  ['echo $((1.5))', '1.5: syntax error: operand expected (error token is "1.5")', 'arithmetic syntax error'],
  ['echo $((1 && x=2))', 'attempted assignment to non-variable (error token is "=")', 'arithmetic syntax error'],
  ['echo $((2**-1))', 'exponent less than 0 (error token is "**")', 'exponent less than 0'],
  [
    'a=a; echo $((a))',
    'a: expression recursion level exceeded (error token is "a")',
    'expression recursion loop detected',
  ],
])('each shell has its own error for %s', (line, host, container) => {
  test('on a host', async () => expect(await onHost(line)).toBe(`bash: ${host}\n`));
  test('in a container', () => expect(inContainer(line)).toBe(`sh: ${container}\n`));
});

test('both refuse a missing last operand', async () => {
  expect(await onHost('echo $((1+))')).toContain('operand expected');
  expect(inContainer('echo $((1+))')).toContain('arithmetic syntax error');
});

test('endless nesting and runaway variables do not stop the simulation', () => {
  const doubling = Array.from({ length: 50 }, (_, i) => `v${i}=v${i + 1}+v${i + 1}`).join(' ');
  expect(inContainer(`${doubling}; echo $((v0))`)).toContain('recursion');
  expect(inContainer(`echo $((${'('.repeat(3000)}1${')'.repeat(3000)}))`)).toContain('syntax error');
});
