/**
 * The schema of stack files, versions 3.0 to 3.13, as rules for `validate.ts`. Throughout, `minor` is the 8 of version
 * 3.8. A `closed` mapping allows only the listed keys, an `open` one others too, and a `keyed` one user-chosen keys.
 * Source: the rules of `cli: cli/compose/schema/data/config_schema_v3.*.json`; each version only adds to the one
 * before.
 */

import { BEHAVIOUR_KEY, blockRule } from './behaviour-block.ts';
import { fieldRules } from './field-keys.ts';
import { anything, closed, keyed, listOf, open, type Properties, type } from './schema-builders.ts';
import type { Rule } from './validate.ts';

/** The newest version, which is the default for files without one. */
export const newestVersion = '3.13';

/** The rules for a version such as `3.8`; null if there is no such version. */
export function rulesFor(version: string): Rule | null {
  const minor = /^3\.(\d|1[0-3])$/.exec(version)?.[1];
  return minor === undefined ? null : file(Number(minor));
}

/** Properties that exist from version `first` on. */
function since(minor: number, first: number, properties: Properties): Properties {
  return minor >= first ? properties : {};
}

/** Accepts anything, because `validateBlocks` has clearer errors. */
const block: Rule = { suggests: blockRule };
const text = type('string');
const integer = type('integer');
const number = type('number');
const bool = type('boolean');
const duration: Rule = { types: ['string'], format: 'duration' };
const uniqueTexts = listOf(text, { uniqueItems: true });
const textOrTexts: Rule = { oneOf: [text, uniqueTexts] };
const command: Rule = { oneOf: [text, listOf(text)] };
const pairs: Rule = {
  oneOf: [keyed(/.+/, type('string', 'number', 'null'), { closed: true }), listOf(text, { uniqueItems: true })],
};
const driverOptions = keyed(/^.+$/, type('string', 'number'));
const name = /^[a-zA-Z0-9._-]+$/;

/** Allows `x-` fields in a mapping from version `first` on. */
function extensions(minor: number, first: number): Partial<Rule> {
  return minor >= first ? { patterns: [{ pattern: /^x-/, rule: anything }] } : {};
}

function file(minor: number): Rule {
  const secret = fileObject(minor, { driver: text, driver_opts: driverOptions });
  return closed(
    {
      version: text,
      services: keyed(name, service(minor), { closed: true }),
      networks: keyed(name, network(minor)),
      volumes: keyed(name, volume(minor), { closed: true }),
      ...since(minor, 1, { secrets: keyed(name, secret, { closed: true }) }),
      ...since(minor, 3, { configs: keyed(name, fileObject(minor, {}), { closed: true }) }),
    },
    { ...(minor < 10 && { required: ['version'] }), ...extensions(minor, 4) },
  );
}

function service(minor: number): Rule {
  return closed(
    {
      deploy: deployment(minor),
      build: build(minor),
      cap_add: uniqueTexts,
      cap_drop: uniqueTexts,
      ...since(minor, 9, { cgroupns_mode: text }),
      cgroup_parent: text,
      command,
      ...since(minor, 3, { configs: fileReferences, credential_spec: credentialSpec(minor) }),
      container_name: text,
      depends_on: uniqueTexts,
      devices: uniqueTexts,
      dns: textOrTexts,
      dns_search: textOrTexts,
      domainname: text,
      entrypoint: command,
      env_file: textOrTexts,
      environment: pairs,
      expose: listOf(type('string', 'number'), { uniqueItems: true }),
      external_links: uniqueTexts,
      extra_hosts: pairs,
      healthcheck: healthcheck(minor),
      ...fieldRules('container', minor),
      image: text,
      ipc: text,
      labels: pairs,
      links: uniqueTexts,
      logging: closed({ driver: text, options: keyed(/^.+$/, type('string', 'number', 'null')) }),
      mac_address: text,
      network_mode: text,
      networks: serviceNetworks(minor),
      pid: type('string', 'null'),
      ports: ports(minor),
      privileged: bool,
      restart: text,
      security_opt: uniqueTexts,
      shm_size: type('number', 'string'),
      ...since(minor, 1, { secrets: fileReferences }),
      sysctls: pairs,
      stdin_open: bool,
      tmpfs: textOrTexts,
      ulimits: keyed(/^[a-z]+$/, {
        oneOf: [integer, closed({ hard: integer, soft: integer }, { required: ['soft', 'hard'] })],
      }),
      ...since(minor, 13, { oom_score_adj: integer }),
      userns_mode: text,
      volumes: mounts(minor),
      ...since(minor, 7, { [BEHAVIOUR_KEY]: block }),
    },
    extensions(minor, 7),
  );
}

