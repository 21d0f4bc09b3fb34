import { describe, expect, test } from 'vitest';
import { ShellFixture, settle } from '../../testing/fixtures/shell/shell-fixture.ts';
import type { Program } from '../process.ts';
import { helpPage, helpTopics } from './help-pages.ts';

/** Sample values for options that require one. */
const VALUES: Readonly<Record<string, string>> = {
  'NAME=VALUE': 'a=b',
  FILE: '/etc/hostname',
  SEPARATOR: ':',
  SIGN: ':',
  TEXT: '@0',
  NAME: 'PATH',
  SCRIPT: 'p',
};

describe.each(helpTopics())('%s', (name) => {
  test('has a page, by --help and by man', async () => {
    const page = helpPage(name)!;
    expect(page).toMatch(new RegExp(`^Usage: ${name}\\b.*\n[A-Z].*\n`));
    expect(await new ShellFixture().run(`${name} --help`)).toEqual({ status: 0, out: page, err: '' });
    expect((await new ShellFixture().run(`man ${name}`)).out).toBe(page);
  });

  const options = [...helpPage(name)!.matchAll(/^ {2}(-\w)(?: (\S+))? {2,}/gm)];
  test.each(options.map(([, option, value]) => [option!, value]))('knows %s %s', async (option, value) => {
    const given = value === undefined ? '' : ` ${VALUES[value] ?? '1'}`;
    const { stdout, stderr, interrupt, ended } = new ShellFixture().start(`${name} ${option}${given} x`, 'x\n');
    await settle();
    interrupt();
    await ended;
    expect(stdout.text + stderr.text).not.toMatch(/(invalid|unrecognized|unknown|illegal) option/i);
  });
});

test("man shows docker's help for docker's commands", async () => {
  const docker: Program = async ({ args, stdout }) => {
    stdout.write(`${args.join(' ')}\n`);
    return 0;
  };
  const fixture = new ShellFixture({ docker });
  expect((await fixture.run('man docker; man docker-service-ls; man docker service')).out).toBe(
    '--help\nservice ls --help\nservice --help\n',
  );
  expect(await fixture.run('man nosuch')).toEqual({ status: 16, out: '', err: 'No manual entry for nosuch\n' });
});
