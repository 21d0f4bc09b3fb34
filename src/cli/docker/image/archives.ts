/** `docker save`, `load`, `import`. Source: `cli: cli/command/image/save.go, load.go, import.go`. */

import { validateImage } from '../../../docker/image-reference.ts';
import { ARCHIVE_TYPE } from '../../../lib/archive.ts';
import { flagLines } from '../../flags/flag-lines.ts';
import { boolFlag, stringFlag, stringListFlag } from '../../flags/flag-types.ts';
import { readArchive, validateOutputPath, writeArchive } from '../archive-file.ts';
import type { RequestParts } from '../client.ts';
import { awaitTransfer } from '../client.ts';
import { type Command, type CommandContext, noArgs, requiresMinArgs } from '../command.ts';
import { completeImages } from '../completion.ts';
import { jsonMessages } from '../progress/json-messages.ts';

const output = stringFlag({ name: 'output', shorthand: 'o', description: 'File to write it to' });
const saveIgnored = flagLines('--platform string  Save the variant for this platform alone ("os[/arch[/variant]]")');

export const saveCommand: Command = {
  kind: 'command',
  name: 'save',
  aliasLine: 'docker image save, docker save',
  usage: '[OPTIONS] IMAGE [IMAGE...]',
  description: 'Write images to an archive',
  args: requiresMinArgs(1),
  flags: [output, ...saveIgnored],
  run: async (context) => {
    const file = context.flags.get(output);
    const diagnostic = validateOutputPath(context, file);
    if (diagnostic !== null) return context.fail(file === '' ? diagnostic : `failed to save image: ${diagnostic}`);
    writeArchive(context, file, await context.api.get('/images/get', { names: context.args.join(',') }));
    return 0;
  },
  complete: completeImages,
};

const input = stringFlag({ name: 'input', shorthand: 'i', description: 'File to read it from' });
const quiet = boolFlag({ name: 'quiet', shorthand: 'q', description: 'Say nothing of it' });
const loadIgnored = flagLines('--platform string  Load the variant for this platform alone ("os[/arch[/variant]]")');

export const loadCommand: Command = {
  kind: 'command',
  name: 'load',
  aliasLine: 'docker image load, docker load',
  usage: '[OPTIONS]',
  description: 'Get images from an archive',
  args: noArgs,
  flags: [input, quiet, ...loadIgnored],
  run: async (context) => {
    const { fail, flags, process } = context;
    const file = flags.get(input);
    if (file === '' && process.stdin.isTerminal) return fail('requested load from stdin, but stdin is empty');
    const archive = await readArchive(context, file);
    if (!archive.ok) return fail(archive.message);
    const isQuiet = flags.get(quiet) || !process.stdout.terminal;
    const headers = { 'Content-Type': ARCHIVE_TYPE };
    const query = { quiet: isQuiet ? '1' : '0' };
    return printMessages(context, '/images/load', { query, ...(archive.value && { headers, body: archive.value }) });
  },
};

const change = stringListFlag({
  name: 'change',
  shorthand: 'c',
  description: 'Instructions of a Dockerfile to apply to it',
});
const message = stringFlag({ name: 'message', shorthand: 'm', description: 'What to say of it' });
const importIgnored = flagLines('--platform string  Platform of the image');

export const importCommand: Command = {
  kind: 'command',
  name: 'import',
  aliasLine: 'docker image import, docker import',
  usage: '[OPTIONS] file|URL|- [REPOSITORY[:TAG]]',
  description: 'Make an image of an archive',
  args: requiresMinArgs(1),
  flags: [change, message, ...importIgnored],
  run: async (context) => {
    const { args, fail, flags } = context;
    const [source = '', name = ''] = args;
    const isFile = !/^https?:/.test(source);
    const archive = isFile ? await readArchive(context, source) : null;
    if (archive && !archive.ok) return fail(archive.message);
    const diagnostic = name === '' ? null : validateImage(name);
    if (diagnostic !== null) return fail(`Error response from daemon: ${diagnostic}`);
    const query = {
      fromSrc: isFile ? '-' : source,
      repo: name,
      message: flags.get(message) || undefined,
      changes: flags.get(change).join('\n') || undefined,
    };
    const headers = { 'Content-Type': ARCHIVE_TYPE };
    return printMessages(context, '/images/create', { query, headers, body: archive?.value ?? { entries: [] } });
  },
};

/** Sends the request and prints the daemon's progress messages. */
async function printMessages({ api, process }: CommandContext, path: string, parts: RequestParts): Promise<number> {
  await awaitTransfer(await api.stream('POST', path, parts, jsonMessages(process.stdout)));
  return 0;
}
