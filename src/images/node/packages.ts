/**
 * Which packages a container has installed. Simplified: `npm install` downloads nothing, reads no lock file, and leaves
 * only a `package.json` for each package. Its version is the range that was asked for. `dependencies` has the real files.
 */
import { type ContainerFiles, parentOf } from '../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { isOneEditApart } from '../../lib/spelling-suggestions.ts';
import { isRecord } from '../../protocol/is-record.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { jsonObject } from '../servers/http-server.ts';
import { CARRIED } from './dependencies/carried.ts';
import { type Choice, treeFor } from './dependencies/trees.ts';

export type Place = Pick<ProgramContext, 'image' | 'files' | 'dependencies'> & {
  readonly config: Pick<ProgramContext['config'], 'env' | 'mounts'>;
};

type Ranges = Record<string, string>;

/** Every simulated installation leaves this file. It holds the `Choice`, if there is one. */
const RECEIPT = 'node_modules/.package-lock.json';
const INSTALLS = /^((npm|pnpm) (i|install|ci|clean-install|add)|yarn( install| add)?)$/;
const INSTALL_STEP = /\b(p?npm (\S+ )*(i|install|ci)|yarn)\b(?!.* (-g|--global|global)\b)/;
const OMITS_DEVELOPMENT = /^--(omit=dev|prod(uction)?(=true)?|only=prod(uction)?)$/;
const NAME = /^(@[\w.-]+\/)?\w[\w.-]*$/;
/** Programs often use these without listing them, which works because Express depends on them. */
export const WITH_EXPRESS =
  'body-parser cookie debug escape-html http-errors mime-types ms qs serve-static statuses'.split(' ');

/** Returns undefined if the folder has no `package.json`, and null if that is not valid. */
export function manifestIn(files: ContainerFiles, folder: string): Record<string, unknown> | null | undefined {
  const text = files.read(`${folder}/package.json`);
  return text === null ? undefined : jsonObject(text.replace(/^\ufeff/, ''));
}

/** Returns the fields of an object whose values are texts. */
export function textsOf(value: unknown): Ranges {
  const entries = Object.entries(isRecord(value) ? value : {});
  return Object.fromEntries(entries.filter((entry): entry is [string, string] => typeof entry[1] === 'string'));
}

/** Returns the options and packages of a command that installs local packages, or null for any other. */
export function installationOf(words: readonly string[]): { args: string[]; named: string[] } | null {
  const [tool = '', ...args] = words
    .join('\0')
    .replace(/\0(--prefix|--omit|--only|--cwd)\0/g, '\0$1=')
    .split('\0');
  const [verb, ...named] = args.filter((word) => !word.startsWith('-'));
  if (
    !INSTALLS.test([baseName(tool), verb].join(' ').trim()) ||
    args.some((word) => /^(-g|--global|-v|--version)$/.test(word))
  )
    return null;
  return { args, named };
}

/** Real packages whose names are one edit away from a simulated one. */
const LOOKALIKES = /^(dotenvx|mysql)$/;
/** Shorter names have many such neighbours. */
const SHORTEST_MISTYPED = 5;

/** Simplified: a name that is one edit away from a simulated package does not exist. */
function typoIn(names: readonly string[]): string | null {
  const known = Object.keys(CARRIED).filter(({ length }) => length >= SHORTEST_MISTYPED);
  for (const name of names.filter((one) => !LOOKALIKES.test(one))) {
    const meant = known.find((one) => isOneEditApart(name, one));
    if (meant)
      return `swarmscope: ${name} looks like a typo of ${meant}, so this step fails. A real npm fails too, or installs a stranger's package.\n`;
  }
  return null;
}

/**
 * Carries out a command if it installs local packages. Returns the error with which a real one would fail. `onUnknown` gets
 * the packages of which the simulator cannot tell whether they exist.
 */
