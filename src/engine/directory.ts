/** The ids, versions and secrets that requests refer to, with their names: what a replay needs to adapt a recorded request. */
import type { Decisions, DirectoryEntry } from '../protocol/replay.ts';
import { BASE36, HEX, letters } from './kernel/ids.ts';
import type { KernelState } from './kernel/kernel.ts';
import { drawn, streamAt } from './kernel/random.ts';
import type { Machine } from './machine.ts';
import { referenceManager, swarmOf } from './reference-manager.ts';

/** Uses the store of the swarm that `host` manages, or else the one that stands for the cluster. */
export function directoryOf(machines: readonly Machine[], host: string): DirectoryEntry[] {
  const entries: DirectoryEntry[] = [];
  for (const { name: machine, runtime } of machines)
    for (const { id, config } of runtime.state.containers.values())
      entries.push({ kind: 'container', id, name: config.name, machine });
  const swarm = swarmOf(machines.find(({ name }) => name === host));
  const store = referenceManager(swarm ? machines.filter((machine) => swarmOf(machine) === swarm) : machines)?.store;
  if (!store) return entries;
  for (const { id, meta, joinTokens } of store.all('cluster')) {
    entries.push({ kind: 'cluster', id, name: '', version: meta.version });
    for (const [name, token] of Object.entries(joinTokens)) entries.push({ kind: 'token', id: token, name });
  }
  for (const { id, meta, description } of store.all('node'))
    entries.push({ kind: 'node', id, name: description?.hostname ?? '', version: meta.version });
  for (const kind of ['service', 'network', 'secret', 'config'] as const)
    for (const { id, meta, spec } of store.all(kind))
      entries.push({ kind, id, name: spec.annotations.name, version: meta.version });
  for (const { id, serviceAnnotations, slot } of store.all('task'))
    entries.push({ kind: 'task', id, name: `${serviceAnnotations.name}.${slot}` });
  return entries;
}

/** Another engine may have drawn this much further than this one. */
const LOOK_AHEAD = 5000;

const ID_STREAMS = [
  ['ids', BASE36],
  ['ids', HEX],
  ['container-ids', HEX],
  ['certificates', BASE36],
  ['tokens', BASE36],
] as const;

/**
 * Returns a function that finds where an id, or a prefix of one, lies in its random stream. Each character is one draw, so this works
 * for the ids of any engine version with the same seed. Null: no run with this seed makes that id.
 */
export function idLocator({ seed, random }: KernelState): (id: string) => number | null {
  const texts = ID_STREAMS.map(([purpose, alphabet]) => {
    const stream = streamAt(seed, purpose, 0);
    const length = (random[purpose] ? drawn(random[purpose]) : 0) + LOOK_AHEAD;
    let text = '';
    while (text.length < length) text += letters(stream, alphabet, 1000);
    return text;
  });
  return (id) => texts.map((text) => text.indexOf(id)).find((position) => position >= 0) ?? null;
}

/** The length of the longest id. */
const ID_LENGTH = 64;

/** Returns those decisions that lead to an id which begins with one of these words. */
export function decisionsBehind(seed: number, decisions: Decisions, words: readonly string[]): Decisions {
  const found: Decisions = {};
  for (const [purpose, alphabet] of ID_STREAMS)
    for (const [subject, positions] of Object.entries(decisions[purpose] ?? {})) {
      const last = positions.findLastIndex((position) => {
        const id = letters(streamAt(seed, purpose, Number(position)), alphabet, ID_LENGTH);
        return words.some((word) => id.startsWith(word));
      });
      if (last >= 0) found[purpose] = { ...found[purpose], [subject]: positions.slice(0, last + 1) };
    }
  return found;
}
