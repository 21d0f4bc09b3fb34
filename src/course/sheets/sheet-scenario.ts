/** Builds the scenario that a lab sheet starts from: its hosts, their roles and the files in their home directories. */
import { t } from '@lingui/core/macro';
import { knownRepositories } from '../../content/examples/known-projects.ts';
import { lessonScenario } from '../../content/scenarios/lesson-scenario.ts';
import { maxMachines } from '../../content/scenarios/scenarios.ts';
import { REPOSITORIES, readClone } from '../../protocol/repositories.ts';
import { LAPTOP, type Start } from '../../protocol/start.ts';
import { isManagerName } from './command-shapes.ts';
import type { Sheet, SheetDocument, SheetSetup } from './sheet.ts';
import { filesUsedBy, pathsWithin } from './wanted-files.ts';

export const isHostName = (name: string): boolean => /^[a-z][a-z\d.-]{0,62}$/i.test(name) && name !== 'localhost';

export function setupProblem({ start, hosts }: SheetSetup): string | null {
  if ((hosts.length === 0 && start !== 'laptop') || hosts.length > maxMachines)
    return t`A cluster has 1 to ${maxMachines} hosts.`;
  for (const [index, name] of hosts.entries()) {
    if (!isHostName(name))
      return t`“${name}” cannot be a host's name. Begin with a letter, and use only letters, digits, dots and hyphens.`;
    if (hosts.indexOf(name) < index || (start === 'laptop' && name === LAPTOP.name))
      return t`Two hosts are named ${name}.`;
  }
  return null;
}

/** `setup.start` decides what exists at first: only a `laptop`, blank `hosts`, or a formed `swarm`. */
export function scenarioOfSheet(sheet: Sheet, document: SheetDocument): Start {
  const { setup, author } = sheet;
  const start = lessonScenario(sheet.title || t`Lab sheet`, {
    blank: setup.hosts.length,
    files: filesOf(sheet, document),
  });
  if (setup.start === 'laptop') return { ...start, hosts: [LAPTOP] };
  const hosts = start.hosts.map((host, index) => ({ ...host, name: setup.hosts[index]! }));
  if (setup.start === 'hosts') return { ...start, hosts };
  // Hosts for which the sheet has a join command start outside the swarm, unless the user has chosen the setup.
  const joiningLater = document.setup ? [] : hosts.slice(1).filter(({ name }) => author.roles.has(name));
  const managers = hosts.filter(
    (host, index) =>
      !joiningLater.includes(host) &&
      (index === 0 || isManagerName(host.name) || author.managers.has(author.hosts[index]!)),
  );
  const workers = hosts.filter((host) => !joiningLater.includes(host) && !managers.includes(host));
  return {
    ...start,
    hosts: [...managers, ...workers, ...joiningLater],
    managers: managers.length,
    workers: workers.length,
  };
}

/** Compares a folder's name, ignoring the branch that GitHub's archives append. */
export const isFolderNamed = (folder: string, name: string): boolean =>
  name === folder || name === folder.replace(/-(main|master)$/, '');

const LEAVES_FOLDER = /^[/~]|(^|\/)\.\.(\/|$)/;

/** Returns the files of the sheet's folder, under the directory in which its commands first look for them. */
function filesOf({ parts }: Sheet, { folder, source }: SheetDocument): Start['files'] {
  if (!folder) return undefined;
  const files = Object.entries(folder.files).filter(([path]) => !LEAVES_FOLDER.test(path));
  const under = (directory: string): [string, string][] => files.map(([path, text]) => [`${directory}/${path}`, text]);
  const script = parts.flatMap(({ kind, text }) => (kind === 'command' ? text.replaceAll('\\\n', ' ') : [])).join('\n');
  const clonedNames = [...script.matchAll(/\bgit (clone [^\n;&|#]+)/g)].flatMap(
    ([, line]) => readClone(line!.trim().split(/\s+/))?.name ?? [],
  );
  const enteredPaths = [...script.matchAll(/\bcd (?:[~.]\/)?(\w[\w./-]*)/g)].map(([, path]) => path!.split('/'));
  const mentionedPaths = script
    .split(/[\s=]+/)
    .map((word) => word.replace(/^\.\//, '').split('/'))
    .filter(
      (path) =>
        /^\w[\w.-]*$/.test(path[0]!) &&
        path.length < 20 &&
        Object.hasOwn(folder.files, path.slice(path.indexOf(folder.name) + 1).join('/')),
    );
  // `directory` is the path by which the commands first reach the folder: `labs/app` for `cd labs/app/web`.
  const isFolder = (name: string): boolean => isFolderNamed(folder.name, name);
  const firstPath = [...enteredPaths, ...mentionedPaths].find((path) => path.some(isFolder)) ?? [];
  const directory = firstPath.slice(0, firstPath.findIndex(isFolder) + 1).join('/');
  const sheetPath = files.find(([, text]) => text === source)?.[0] ?? '';
  const sheetDirectory = sheetPath.slice(0, sheetPath.lastIndexOf('/') + 1);
  // In the home directory, the files beside the sheet also appear at the top level.
  const inHome = [
    ...files,
    ...files
      .filter(([path]) => path.startsWith(sheetDirectory))
      .map(([path, text]) => [path.slice(sheetDirectory.length), text]),
  ];
  if (clonedNames.length === 0)
    return Object.fromEntries(
      directory && !files.some(([path]) => path.startsWith(`${directory}/`)) ? under(directory) : inHome,
    );
  // Single files, or the tutorial's own folder, may be another project than the one that it clones.
  const mayBeRepository = (name: string): boolean => {
    if (folder.name !== '' && sheetPath === '') return true;
    const used = pathsWithin(name, filesUsedBy(parts)).filter((path) => path !== 'README.md');
    const isThere = (path: string): boolean => Object.hasOwn(folder.files, path);
    return used.length === 0 ? !Object.hasOwn(knownRepositories, name) : used.some(isThere);
  };
  // The sheet clones repositories. If the folder is one of them, it goes where the simulated `git clone` finds it.
  const repository =
    clonedNames.find(isFolder) ?? (clonedNames.includes(firstPath[0]!) ? directory : clonedNames.find(mayBeRepository));
  if (repository === undefined) return Object.fromEntries(inHome);
  return Object.fromEntries([...under(`${REPOSITORIES}/${repository}`), ...(enteredPaths.length === 0 ? inHome : [])]);
}
