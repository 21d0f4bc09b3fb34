/** `/secrets` and `/configs` work alike, so "file" means either. `moby: daemon/cluster/secrets.go`, `configs.go` */

import type * as api from '../../../docker/engine-api.ts';
import { configSpec, secretSpec } from '../../../docker/go-types/swarm.ts';
import type { GoType } from '../../../lib/go-template/go-value.ts';
import type { Config, Secret } from '../../store/objects.ts';
import { configJson, configSpecFrom, secretJson, secretSpecFrom } from '../convert/secret.ts';
import type { Daemon } from '../daemon.ts';
import { invalidParameter } from '../errors.ts';
import { parseFilters } from '../filters.ts';
import { pluginStages, seekPlugin } from '../plugin-search.ts';
import { parseUint } from '../request.ts';
import type { Route } from '../route.ts';

type Kind = 'secret' | 'config';

const FILTERS: Record<Kind, readonly string[]> = {
  secret: ['id', 'label', 'name', 'names'],
  config: ['id', 'label', 'name'],
};

const BODY: Record<Kind, GoType> = { secret: secretSpec, config: configSpec };

export function listFiles(kind: Kind): Route {
  return {
    needsManager: true,
    start(daemon, call) {
      const filters = parseFilters(call.request.query?.filters, FILTERS[kind]);
      daemon.control(call, 'files', { op: `${kind}.list`, filters });
    },
    stages: {
      files: (daemon, call, files: readonly (Secret | Config)[]) =>
        daemon.reply(
          call,
          files.map((file) => fileJson(daemon, file)),
        ),
    },
  };
}

export function inspectFile(kind: Kind): Route {
  return {
    needsManager: true,
    start: (daemon, call) => daemon.control(call, 'file', { op: `${kind}.get`, ref: call.params.id! }),
    stages: { file: (daemon, call, file: Secret | Config) => daemon.reply(call, fileJson(daemon, file)) },
  };
}

export function createFile(kind: Kind): Route {
  return {
    needsManager: true,
    body: BODY[kind],
    start(daemon, call) {
      const given = daemon.body<api.SecretSpec & api.ConfigSpec>(call);
      const driver = kind === 'secret' && given.Driver?.Name;
      if (driver)
        seekPlugin(daemon, call, {
          status: 500,
          message: `rpc error: code = Unknown desc = plugin "${driver}" not found`,
        });
      else if (kind === 'secret') daemon.control(call, 'created', { op: 'secret.create', spec: secretSpecFrom(given) });
      else daemon.control(call, 'created', { op: 'config.create', spec: configSpecFrom(given) });
    },
    stages: { ...pluginStages, created: (daemon, call, { id }: { id: string }) => daemon.reply(call, { ID: id }, 201) },
  };
}

export function updateFile(kind: Kind): Route {
  return {
    needsManager: true,
    body: BODY[kind],
    start(daemon, call) {
      const version = parseUint(call.request.query?.version);
      if (version === null) throw invalidParameter(`invalid ${kind} version`);
      const ref = call.params.id!;
      if (kind === 'secret') {
        const spec = secretSpecFrom(daemon.body<api.SecretSpec>(call));
        daemon.control(call, 'updated', { op: 'secret.update', ref, version, spec });
      } else {
        const spec = configSpecFrom(daemon.body<api.ConfigSpec>(call));
        daemon.control(call, 'updated', { op: 'config.update', ref, version, spec });
      }
    },
    stages: { updated: (daemon, call) => daemon.reply(call, null) },
  };
}

export function removeFile(kind: Kind): Route {
  return {
    needsManager: true,
    start: (daemon, call) => daemon.control(call, 'removed', { op: `${kind}.remove`, ref: call.params.id! }),
    stages: { removed: (daemon, call) => daemon.reply(call, null, 204) },
  };
}

function fileJson(daemon: Daemon, file: Secret | Config): api.Secret | api.Config {
  const { epochMs } = daemon.host;
  return file.kind === 'secret' ? secretJson(file, epochMs) : configJson(file, epochMs);
}
