/** Lists the pushed images that a registry still has. */
import { type Located, registriesOn, storageOf } from '../cluster-registries.ts';
import type { Machine } from '../machine.ts';
import type { Image } from '../runtime/container.ts';

/** Each machine's registry containers, as of its `activity`. */
const known = new WeakMap<Machine, { activity: number; registries: Located[] }>();

function cachedRegistriesOn(machine: Machine): Located[] {
  const { activity } = machine;
  if (known.get(machine)?.activity !== activity) known.set(machine, { activity, registries: registriesOn(machine) });
  return known.get(machine)!.registries;
}

export function pushedImages(machines: readonly Machine[]): Image[] {
  const runtime = machines[0]?.runtime;
  if (!runtime) return [];
  const needsRegistries = Object.values(runtime.state.registry.inContainers).includes(true);
  const registries = needsRegistries ? machines.flatMap(cachedRegistriesOn).map(storageOf) : [];
  return runtime.images.pushed(registries).map(([, image]) => image);
}
