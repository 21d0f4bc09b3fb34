/** Says what an action is about, and gives a chapter of such actions its title. */
import { plural, t } from '@lingui/core/macro';
import { shortList } from '../../diagnosis/words/wording.ts';
import { shortenCommand } from '../../lib/text/shorten-command.ts';
import type { EventPayloads } from '../../protocol/event-payloads.ts';
import { isKind } from '../../protocol/events.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { Topic } from '../../protocol/kept-lecture.ts';
import { isChange } from '../../sandbox/history/action-log.ts';
import { faultLabel } from '../format/fault-text.ts';
import { moveLabel, parseMove } from '../format/move.ts';
import type { Observed } from './class-run.ts';
import { labelsOf } from './draft.ts';
import { inputsOf } from './lecture-actions.ts';

export interface Subject {
  topic: Topic;
  /** The nodes, services or other objects. */
  names: string[];
  /** Words the title for the names of all the chapter's actions. `nodes` counts the swarm's nodes at its end. */
  title(names: readonly string[], nodes: number): string;
}

const MAX_TITLE = 60;
const REPAIRS = /^(power-on|daemon-(start|resume)|port-open|.*-(mend|unclog)|heal.*)$/;

const fixed = (topic: Topic, title: string, ...names: string[]): Subject => ({ topic, names, title: () => title });

/** Returns null for an action that has not changed the cluster. */
export function subjectOf(observed: Observed): Subject | null {
  const inputs = inputsOf(observed.action);
  if (!inputs.some(isChange)) return null;
  const faults = inputs.flatMap((input) => (input.kind === 'fault' ? input.fault : []));
  if (faults.length > 0) return faultSubject(faults);
  const deployed = inputs.flatMap((input) =>
    input.kind === 'report' && input.report.is === 'deployed' ? input.report : [],
  );
  const stack = deployed[0]?.file?.stack;
  if (stack) return fixed('other', t`The stack ${stack}`, stack);
  const paths = inputs.flatMap((input) => (input.kind === 'request' && isChange(input) ? input.request.path : []));
  if (paths.some((path) => /\/containers\/[^/]+\/(kill|stop)$/.test(path)))
    return fixed('crash', t`A container is stopped`);
  const created = inputs.find((input) => input.kind === 'request' && input.request.path.endsWith('/containers/create'));
  if (created?.kind === 'request') {
    const { host } = created;
    return fixed('other', t`A container on ${host}`);
  }
  if (inputs.some(({ kind }) => kind.startsWith('load-'))) return fixed('clients', commandTitle(observed));
  if (paths.length === 0 && inputs.some(({ kind }) => kind === 'connect')) return requestSubject(observed);
  return storeSubject(observed) ?? fixed('other', commandTitle(observed));
}

export function requestSubject({ action, url }: Observed): Subject {
  const call = inputsOf(action).flatMap((input) =>
    input.kind === 'connect' && input.call.kind === 'connect' ? input.call : [],
  );
  const host = call[0]?.target.host ?? '';
  if (url) return fixed('browse', t`${host} in the Browser`, new URL(url).host);
  return fixed('request', host ? t`A request to ${host}` : t`A request`);
}

/** The action's own words, shortened. */
export function commandTitle({ move, unwritable = '' }: Pick<Observed, 'move' | 'unwritable'>): string {
  const label = move === null ? unwritable : (labelsOf({ moves: [move] })[0] ?? moveLabel(parseMove(move)));
  return shortenCommand(label, MAX_TITLE);
}

const swarmTitle: Subject['title'] = (names, nodes) =>
  nodes > 0
    ? plural(nodes, { one: 'A swarm of # node', other: 'A swarm of # nodes' })
    : plural(names.length, { one: '# new host', other: '# new hosts' });

