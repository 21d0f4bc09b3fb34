/** The commands of packages that run here: TypeScript's tools, nodemon, and those that migrate a database. */
import { ownValue } from '../../lib/go-template/own-value.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { jsonObject } from '../servers/http-server.ts';
import type { NodeCommand } from './command-line.ts';
import { RUNNING_TOOLS } from './dependencies/carried.ts';
import { InstalledPackages } from './installed-packages.ts';
import { installedVersion, manifestIn, type Place, textsOf } from './packages.ts';

/** The package of each command. */
const TYPESCRIPT_RUNNERS: Readonly<Record<string, string>> = {
  'ts-node': 'ts-node',
  'ts-node-esm': 'ts-node',
  'ts-node-dev': 'ts-node-dev',
  tsnd: 'ts-node-dev',
  tsx: 'tsx',
};
/** These say what to watch or how to check types, and neither happens here. */
const WITHOUT_EFFECT =
  /^(watch|-[LTqV]|--(legacy-watch|quiet|verbose|respawn|transpile-only|files|poll|exit-child|esm|clear|no-notify|rs)|--(watch|ext|ignore|delay|signal|clear-screen)=.*)$/;
const WITH_VALUE_WITHOUT_EFFECT = /^(-[weid]|--(watch|ext|ignore|ignore-watch|delay|signal))$/;
const REGISTERS = /^(-r|--require|--import|--loader) (ts-node|tsx)(\/(register.*|esm|cjs))?$/;

/** Says whether a package is installed for the project, or by a step of the build that names it. */
export const hasTool = (place: Place, name: string): boolean =>
  installedVersion(place, name, '.') !== null ||
  Boolean(
    place.image?.history?.some(
      ({ createdBy }) => !createdBy.includes('#(nop)') && createdBy.split(/[^\w-]+/).includes(name),
    ),
  );

/** Returns the words from the first one that has an effect. */
function withoutWatching(args: readonly string[]): string[] {
  const [first = '', ...rest] = args;
  if (WITHOUT_EFFECT.test(first)) return withoutWatching(rest);
  return WITH_VALUE_WITHOUT_EFFECT.test(first) ? withoutWatching(rest.slice(1)) : [...args];
}

/** Simplified: nodemon watches no files, and ends with its program. Returns the command that it starts. */
export function startedByNodemon(place: Place, given: readonly string[]): string[] {
  const manifest = manifestIn(place.files, place.files.resolve('.'));
  const settings = textsOf(jsonObject(place.files.read('nodemon.json') ?? '') ?? manifest?.nodemonConfig);
  const args = withoutWatching(given);
  const at = args.findIndex((word) => word === '--exec' || word === '-x');
  const exec = at < 0 ? settings.exec : args.splice(at, 2)[1];
  const rest = withoutWatching(args);
  if (exec) return [...exec.trim().split(/\s+/), ...rest];
  const words = rest.some((word) => !word.startsWith('-')) ? rest : [...rest, textsOf(manifest).main ?? 'index.js'];
  return [words.some((word) => word.endsWith('.ts')) ? 'ts-node' : 'node', ...words];
}

/** Returns the words of `node` that a command comes down to, or a tool that the guest plays. Null if it is neither. */
export function toolCommand(place: Place, [path = '', ...args]: readonly string[]): string[] | NodeCommand | null {
  const name = baseName(path);
  const played = (tool: 'tsc' | 'rimraf', words: string[]): NodeCommand => ({
    ...{ main: { tool }, args: words },
    ...{ options: [], env: [], modules: {} },
  });
  if (name === 'tsc' && hasTool(place, 'typescript')) return played('tsc', args);
  const isRemoval = name === 'rm' ? /^-(rf|fr)$/.test(args[0] ?? '') : name === 'rimraf' && hasTool(place, name);
  const paths = name === 'rm' ? args.slice(1) : args;
  if (isRemoval && paths.every((word) => /^[\w./][\w./-]*$/.test(word))) return played('rimraf', paths);
  const runner = ownValue(TYPESCRIPT_RUNNERS, name);
  if (runner && hasTool(place, runner))
    return ['node', `--typescript=${runner === 'tsx' ? runner : 'ts-node'}`, ...withoutWatching(args)];
  if (name === 'node') {
    const words = args.flatMap((word) => (/^--(require|import|loader)=/.test(word) ? word.split('=') : word));
    const at = words.findIndex((word, index) => REGISTERS.test(`${word} ${words[index + 1]}`));
    const tool = words[at + 1]?.split('/')[0] ?? '';
    if (at >= 0 && hasTool(place, tool)) return ['node', ...words.toSpliced(at, 2, `--typescript=${tool}`)];
    return args[0] === '--watch' ? ['node', ...args.slice(1)] : null;
  }
  const packages = new InstalledPackages(place);
  for (const tool of RUNNING_TOOLS) {
    const found = packages.find(tool, place.files.resolve('.'));
    const file = found && ownValue(found.commands ?? {}, name);
    if (file) return ['node', `${found.path}/${file}`, ...args];
  }
  return null;
}
