/** `docker rm`. Source: `cli: cli/command/container/rm.go`. */

import { boolFlag } from '../../flags/flag-types.ts';
import { describeOrRethrow, isNotFound } from '../client.ts';
import { type Command, type CommandContext, requiresMinArgs } from '../command.ts';
import { completeAllContainers } from '../completion.ts';

const force = boolFlag({ name: 'force', shorthand: 'f', description: 'Kill it first if it runs (SIGKILL)' });
const link = boolFlag({ name: 'link', shorthand: 'l', description: 'Remove a link' });
const volumes = boolFlag({
  name: 'volumes',
  shorthand: 'v',
  description: "Remove the container's anonymous volumes too",
});

export const removeCommand: Command = {
  kind: 'command',
  name: 'rm',
  aliases: ['remove'],
  aliasLine: 'docker container rm, docker container remove, docker rm',
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  description: 'Remove one or more containers',
  args: requiresMinArgs(1),
  flags: [force, link, volumes],
  run: runRemove,
  complete: completeAllContainers,
};

async function runRemove(context: CommandContext): Promise<number> {
  const errors: string[] = [];
  const outcomes = await Promise.all(context.args.map((name) => removeOne(context, name)));
  for (const [index, name] of context.args.entries()) {
    const { line, isNonFatal } = outcomes[index]!;
    if (line === null) context.out(`${name}\n`);
    else if (isNonFatal) context.err(`${line}\n`);
    else errors.push(line);
  }
  if (outcomes.some(({ isNonFatal }) => isNonFatal)) context.reports.recordNonFatalError();
  return errors.length === 0 ? 0 : context.fail(errors.join('\n'));
}

/** Returns the error, if any. With `--force`, a missing container is not a failure. */
async function removeOne(
  { api, flags }: CommandContext,
  reference: string,
): Promise<{ line: string | null; isNonFatal: boolean }> {
  const name = reference.replace(/^\/+|\/+$/g, '');
  if (name === '') return { line: 'container name cannot be empty', isNonFatal: false };
  try {
    await api.delete(`/containers/${name}`, { force: flags.get(force), link: flags.get(link), v: flags.get(volumes) });
    return { line: null, isNonFatal: false };
  } catch (error) {
    const line = describeOrRethrow(error);
    return { line, isNonFatal: flags.get(force) && isNotFound(error) };
  }
}
