/** Answers the calls with which the terminal explains a line: the help for its words, and the repair of a wrong one. */
import { completers } from '../../sandbox/commands/command-runner.ts';
import { repairLine } from '../../sandbox/what-if/repair-line.ts';
import { describeLine } from '../../shell/line-editor/completion.ts';
import type { Handler } from './session-context.ts';

export const helpForLine: Handler<'line-help'> = async (session, { host, line }) => {
  const runner = await session.current().loaded.commands();
  const context = runner.host(host);
  return { words: context ? await describeLine(line, context, completers) : [] };
};

export const repairLastLine: Handler<'line-repair'> = async (session, { host }) => {
  const { loaded } = session.current();
  const runner = await loaded.commands();
  const { lastLine, terminals, travel } = loaded;
  const shell = terminals?.shellOf(host);
  if (!shell || lastLine?.host !== host || terminals?.running(host) || travel.isPast) return { repair: null };
  return { repair: await repairLine(loaded.sandbox(runner), { host, command: lastLine.command, shell }, lastLine.at) };
};
