/** Reads which state a container holds, from its settings and the configuration that is mounted into it. */

import type { ContainerInspect, Task } from '../../docker/engine-api.ts';
import { type Store, storeOf } from '../../images/catalogue/stores.ts';
import type { MountedTexts } from '../../images/catalogue/stores-settings.ts';
import { isArchive } from '../../lib/archive.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { resolvePath } from '../../shell/os/paths.ts';

/** The texts that an import supplies for files that it was not given. */
const PLACEHOLDER = /^(#!.*\n)?# placeholder\n|^(placeholder\S*|contents of \S+|\{\})?\s*$/;

/**
 * Leaves the run as it is, though the daemon logs each file that is read. Only a manager can list the configs of a
 * task, so the folder may be unknown while none answers.
 */
export function readStore(trial: Trial, node: string, details: ContainerInspect): Store | null {
  return storeOf(details, (): MountedTexts | null => {
    const targets = swarmFilesOf(trial, details);
    const binds = (details.Mounts ?? []).flatMap(({ Type, Destination }) => (Type === 'bind' ? Destination : []));
    return targets && new Map([...binds, ...targets].flatMap((path) => textsAt(trial, node, details.Id, path)));
  });
}

function swarmFilesOf(trial: Trial, { Config }: ContainerInspect): string[] | null {
  const id = Config.Labels?.['com.docker.swarm.task.id'];
  if (!id) return [];
  for (const { name } of trial.world.snapshot().machines) {
    const spec = trial.get<Task>(name, `/tasks/${id}`)?.Spec.ContainerSpec;
    if (!spec) continue;
    return [
      ...(spec.Configs ?? []).flatMap(({ File }) => (File ? resolvePath('/', File.Name) : [])),
      ...(spec.Secrets ?? []).flatMap(({ File }) => (File ? resolvePath('/run/secrets', File.Name) : [])),
    ];
  }
  return null;
}

/** Returns the files at or below a path in a container. A text is null if it is not known. */
export function textsAt(trial: Trial, node: string, container: string, path: string): [string, string | null][] {
  const body = trial.read(node, 'GET', `/containers/${container}/archive`, { path })?.body;
  // The test's own markers are hidden files, and do not make an empty folder a known one.
  const texts = (isArchive(body) ? body.entries : []).flatMap(({ path: below, text }): [string, string | null][] =>
    text === null || below.includes('/.')
      ? []
      : [[resolvePath(path, `../${below}`), PLACEHOLDER.test(text) ? null : text]],
  );
  return texts.length > 0 ? texts : [path, `${path}/`].map((one) => [one, null]);
}
