/**
 * Parses pasted terminal output: the JSON of `docker node inspect`, `docker service inspect` and `docker network inspect` in any
 * order, or the table of `docker node ls`. Objects are recognised by their fields. Prompts and other text between them are skipped.
 */
import { t } from '@lingui/core/macro';
import { fieldsOf } from '../../protocol/untrusted.ts';
import type { DockerObjects } from './scenario-from-docker.ts';

/** Longer texts are refused. */
export const MAX_PASTED = 20_000_000;

export type ReadOutput = { ok: true; objects: DockerObjects } | { ok: false; message: string };

export function readDockerOutput(pasted: string): ReadOutput {
  const millions = MAX_PASTED / 1e6;
  if (pasted.length > MAX_PASTED)
    return { ok: false, message: t`The text is longer than ${millions} million characters.` };
  const documents = documentsIn(pasted);
  if (documents.broken !== null) return { ok: false, message: documents.broken };
  const things = documents.values.flatMap((value) => (Array.isArray(value) ? value : [value]));
  const nodes = things.filter((thing) => kindOf(thing) === 'node');
  const services = things.filter((thing) => kindOf(thing) === 'service');
  const networks = things.filter((thing) => kindOf(thing) === 'network');
  const listed = nodes.length > 0 ? nodes : nodesOfTable(pasted);
  if (listed.length === 0)
    return {
      ok: false,
      message: t`This text describes no node and is not a Compose file. Paste the output of docker node inspect $(docker node ls -q).`,
    };
  return { ok: true, objects: { nodes: listed, services, networks } };
}

function kindOf(thing: unknown): 'node' | 'service' | 'network' | null {
  const fields = fieldsOf(thing);
  const spec = fieldsOf(fields.Spec);
  if (Object.hasOwn(spec, 'TaskTemplate')) return 'service';
  if (Object.hasOwn(fields, 'Description') && Object.hasOwn(spec, 'Role')) return 'node';
  return Object.hasOwn(fields, 'Driver') && Object.hasOwn(fields, 'IPAM') ? 'network' : null;
}

/** Returns the outermost JSON arrays and objects in a text. */
function documentsIn(text: string): { values: unknown[]; broken: string | null } {
  const values: unknown[] = [];
  for (let at = 0; at < text.length; ) {
    const start = nextOf(text, at);
    if (start < 0) break;
    const end = endOf(text, start);
    if (end < 0) {
      const line = lineOf(text, start);
      return { values, broken: t`The JSON that starts on line ${line} is incomplete.` };
    }
    try {
      values.push(JSON.parse(text.slice(start, end)));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      const line = lineOf(text, start);
      const reason = error.message;
      return { values, broken: t`The JSON that starts on line ${line} is invalid: ${reason}` };
    }
    at = end;
  }
  return { values, broken: null };
}

/** Finds the next bracket at the start of a line. Other brackets belong to prompts and commands. */
function nextOf(text: string, from: number): number {
  const begin = /^[ \t]*[[{]/gm;
  begin.lastIndex = from;
  const found = begin.exec(text);
  return found ? found.index + found[0].length - 1 : -1;
}

/** Returns the position after the bracket that closes the one at `start`, or -1. */
function endOf(text: string, start: number): number {
  let depth = 0;
  let inText = false;
  for (let at = start; at < text.length; at++) {
    const letter = text[at];
    if (inText) {
      if (letter === '\\') at++;
      else if (letter === '"') inText = false;
    } else if (letter === '"') inText = true;
    else if (letter === '[' || letter === '{') depth++;
    else if (letter === ']' || letter === '}') {
      depth--;
      if (depth === 0) return at + 1;
    }
  }
  return -1;
}

const lineOf = (text: string, at: number): number => text.slice(0, at).split('\n').length;

/** Converts the rows of `docker node ls` to partial node objects. */
function nodesOfTable(text: string): unknown[] {
  const rows = text.matchAll(
    /^([a-z0-9]{25})[ \t]+(?:\*[ \t]+)?(\S+)[ \t]+(Ready|Down|Unknown|Disconnected)[ \t]+(Active|Pause|Drain)[ \t]*(Leader|Reachable|Unreachable)?/gm,
  );
  return [...rows].map(([, id, hostname, state, availability, manager]) => ({
    ID: id,
    Spec: { Role: manager ? 'manager' : 'worker', Availability: availability?.toLowerCase() },
    Description: { Hostname: hostname },
    Status: { State: state?.toLowerCase() },
    ...(manager && { ManagerStatus: { Leader: manager === 'Leader' } }),
  }));
}
