/**
 * The flags between `docker compose` and its subcommand, which select the project.
 * Source: `compose: cmd/compose/compose.go` (`addProjectFlags`).
 */
import { flagLines } from '../../flags/flag-lines.ts';
import { boolFlag, stringFlag, stringListFlag } from '../../flags/flag-types.ts';

export const projectFlags = {
  allResources: boolFlag({ name: 'all-resources', description: 'Make also what no service uses' }),
  ansi: stringFlag({
    name: 'ansi',
    default: 'auto',
    description: 'Whether to print control characters ("never"|"always"|"auto")',
    values: ['never', 'always', 'auto'],
  }),
  envFile: stringListFlag({
    name: 'env-file',
    description: 'File with variables, instead of .env',
    valueWord: 'stringArray',
  }),
  file: stringListFlag({ name: 'file', shorthand: 'f', description: 'Compose file', valueWord: 'stringArray' }),
  profile: stringListFlag({ name: 'profile', description: 'Profile to switch on', valueWord: 'stringArray' }),
  progress: stringFlag({
    name: 'progress',
    default: 'auto',
    description: 'How to show progress (auto, tty, plain, json, quiet)',
    values: ['auto', 'tty', 'plain', 'json', 'quiet'],
  }),
  directory: stringFlag({
    name: 'project-directory',
    description: 'Folder that paths are relative to\n(without: that of the first Compose file)',
  }),
  dryRun: boolFlag({ name: 'dry-run', description: 'Only say what would be done' }),
  name: stringFlag({ name: 'project-name', shorthand: 'p', description: 'Name of the project' }),
};

/** Simplified: these change nothing here. */
const ignored = flagLines(`
  --compatibility  Behave as older versions did
  --parallel int  How much to do at once, -1 for all (default -1)
`);

/** All of them, in the order of the help. */
export const allProjectFlags = [...Object.values(projectFlags), ...ignored];
