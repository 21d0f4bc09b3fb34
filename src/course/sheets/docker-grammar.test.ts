import { expect, test } from 'vitest';
import { dockerCommands } from '../../cli/docker/all-commands.ts';

const MANY = 9;

function rowsOf(command, prefix) {
  return [command.name, ...(command.aliases ?? [])].flatMap((name) => {
    if (command.kind === 'group') return command.commands.flatMap((inner) => rowsOf(inner, `${prefix}${name} `));
    const counts = [...Array(MANY + 1).keys()].filter((count) => !command.args(Array(count).fill('a')));
    const most = counts.includes(MANY) ? '' : counts.at(-1);
    const switches = command.flags
      .filter(({ noValueText }) => noValueText !== undefined)
      .flatMap(({ name: long, shorthand }) => [`--${long}`, ...(shorthand ? [`-${shorthand}`] : [])]);
    return `${prefix}${name}|${counts[0]}|${most}|${most === '' ? '' : switches.join(' ')}`;
  });
}

test("the table is the command line's own", async () => {
  const rows = dockerCommands.flatMap((command) => rowsOf(command, '')).sort();
  await expect(`/**
 * Each command of \`docker\`, as \`command|min arguments|max arguments|boolean flags\`. Flags are listed only with a max.
 * The page needs this without the command line's code. \`npx vitest run docker-grammar --update\` writes it.
 */
export const DOCKER_GRAMMAR: string = \`${rows.join('\n')}\`;
`).toMatchFileSnapshot('./docker-grammar.ts');
});
