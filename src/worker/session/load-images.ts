/** Puts a stack's private images on the nodes of a running swarm, as `docker load` on each of them would. */
import { familiarName, imageOf, parseReference } from '../../engine/runtime/registry.ts';
import { imageLibrary } from '../../images/partial-library.ts';
import { ARCHIVE_TYPE, type Archive } from '../../lib/archive.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';

const LOAD_TIMEOUT_MICROS = 120_000_000;

/** Returns false unless every node has the image afterwards. An archive cannot give an image a digest. */
export async function loadImage(
  { driver }: LoadedWorld,
  { nodes, machines }: Snapshot,
  name: string,
): Promise<boolean> {
  const reference = parseReference(name);
  const hosts = machines.filter((machine) => nodes.some((node) => node.machine === machine.name));
  if (reference?.digest !== null || hosts.some(({ power, daemon }) => !power || daemon !== 'running')) return false;
  const files = {
    'manifest.json': [{ Config: 'config.json', RepoTags: [familiarName(reference)] }],
    'config.json': imageOf(imageLibrary, reference),
  };
  const body: Archive = {
    entries: Object.entries(files).map(([path, content]) => ({ path, text: JSON.stringify(content), mode: 0o644 })),
  };
  const request = { method: 'POST', path: '/images/load', headers: { 'Content-Type': ARCHIVE_TYPE }, body } as const;
  const loaded = Promise.all(hosts.map((host) => driver.client(host.name).stream(request, () => {}).done));
  if (!(await driver.settle(loaded, driver.world.now + LOAD_TIMEOUT_MICROS))) return false;
  await loaded;
  return true;
}
