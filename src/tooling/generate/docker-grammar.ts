/** Derives the table by which a lab sheet recognises docker's commands from the command line's own definitions. */
import { dockerCommands } from '../../cli/docker/all-commands.ts';
import type { GeneratedFile } from './generated-file.ts';

/** A command that accepts this many arguments is taken to have no limit. */
const MANY = 9;

function rowsOf(command: (typeof dockerCommands)[number], prefix: string): string[] {
  const aliases = command.kind === 'group' ? [] : (command.aliases ?? []);
  return [command.name, ...aliases].flatMap((name) => {
    if (command.kind === 'group') return command.commands.flatMap((inner) => rowsOf(inner, `${prefix}${name} `));
    const counts = [...Array(MANY + 1).keys()].filter((count) => !command.args(Array(count).fill('a')));
    const most = counts.includes(MANY) ? '' : counts.at(-1);
    const switches = command.flags
      .filter(({ noValueText }) => noValueText !== undefined)
      .flatMap(({ name: long, shorthand }) => [`--${long}`, ...(shorthand ? [`-${shorthand}`] : [])]);
    return `${prefix}${name}|${counts[0]}|${most}|${most === '' ? '' : switches.join(' ')}`;
  });
}

export function generate(): GeneratedFile[] {
  const rows = dockerCommands.flatMap((command) => rowsOf(command, '')).sort();
  const text = `/**
 * Each command of \`docker\`, as \`command|min arguments|max arguments|boolean flags\`. Flags are listed only with a max.
 * The page needs this without the command line's code. \`npm run generate\` writes it.
 */
export const DOCKER_GRAMMAR: string = \`${rows.join('\n')}\`;
`;
  return [{ path: 'src/course/sheets/docker-grammar.ts', text }];
}
