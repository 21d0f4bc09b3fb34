/** Tells the user, at the end of a build, that a stand-in will play the image's program, and why. */

import { behaviourOf, definesApplication } from '../docker/behaviour/labels.ts';
import type { Image } from '../engine/runtime/container.ts';
import { copiedCommand } from '../engine/runtime/copied-command.ts';
import type { ProgramContext } from '../engine/runtime/program.ts';
import { isWaitForIt } from './busybox/wait-for-it.ts';
import { baseName, isOneShot } from './catalogue/image-tools.ts';
import { isExecutable, programNamed } from './program-registry.ts';
import { launches, programFor, startsNodePrompt } from './programs.ts';
import { exposedByUser } from './servers/own-ports.ts';
import { OWN_PAGE } from './servers/stand-in.ts';
import { reasonClause, standInReason } from './stand-in-reason.ts';

type BuiltImage = ProgramContext & { image: Image };

/** Ends scripts that call each other. */
const MOST_NESTED_SCRIPTS = 4;
/** Words that end a compound command, or a script. */
const ENDS_SCRIPT = /^(done|esac|exit|fi|wait|[)}])$/;

/** Returns null if the image's own command runs, or if its behaviour is defined. */
export function standInNote(context: BuiltImage): string | null {
  const { image } = context;
  const argv = definesApplication(behaviourOf(image.labels ?? {})) ? null : unmodelledCommand(context);
  if (argv && startsNodePrompt(image, argv))
    return 'swarmscope: this image has no CMD that names a file. So it starts the prompt of Node.js, which ends at once without input.\n';
  const reason = argv && standInReason(context, argv);
  if (!reason || programNamed(OWN_PAGE).accepts!(context, argv)) return null;
  const exposed = exposedByUser(image);
  const ports = exposed
    ? `It listens on ${exposed.join(', ')}, as EXPOSE says.`
    : 'Without EXPOSE, it accepts any target port.';
  return `swarmscope: a stand-in will play this image, because ${reasonClause(reason)}.\nswarmscope: it runs none of your code, and so shows none of its mistakes. ${ports}\n`;
}

/** Returns the command with which the image ends up, unless a model or the shell carries it out. */
function unmodelledCommand(context: BuiltImage): readonly string[] | null {
  const { image } = context;
  const { program, argv, refusal } = programFor(image, [], []);
  if (refusal) return null;
  if (program.yieldsTo) return argv;
  const last = lastCommand(context, argv, MOST_NESTED_SCRIPTS);
  const [path] = last;
  if (last === argv || path === undefined) return null;
  const modelled = launches.serverFor(image, last);
  if (modelled) return modelled.program.yieldsTo ? last : null;
  const isShells = isExecutable(path) || isOneShot(baseName(path)) || ENDS_SCRIPT.test(path) || path.includes('$');
  return !isShells && launches.isServer(image, last) ? last : null;
}

/** Follows shells and scripts to the last command of each. Returns `argv` itself if it starts neither. */
function lastCommand(context: BuiltImage, argv: readonly string[], depth: number): readonly string[] {
  const [path = '', ...args] = argv;
  if (depth === 0) return [];
  if (isWaitForIt(path))
    return args.includes('--') ? lastCommand(context, args.slice(args.indexOf('--') + 1), depth) : [];
  const script = scriptOf(context, argv);
  if (!script) return argv;
  const commands = script.text
    .replace(/\\\n|(^|\s)#.*|\d?[<>]+&? ?[^\s;]+/g, ' ')
    .split(/[;&|\n]/)
    .map((command) => command.replace(/^\s*((exec|\w+=\S*)\s+)*/, '').match(/[^\s'"]+/g) ?? []);
  const words = commands.findLast((one) => one.length > 0) ?? [];
  const passed = words.flatMap((word) => (word === '$@' ? script.args : word));
  return lastCommand(context, passed, depth - 1);
}

function scriptOf({ image, files }: BuiltImage, argv: readonly string[]): { text: string; args: string[] } | null {
  const [path = '', ...rest] = argv;
  const copied = copiedCommand(image, path);
  if (copied?.isShellScript) return { text: files.read(copied.path) ?? '', args: rest };
  if (!/^(ba|a|da)?sh$/.test(baseName(path))) return null;
  const [operand = '', ...args] = rest.slice(rest.findIndex((word) => !/^[-+]/.test(word)));
  const isInline = /^-\w*c/.test(rest[rest.indexOf(operand) - 1] ?? '');
  return isInline ? { text: operand, args: args.slice(1) } : { text: files.read(operand) ?? '', args };
}
