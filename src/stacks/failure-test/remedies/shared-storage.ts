/** Moves data to an NFS server outside the swarm, so that no node takes it down. */
import { t } from '@lingui/core/macro';
import { nextAddress } from '../../../sandbox/commands/command-runner.ts';
import type { Edit } from '../../edit/edit-stack.ts';
import { exportCommand } from '../../recreate/export-command.ts';
import { quoted } from '../../recreate/swarm-commands.ts';
import type { Baseline } from '../baseline.ts';
import { unguardedClient } from '../failures/exits.ts';
import { versionAdvice } from '../failures/store-settings.ts';
import { PIN, registryPortOf, writtenImage } from '../subjects.ts';
import { at, literally, newVolumeName, type Option, type Patient } from './change.ts';

const SERVER = 'nas';

/** Returns the scenario's file server, or else the commands that set up a machine as one. */
function serverFor({ start, snapshot }: Baseline, folders: readonly string[]): { address: string; commands: string[] } {
  const [given] = start.provisions?.fileServers ?? [];
  if (given) return { address: given, commands: [] };
  const existing = snapshot.machines.find(({ name }) => name === SERVER);
  return {
    address: existing?.address ?? nextAddress(snapshot.machines.map(({ address }) => address)),
    commands: [...(existing ? [] : [`docker-machine create ${SERVER}`]), exportCommand(SERVER, folders)],
  };
}

function describeServer(address: string, folders: readonly string[], isNew: boolean): string {
  const folder = folders.join(', ');
  return isNew
    ? t`The commands make ${SERVER}, a machine outside the swarm, export ${folder}. A real one needs the package nfs-kernel-server.`
    : t`This swarm has an NFS server at ${address}. For real hosts, export ${folder} on your own with \`rw,no_root_squash\`, and use its address.`;
}

/** Each volume gets a new name, because a node that has one of the old name would ignore the new options. */
export function sharedStorage(one: Patient): Option {
  const { baseline, name, store, service } = one;
  const local = baseline.markers.filter(({ serviceId, isShared }) => serviceId === one.id && !isShared);
  const wouldCollide = store && (one.live.length > 1 || one.cluster || service.mode !== 'replicated');
  const isFolderKnown = local.every(({ kind }) => /named|bind/.test(kind)) || !versionAdvice(one, baseline);
  if (local.length === 0 || wouldCollide || !isFolderKnown) return false;
  const mounts = [...new Map(local.map((marker) => [marker.target, marker])).values()].map((marker, index) => {
    const volume = newVolumeName(one, `${at(one, '')[1]}-nfs${index || ''}`);
    return { ...marker, volume, export: `/srv/${service.stack}-${volume}` };
  });
  const folders = mounts.map((mount) => mount.export);
  const { address, commands } = serverFor(baseline, folders);
  const edits = mounts.flatMap(({ kind, source, target, volume, export: folder }): Edit[] => {
    // Services that hand files to each other move together.
    const others = baseline.services.flatMap((user) =>
      (user.spec.TaskTemplate.ContainerSpec?.Mounts ?? []).flatMap(({ Source, Target = '', ReadOnly }) =>
        user.id !== one.id && !store && Source === source ? { user, target: Target, mode: ReadOnly ? ':ro' : '' } : [],
      ),
    );
    const old = ['volumes', source.slice(`${service.stack}_`.length)];
    const isUnused =
      kind === 'named' && (!store || baseline.markers.every((it) => it.source !== source || it.serviceId === one.id));
    return [
      ...[{ user: one, target, mode: '' }, ...others].flatMap(({ user, target: path, mode }): Edit[] => [
        { path: at(user, 'volumes'), append: `${volume}:${path}${mode}` },
        {
          path: at(user, 'volumes'),
          removeItems: new RegExp(`^(?!${literally(volume)}:)(.*:)?${literally(path)}/?(:\\w+)?$`),
        },
      ]),
      {
        path: ['volumes', volume],
        set: { driver_opts: { type: 'nfs', o: `addr=${address},nfsvers=4`, device: `:${folder}` } },
      },
      ...(isUnused && baseline.places.has(old) ? [{ path: old, remove: true } as const] : []),
    ];
  });
  return {
    label: t`Store it on NFS`,
    summary: t`depends on the NFS server`,
    words: `${t`Keep the data on NFS, where every node finds it.`} ${describeServer(address, folders, commands.length > 0)}`,
    price: [
      t`${name} is down while the NFS server is, and its data is lost with that server's disk.`,
      t`The new volume starts empty, so back up the data first.`,
      ...(store ? [t`If a node is cut off but keeps running, two servers may write to the same files.`] : []),
      ...(store && unguardedClient(baseline)
        ? [t`Your program has no listener for its client's \`error\` event, so it may crash while ${name} restarts.`]
        : []),
    ],
    edits,
    commands,
  };
}

/** For a registry beside the stack, which no file describes. */
export function sharedRegistry({ id, service, baseline }: Patient): Option {
  const marker = baseline.markers.find(({ serviceId, isShared }) => serviceId === id && !isShared);
  if (!marker) return false;
  const folder = `/srv/${service.name}`;
  const { address, commands } = serverFor(baseline, [folder]);
  const options = ['type=nfs', `device=:${folder}`, `o=addr=${address}`].map((option) => `volume-opt=${option}`);
  const mount = [`src=${service.name}-nfs`, `dst=${marker.target}`, ...options].join();
  const pins = (service.constraints ?? []).flatMap((one) => (PIN.test(one) ? `--constraint-rm ${quoted(one)} ` : []));
  const images = baseline.services
    .map(writtenImage)
    .filter((image) => service.ports.some(({ published }) => published === registryPortOf(image)));
  return {
    label: t`Store the images on NFS`,
    summary: t`depends on the NFS server`,
    words: `${t`Keep the registry's images on NFS, and push them again.`} ${describeServer(address, [folder], commands.length > 0)}`,
    price: [t`No node can pull an image while the NFS server is down.`],
    edits: [],
    commands: [
      ...commands,
      `docker service update -q ${pins.join('')}--mount-add ${mount} ${service.name}`,
      ...[...new Set(images)].map((image) => `docker push -q ${image}`),
    ],
  };
}