function build(minor: number): Rule {
  const context = {
    context: text,
    dockerfile: text,
    args: pairs,
    ...since(minor, 2, { cache_from: uniqueTexts }),
    ...since(minor, 3, { labels: pairs }),
    ...since(minor, 4, { network: text, target: text }),
    ...since(minor, 5, { shm_size: type('integer', 'string') }),
    ...since(minor, 9, { extra_hosts: pairs }),
  };
  return { oneOf: [text, minor >= 11 ? open(context) : closed(context)] };
}

const fileReferences = listOf({
  oneOf: [text, open({ source: text, target: text, uid: text, gid: text, mode: number })],
});

function credentialSpec(minor: number): Rule {
  return closed({ ...since(minor, 8, { config: text }), file: text, registry: text });
}

function serviceNetworks(minor: number): Rule {
  const attachment = closed({
    aliases: uniqueTexts,
    ...since(minor, 13, { driver_opts: driverOptions }),
    ipv4_address: text,
    ipv6_address: text,
  });
  return { oneOf: [uniqueTexts, keyed(name, { oneOf: [attachment, type('null')] }, { closed: true })] };
}

function ports(minor: number): Rule {
  if (minor < 2) return listOf({ types: ['string', 'number'], format: 'ports' }, { uniqueItems: true });
  const long = closed({ mode: text, target: integer, published: integer, protocol: text });
  const short: Rule[] = [
    { types: ['number'], format: 'ports' },
    { types: ['string'], format: 'ports' },
  ];
  return listOf({ oneOf: [...short, long] }, { uniqueItems: true });
}

function mounts(minor: number): Rule {
  if (minor < 2) return uniqueTexts;
  const properties = {
    type: text,
    source: text,
    target: text,
    read_only: bool,
    consistency: text,
    bind: open({ propagation: text }),
    volume: open({ nocopy: bool }),
    ...since(minor, 6, { tmpfs: open({ size: { types: ['integer'], minimum: 0 } }) }),
  };
  return listOf({ oneOf: [text, closed(properties, { required: ['type'] })] });
}

function healthcheck(minor: number): Rule {
  const time = minor >= 4 ? duration : text;
  return closed({
    disable: bool,
    ...fieldRules('health', minor),
    interval: time,
    retries: number,
    test: command,
    timeout: time,
  });
}

function deployment(minor: number): Rule {
  return closed(
    {
      mode: text,
      ...fieldRules('endpoint', minor),
      replicas: integer,
      labels: pairs,
      ...since(minor, 7, { rollback_config: updateConfig(minor) }),
      update_config: updateConfig(minor),
      resources: resources(minor),
      restart_policy: closed(fieldRules('restart', minor)),
      placement: closed({
        ...fieldRules('placement', minor),
        ...since(minor, 3, { preferences: listOf(closed({ spread: text })) }),
      }),
    },
    { types: ['object', 'null'] },
  );
}

function updateConfig(minor: number): Rule {
  return closed({
    ...fieldRules('update', minor),
    ...since(minor, 4, { order: { types: ['string'], enum: ['start-first', 'stop-first'] } }),
  });
}

function resources(minor: number): Rule {
  const generic = listOf(closed({ discrete_resource_spec: closed({ kind: text, value: number }) }));
  return closed({
    limits: closed(fieldRules('limits', minor)),
    reservations: closed({ ...fieldRules('reservations', minor), ...since(minor, 5, { generic_resources: generic }) }),
  });
}

const external: Rule = { types: ['boolean', 'object'], properties: { name: text } };

function network(minor: number): Rule {
  return closed(
    {
      ...since(minor, 5, { name: text }),
      driver: text,
      driver_opts: driverOptions,
      ipam: closed({ driver: text, config: listOf(closed({ subnet: text })) }),
      external: { ...external, closed: true },
      internal: bool,
      ...since(minor, 2, { attachable: bool }),
      labels: pairs,
    },
    { types: ['object', 'null'], ...extensions(minor, 7) },
  );
}

function volume(minor: number): Rule {
  return closed(
    {
      ...since(minor, 4, { name: text }),
      driver: text,
      driver_opts: driverOptions,
      external: { ...external, closed: true },
      labels: pairs,
      ...since(minor, 10, { 'x-cluster-spec': clusterSpec }),
    },
    { types: ['object', 'null'], ...extensions(minor, 7) },
  );
}

const segments = listOf(open({ segments: pairs }));

const clusterSpec = open({
  group: text,
  access_mode: open({
    scope: text,
    sharing: text,
    block_volume: open({}),
    mount_volume: open({ fs_type: text, mount_flags: listOf(text) }),
  }),
  accessibility_requirements: open({ requisite: segments, preferred: segments }),
  capacity_range: open({ required_bytes: text, limit_bytes: text }),
  availability: text,
});

/** A secret or a config. Only a secret has the `driver` properties. */
function fileObject(minor: number, driver: Properties): Rule {
  return closed(
    {
      ...since(minor, 5, { name: text }),
      file: text,
      external,
      labels: pairs,
      ...since(minor, 8, { ...driver, template_driver: text }),
    },
    extensions(minor, 7),
  );
}
