/** `/volumes`. `moby: daemon/server/router/volume`, `volume/service` */

import type { Given } from '../../../docker/go-types/decode.ts';
import { volumeCreateRequest } from '../../../docker/go-types/requests.ts';
import { hexId } from '../../kernel/ids.ts';
import { hasLabels } from '../../manager/controlapi/list-filters.ts';
import type { Container } from '../../runtime/container.ts';
import { volumeDrivers } from '../../runtime/outside-storage.ts';
import { missingPlugin, validateVolume } from '../../runtime/validate-mounts.ts';
import { ANONYMOUS_VOLUME } from '../../runtime/volumes.ts';
import { volumeJson } from '../convert/volume.ts';
import { conflict, invalidParameter, notFound } from '../errors.ts';
import { pruneEvent } from '../event-log.ts';
import { boolFilter, isTrue, matches, parseFilters } from '../filters.ts';
import { sortedMap } from '../go-json.ts';
import { pluginStages, seekPlugin } from '../plugin-search.ts';
import { pruneFilter } from '../prune-filters.ts';
import type { Route } from '../route.ts';

const FILTERS = ['dangling', 'driver', 'label', 'name'];

export const listVolumes: Route = {
  start(daemon, call) {
    const filters = parseFilters(call.request.query?.filters, FILTERS);
    const { containers, volumes } = daemon.host.runtime.state;
    const dangling = boolFilter(filters, 'dangling');
    const shown = [...volumes.values()].filter(
      (volume) =>
        matches(filters, 'name', volume.name) &&
        matches(filters, 'driver', volume.driver) &&
        hasLabels(filters, 'label', volume.labels) &&
        (dangling === null || dangling === !isUsed(volume.name, containers)),
    );
    daemon.reply(call, { Volumes: shown.map((volume) => volumeJson(volume, daemon.host.epochMs)), Warnings: null });
  },
};

export const inspectVolume: Route = {
  start(daemon, call) {
    const volume = daemon.host.runtime.state.volumes.get(call.params.name!);
    if (!volume) throw notFound(`get ${call.params.name}: no such volume`);
    daemon.reply(call, volumeJson(volume, daemon.host.epochMs));
  },
};

export const createVolume: Route = {
  body: volumeCreateRequest,
  start(daemon, call) {
    const body = daemon.body<Given<typeof volumeCreateRequest>>(call);
    const name = body.Name || hexId(daemon.host.random('ids'));
    const driver = body.Driver || 'local';
    if (!volumeDrivers(daemon.host.provisions).includes(driver))
      return seekPlugin(daemon, call, { status: 404, message: missingPlugin(name, driver) });
    const problem = driver === 'local' ? validateVolume(name, body.DriverOpts ?? {}) : null;
    if (problem !== null) throw invalidParameter(problem);
    const volume = daemon.host.runtime.volumes.ensure(name, {
      labels: sortedMap({ ...body.Labels, ...(!body.Name && { [ANONYMOUS_VOLUME]: '' }) }),
      options: sortedMap({ ...body.DriverOpts }),
      driver,
    });
    daemon.reply(call, volumeJson(volume, daemon.host.epochMs), 201);
  },
  stages: pluginStages,
};

export const removeVolume: Route = {
  start(daemon, call) {
    const name = call.params.name!;
    const { containers, volumes } = daemon.host.runtime.state;
    const volume = volumes.get(name);
    if (!volume) {
      if (isTrue(call.request.query?.force)) return daemon.reply(call, null, 204);
      throw notFound(`get ${name}: no such volume`);
    }
    const users = [...containers.values()].filter((container) => uses(container, name)).map(({ id }) => id);
    if (users.length > 0) throw conflict(`remove ${name}: volume is in use - [${users.join(', ')}]`);
    daemon.host.runtime.volumes.remove(name);
    daemon.reply(call, null, 204);
  },
};

/** Named volumes are pruned only with `all`. */
export const pruneVolumes: Route = {
  start(daemon, call) {
    const filter = pruneFilter(call, daemon, ['all']);
    const { containers, volumes } = daemon.host.runtime.state;
    const all = isTrue(filter.filters.all?.[0]);
    const unused = [...volumes.values()].filter(
      ({ name, labels, createdAt }) =>
        (all || ANONYMOUS_VOLUME in labels) && filter.passes(labels, createdAt) && !isUsed(name, containers),
    );
    for (const { name } of unused) daemon.host.runtime.volumes.remove(name);
    const names = unused.map(({ name }) => name);
    daemon.event(pruneEvent('volume'));
    daemon.reply(call, { VolumesDeleted: names.length > 0 ? names : null, SpaceReclaimed: 0 });
  },
};

function isUsed(name: string, containers: ReadonlyMap<string, Container>): boolean {
  for (const container of containers.values()) if (uses(container, name)) return true;
  return false;
}

function uses({ config }: Container, name: string): boolean {
  return config.mounts.some(({ type, source }) => type === 'volume' && source === name);
}
