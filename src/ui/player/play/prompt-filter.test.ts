import { expect, test } from 'vitest';
import { TerminalSession } from '../../../shell/terminal-session.ts';
import { ShellFixture, settle } from '../../../testing/fixtures/shell/shell-fixture.ts';
import { PromptFilter } from './prompt-filter.ts';

test("keeps the output of commands and of the page's buttons, and nothing that was typed", async () => {
  const filter = new PromptFilter();
  let kept = '';
  const write = (bytes: string): void => {
    kept += filter.filter('node1', bytes);
  };
  const session = new TerminalSession(new ShellFixture({}).shell, new Map(), write, 60, 20);
  for (const keys of ['never run', '\x03', 'echo $((6*7))\r', 'unfinished']) {
    session.input(keys);
    await settle();
  }
  session.report('web scaled to 3');
  session.input(' line');
  expect(kept).toBe('42\r\nweb scaled to 3\r\n');
});
