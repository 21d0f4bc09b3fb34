/**
 * The parts of `docker ... inspect` output that are needed to recreate a swarm. The input is untrusted: sizes are bounded, and
 * anything that is not in Docker's format is skipped.
 */
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { isIpv4, isPrefixedAddress } from '../../lib/subnets.ts';

export interface NodeDescription {
  name: string;
  address: string | null;
  manager: boolean;
  leader: boolean;
  availability: 'active' | 'pause' | 'drain';
  labels: Record<string, string>;
}

export interface NetworkDescription {
  id: string;
  name: string;
  attachable: boolean;
  internal: boolean;
  encrypted: boolean;
  subnets: string[];
}

/** A secret or a config; the text of a secret is always null. */
export interface SecretOrConfig {
  name: string;
  text: string | null;
}

/** A service's specification, in Docker's own spelling; `swarm-commands.ts` reads it field by field. */
export interface ServiceDescription {
  name: string;
  spec: Json;
}

export interface SwarmDescription {
  nodes: NodeDescription[];
  networks: NetworkDescription[];
  secrets: SecretOrConfig[];
  configs: SecretOrConfig[];
  services: ServiceDescription[];
}

export type Json = Readonly<Record<string, unknown>>;

export const emptyDescription = (): SwarmDescription => ({
  nodes: [],
  networks: [],
  secrets: [],
  configs: [],
  services: [],
});

/** The limit for each kind of object. */
const MOST = 200;
const MOST_TEXT = 500_000;

export function isJson(value: unknown): value is Json {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns a nested object, such as `part(spec, 'TaskTemplate', 'ContainerSpec')`, or an empty one if it is missing. */
export function objectAt(value: unknown, ...path: readonly string[]): Json {
  let at: unknown = value;
  for (const name of path) at = isJson(at) && Object.hasOwn(at, name) ? at[name] : undefined;
  return isJson(at) ? at : {};
}

export function text(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, MOST_TEXT) : '';
}

export function list(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value.slice(0, MOST) : [];
}

/** The names that Docker accepts. */
const nameForm = /^[a-zA-Z0-9][a-zA-Z0-9_.-]{0,62}$/;

export function labelsOf(value: unknown): Record<string, string> {
  const labels = Object.entries(isJson(value) ? value : {}).slice(0, MOST);
  return Object.fromEntries(labels.filter((entry): entry is [string, string] => typeof entry[1] === 'string'));
}

/** Adds one inspected object. Returns false if it is not a swarm object. */
export function addInspected(swarm: SwarmDescription, value: unknown): boolean {
  if (!isJson(value)) return false;
  const spec = objectAt(value, 'Spec');
  if (isJson(value.Description) || (typeof spec.Role === 'string' && typeof spec.Availability === 'string'))
    return add(swarm.nodes, nodeOf(value));
  if (isJson(spec.TaskTemplate)) return add(swarm.services, { name: text(spec.Name), spec });
  if (typeof value.Driver === 'string' && typeof value.Scope === 'string') {
    if (value.Scope !== 'swarm' || value.Ingress === true) return true;
    return add(swarm.networks, networkOf(value));
  }
  if (typeof spec.Name === 'string' && typeof value.ID === 'string') {
    const isConfig = typeof spec.Data === 'string';
    return add(isConfig ? swarm.configs : swarm.secrets, {
      name: spec.Name,
      text: isConfig ? fromBase64(text(spec.Data)) : null,
    });
  }
  return false;
}

function add<Row extends { name: string }>(rows: Row[], row: Row): boolean {
  if (!nameForm.test(row.name)) return false;
  const index = rows.findIndex(({ name }) => name === row.name);
  if (index >= 0) rows[index] = row;
  else if (rows.length < MOST) rows.push(row);
  return true;
}

function nodeOf(value: Json): NodeDescription {
  const spec = objectAt(value, 'Spec');
  const manager = objectAt(value, 'ManagerStatus');
  const address = text(objectAt(value, 'Status').Addr);
  const availability = text(spec.Availability);
  return {
    name: text(objectAt(value, 'Description').Hostname) || text(value.ID).slice(0, 12),
    address: isIpv4(address) && address !== '0.0.0.0' ? address : null,
    manager: spec.Role === 'manager',
    leader: manager.Leader === true,
    availability: availability === 'drain' || availability === 'pause' ? availability : 'active',
    labels: labelsOf(spec.Labels),
  };
}

function networkOf(value: Json): NetworkDescription {
  const subnets = list(objectAt(value, 'IPAM').Config).map((config) => text(objectAt(config).Subnet));
  return {
    id: text(value.Id),
    name: text(value.Name),
    attachable: value.Attachable === true,
    internal: value.Internal === true,
    encrypted: Object.hasOwn(objectAt(value, 'Options'), 'encrypted'),
    subnets: subnets.filter(isPrefixedAddress),
  };
}

/** Returns null unless the data is UTF-8 text, which is the case if encoding the result gives the same data. */
export function fromBase64(letters: string): string | null {
  const decoded = decodeBase64Text(letters);
  return encodeBase64(utf8Bytes(decoded)).replace(/=+$/, '') === letters.replace(/[=\s]+$/, '') ? decoded : null;
}
