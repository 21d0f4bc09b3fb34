/** Finds the files that the user's own programs write into their containers, where they end with the task. */
import { MARKER_PREFIX } from '../../docker/behaviour/labels.ts';
import { isArchive } from '../../lib/archive.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { standingsOf } from '../../sandbox/observer/standing.ts';
import { DISPOSABLE, mountOf } from './data-markers.ts';
import { inspect } from './subjects.ts';

const NO_DATA = /^\/(etc|dev|proc)\/|\/(node_modules|\.npm)\/|(\.(log|pid|sock|lock)|lock\.json|\/package\.json)$/;

/** Returns the paths by the id of the service. */
export function filesInContainers(trial: Trial): Map<string, string[]> {
  const found = new Map<string, string[]>();
  for (const [id, { live }] of standingsOf(trial.world.snapshot())) {
    const paths = live.flatMap((task) => {
      const { machine, container } = task;
      const details = container.ownCode && inspect(trial, task);
      if (!details) return [];
      const isFile = (path: string): boolean => {
        const body = trial.read(machine, 'GET', `/containers/${container.id}/archive`, { path })?.body;
        return isArchive(body) && typeof body.entries[0]?.text === 'string';
      };
      return (trial.get<{ Path: string }[]>(machine, `/containers/${container.id}/changes`) ?? [])
        .map(({ Path }) => Path)
        .filter((path) => !DISPOSABLE.test(path) && !NO_DATA.test(path) && !path.includes(MARKER_PREFIX))
        .filter((path) => !mountOf(path, details) && isFile(path));
    });
    if (paths.length > 0) found.set(id, [...new Set(paths)]);
  }
  return found;
}
