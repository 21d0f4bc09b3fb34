/** Gives a learner back the files that a lesson has replaced. It overwrites nothing, so the step finds its own files as it expects them. */
import type { SavedFile } from '../../protocol/autosave.ts';
import { isWithin } from '../../protocol/host-files.ts';
import type { FileSystem } from '../../shell/process.ts';
import { HOME } from '../../shell/shell.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';

const FOLDER = `${HOME}/my-files`;

/** Other files configure a host or its Docker client, and could bring back what a restore has just repaired. */
const isDocument = (path: string): boolean =>
  [HOME, '/root', '/tmp'].some((folder) => isWithin(path, folder)) && !isWithin(path, `${HOME}/.docker`);

/** With `inPlace`, a document returns to its path if that is free. Returns where the other files are now, as `host:path`. */
export async function returnFiles(
  loaded: LoadedWorld,
  files: readonly SavedFile[],
  inPlace: boolean,
): Promise<string[]> {
  const runner = await loaded.commands();
  const hosts = loaded.travel.shown.snapshot().machines.map(({ name }) => name);
  const moved = new Set<string>();
  // Earlier copies go first, so that they keep their numbers.
  const isCopy = ({ path }: SavedFile): boolean => isWithin(path, FOLDER);
  for (const file of [...files.filter(isCopy), ...files.filter((one) => !isCopy(one))]) {
    const { path, text } = file;
    const host = hosts.includes(file.host) ? file.host : (hosts[0] ?? file.host);
    const disk = runner.host(host)!.files;
    const name = path.slice(isWithin(path, HOME) ? HOME.length + 1 : 1);
    if (disk.read(path) === text || loaded.start.files?.[name] === text) continue;
    const mayStay = host === file.host && (isCopy(file) || (inPlace && isDocument(path)));
    const stays = mayStay && freePath(disk, path, text) === path;
    const target = stays ? path : freePath(disk, `${FOLDER}/${host === file.host ? '' : `${file.host}/`}${name}`, text);
    disk.write(target, text);
    if (!stays) moved.add(`${host}:~${target.slice(HOME.length)}`);
  }
  return [...moved];
}

/** Numbers each part of the path that something else has taken. */
function freePath(disk: FileSystem, wanted: string, text: string): string {
  const names = wanted.split('/').slice(1);
  return names.reduce((folder, name, index) => {
    const isTaken = (path: string): boolean =>
      index < names.length - 1
        ? disk.read(path) !== null
        : disk.isDirectory(path) || (disk.read(path) ?? text) !== text;
    let path = `${folder}/${name}`;
    for (let number = 2; isTaken(path); number++) path = `${folder}/${name}.${number}`;
    return path;
  }, '');
}