export function installPackages(
  { files, config, dependencies }: Omit<Place, 'image'>,
  words: readonly string[],
  onUnknown?: (names: readonly string[]) => void,
): string | null {
  const installation = installationOf(words);
  if (!installation) return null;
  const { args, named } = installation;
  const folder = files.resolve(args.find((word) => /^--(prefix|cwd)=/.test(word))?.split('=')[1] ?? '.');
  const manifest = manifestIn(files, folder);
  if (manifest === null)
    return `npm error code EJSONPARSE\nnpm error JSON.parse ${folder}/package.json is not valid JSON\n`;
  const isProduction = args.some((word) => OMITS_DEVELOPMENT.test(word)) || config.env.includes('NODE_ENV=production');
  const wanted = {
    ...(!isProduction && textsOf(manifest?.devDependencies)),
    ...textsOf(manifest?.optionalDependencies),
    ...textsOf(manifest?.dependencies),
    ...Object.fromEntries(named.map((word) => word.split(/(?<=.)@/)).map(([name, range = 'latest']) => [name, range])),
  };
  const earlier = (dependencies && receivedIn(files, folder)?.names) ?? [];
  const choice =
    dependencies &&
    treeFor(dependencies, {
      ...Object.fromEntries(earlier.map((name) => [name, 'latest'])),
      ...withDependencies(wanted),
    });
  const others = Object.entries<string>(wanted).filter(([name]) => !choice?.names.includes(name));
  for (const [name, range] of others) {
    const latest = ownValue(CARRIED, name)?.at(-1) ?? Number.POSITIVE_INFINITY;
    if (Number(/^[~^]?(\d+)[.\dx]*$/.exec(range)?.[1]) > latest)
      return `npm error code ETARGET\nnpm error notarget No matching version found for ${name}@${range}.\nswarmscope: the latest major version that the simulator knows is ${latest}.\n`;
  }
  // A range with a colon or a slash is an alias, a path or a repository, so the registry is not asked for the name.
  const unknown = others.flatMap(([name, range]) =>
    NAME.test(name) && !/[:/]/.test(range) && !Object.hasOwn(CARRIED, name) ? name : [],
  );
  const typo = typoIn(unknown);
  if (typo) return typo;
  if (unknown.length > 0) onUnknown?.(unknown);
  for (const [name, version] of Object.entries(withDependencies(wanted))) {
    if (!NAME.test(name)) continue;
    files.makeFolder(`${folder}/node_modules/${name}`, true);
    files.write(`${folder}/node_modules/${name}/package.json`, `${JSON.stringify({ name, version })}\n`);
  }
  files.makeFolder(`${folder}/node_modules`, true);
  files.write(`${folder}/${RECEIPT}`, `${JSON.stringify(choice ?? {})}\n`);
  return null;
}

function withDependencies(wanted: Ranges): Ranges {
  if (!wanted.express) return wanted;
  const ofExpress4 = /^\D*4\b/.test(wanted.express) && { 'body-parser': '^1' };
  return { ...Object.fromEntries(WITH_EXPRESS.map((name) => [name, 'latest'])), ...ofExpress4, ...wanted };
}

/** A step that the simulated shell could not follow is assumed to have installed what is listed. */
const isInstallAssumed = (image: Place['image']): boolean | undefined =>
  image?.history?.some(({ createdBy }) => !createdBy.includes('#(nop)') && INSTALL_STEP.test(createdBy)) &&
  !Object.keys(image.files ?? {}).some((path) => path.endsWith(RECEIPT));

const listedIn = (files: ContainerFiles, folder: string): Ranges =>
  withDependencies(textsOf(manifestIn(files, folder)?.dependencies));

function receivedIn(files: ContainerFiles, folder: string): Choice | null {
  const { tree, names } = jsonObject(files.read(`${folder}/${RECEIPT}`) ?? '') ?? {};
  return typeof tree === 'number' && Array.isArray(names) ? { tree, names: names.map(String) } : null;
}

/** Returns the target of the bind mount that holds a path. */
export const bindMountOver = ({ config }: Place, path: string): string | undefined =>
  config.mounts.findLast(({ type, target }) => type === 'bind' && `${path}/`.startsWith(`${target}/`))?.target;

/**
 * Returns the packages that a mounted folder of the project brings along, including those for development. Simplified: its
 * `node_modules` is on no host, so it counts as installed if `dependencies` has packages that fit its `package.json`.
 */
function mountedIn(place: Place, folder: string): Ranges | null {
  const { files, dependencies } = place;
  if (!dependencies || !bindMountOver(place, folder) || files.stat(`${folder}/node_modules`)) return null;
  const { devDependencies, optionalDependencies } = manifestIn(files, folder) ?? {};
  const listed = { ...textsOf(devDependencies), ...textsOf(optionalDependencies), ...listedIn(files, folder) };
  return treeFor(dependencies, listed) && listed;
}

/** Returns which of the project's own packages are installed in a folder. */
export function choiceIn(place: Place, folder: string): Choice | null {
  const { image, files, dependencies } = place;
  if (!dependencies) return null;
  const mounted = mountedIn(place, folder);
  if (mounted) return treeFor(dependencies, mounted);
  return receivedIn(files, folder) ?? (isInstallAssumed(image) ? treeFor(dependencies, listedIn(files, folder)) : null);
}

/** Returns the version of the package that the code in a folder would find, or null. */
export function installedVersion(place: Place, name: string, folder: string): string | null {
  const { image, files } = place;
  if (!NAME.test(name)) return null;
  const isAssumed = isInstallAssumed(image);
  for (let above = files.resolve(folder); ; above = parentOf(above)) {
    const version =
      textsOf(manifestIn(files, `${above}/node_modules/${name}`)).version ??
      ownValue(mountedIn(place, above) ?? (isAssumed ? listedIn(files, above) : {}), name);
    if (version !== undefined || above === '/') return version ?? null;
  }
}