function faultSubject(faults: readonly Fault[]): Subject {
  const fault = faults[0]!;
  const hosts = faults.flatMap((one) => ('machine' in one ? one.machine : []));
  const about = (topic: Topic, title: (nodes: string, count: number) => string): Subject => ({
    topic,
    names: hosts,
    title: (names) => title(shortList(names), names.length),
  });
  switch (fault.kind) {
    case 'machine-create':
      return { topic: 'swarm', names: hosts, title: swarmTitle };
    case 'power-off':
      return about('failure', (nodes, count) => (count > 1 ? t`${nodes} lose power` : t`${nodes} loses power`));
    case 'power-on':
      return about('repair', (nodes, count) => (count > 1 ? t`${nodes} come back` : t`${nodes} comes back`));
    case 'daemon-stop':
      return about('failure', (nodes) => t`Docker stops on ${nodes}`);
    case 'container-crash':
      return about('crash', (nodes) => t`A container crashes on ${nodes}`);
    default:
      return fixed(REPAIRS.test(fault.kind) ? 'repair' : 'failure', faultLabel(fault));
  }
}

/** One line can change several services, or one several times. The title says where that ends. */
function updateSubject(updates: readonly EventPayloads['service.updated'][]): Subject {
  const rolling = updates.filter(({ newTemplate }) => newTemplate);
  const scaling = updates.filter(({ replicas }) => replicas);
  const all = [...new Set(([rolling, scaling].find(({ length }) => length > 0) ?? updates).map((one) => one.name))];
  const name = shortList(all);
  if (rolling.length > 0) return fixed('update', t`A rolling update of ${name}`, ...all);
  if (scaling.length === 0)
    return fixed('other', all.length > 1 ? t`A change to ${name}` : t`${name} is changed`, ...all);
  const count = scaling.at(-1)!.replicas!.to;
  return fixed('scale', all.length > 1 ? t`Scaling ${name}` : t`${name} scales to ${count}`, ...all);
}

/** The first kind of event that matches decides, because `docker swarm init` also creates a network, for example. */
function storeSubject({ events }: Observed): Subject | null {
  const named = (topic: Topic, pattern: RegExp, title: (names: string, count: number) => string): Subject | null => {
    const names = events.flatMap(({ kind, data }) => {
      const { name, hostname } = data as { name?: string; hostname?: string | null };
      return pattern.test(kind) ? (name ?? hostname ?? []) : [];
    });
    return names.length > 0 ? { topic, names, title: (all) => title(shortList(all), all.length) } : null;
  };
  if (events.some(isKind('swarm.force-new-cluster'))) return fixed('repair', t`A new cluster is forced`);
  if (events.some(isKind('swarm.init', 'swarm.join'))) return { topic: 'swarm', names: [], title: swarmTitle };
  const leaver = events.find(isKind('swarm.leave'))?.machine;
  if (leaver) return fixed('node', t`${leaver} leaves the swarm`, leaver);
  const updates = events.filter(isKind('service.updated')).map(({ data }) => data);
  if (updates.length > 0) return updateSubject(updates);
  const availability = events.find(isKind('node.availability'))?.data.availability;
  if (availability === 'drain') return named('drain', /^node\.availability/, (nodes) => t`Draining ${nodes}`);
  const role = events.find(isKind('node.role'))?.data.to;
  return (
    named('update', /^service\.rolled-back/, (name) => t`${name} is rolled back`) ??
    named('create', /^service\.created/, (names, count) =>
      count > 1 ? t`The services ${names}` : t`The service ${names}`,
    ) ??
    named('remove', /^(service|network|secret|config|node)\.removed/, (names) => t`Removing ${names}`) ??
    named('network', /^network\.created/, (names, count) =>
      count > 1 ? t`The networks ${names}` : t`The network ${names}`,
    ) ??
    named('secret', /^(secret|config)\.created/, (names) => t`Storing ${names} in the swarm`) ??
    (role &&
      named('node', /^node\.role$/, (nodes) => (role === 'manager' ? t`Promoting ${nodes}` : t`Demoting ${nodes}`))) ??
    named('node', /^node\.(availability|updated)/, (nodes) => t`A change to ${nodes}`)
  );
}
