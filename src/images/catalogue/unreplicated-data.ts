/** Reads from a service's spec whether its tasks are servers that each keep their own data. */
import type { ImageLibrary } from '../../engine/runtime/image-library.ts';
import { isApartOnPurpose, isOneDatabase } from './separate-data.ts';
import { storeOf } from './stores.ts';

/** Simplified: it reads configs, but no settings in secrets or bind mounts. */
export const unreplicatedDataOf: ImageLibrary['unreplicatedData'] = ({ task, endpoint }, configText) => {
  const { image, command, args, env, labels, dir, hostname, mounts, configs } = task.container;
  const store = storeOf(
    {
      Config: {
        Image: image,
        Entrypoint: [...command],
        Cmd: [...args],
        Env: [...env],
        Labels: labels,
        WorkingDir: dir,
        Hostname: hostname,
      },
      Mounts: mounts.map(({ target }) => ({ Destination: target })),
    },
    () => new Map(configs.map(({ id, target }) => [target.replace(/^\/?/, '/'), configText(id)])),
  );
  if (!store?.isExclusive || store.cluster || !isOneDatabase(store)) return null;
  const portModes = endpoint?.ports.map(({ publishMode }) => publishMode) ?? [];
  return isApartOnPurpose(store, portModes, task) ? null : store.folder;
};
