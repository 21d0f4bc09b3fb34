/**
 * Resolves a reference to an object: by full id, then exact name, then unique id prefix.
 * Source: `moby: daemon/cluster/helpers.go`. Simplified: the real daemon makes up to three requests for this; here the
 * manager does all three lookups in one.
 */
import type { StoreObjects } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { taskName } from '../../store/task-name.ts';
import { type ControlFailure, refuseBare } from './control-errors.ts';

/** Kinds that commands refer to. */
export type ReferredKind = Exclude<keyof StoreObjects, 'cluster'>;

type Found<K extends ReferredKind> = { readonly ok: true; readonly object: StoreObjects[K] } | ControlFailure;

/** Returns the one object that `ref` identifies, or Docker's error. */
export function find<K extends ReferredKind>(reader: StoreReader, kind: K, ref: string): Found<K> {
  const byId = reader.get(kind, ref);
  if (byId) return { ok: true, object: byId };
  const isCalled = NAMED[kind];
  const all = [...reader.all(kind)];
  let matches = all.filter((object) => isCalled(object, ref));
  if (matches.length === 0) matches = all.filter((object) => object.id.startsWith(ref));
  if (matches.length > 1)
    return refuseBare('InvalidArgument', `${kind} ${ref} is ambiguous (${matches.length} matches found)`);
  const object = matches[0];
  return object ? { ok: true, object } : refuseBare('NotFound', `${kind} ${ref} not found`);
}

/** Secrets and configs use a case-insensitive name index. Other names must also match exactly. */
const NAMED: { [K in ReferredKind]: (object: StoreObjects[K], name: string) => boolean } = {
  node: (node, name) => node.description?.hostname === name,
  service: (service, name) => service.spec.annotations.name === name,
  task: (task, name) => taskName(task) === name,
  network: (network, name) => network.spec.annotations.name === name,
  secret: (secret, name) => secret.spec.annotations.name.toLowerCase() === name.toLowerCase(),
  config: (config, name) => config.spec.annotations.name.toLowerCase() === name.toLowerCase(),
};
