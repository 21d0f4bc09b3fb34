/** The daemon's event log, which `docker events` shows. `moby: daemon/events/events.go`, `filter.go` */

import type { EventMessage } from '../../docker/engine-api.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import type { Filters } from '../manager/controlapi/control-request.ts';
import type { Container } from '../runtime/container.ts';
import { sortedMap } from './go-json.ts';

/** Docker retains this many events for clients that pass `since`. */
export const MAX_EVENTS = 256;

export interface NewEvent {
  readonly type: 'container' | 'network' | 'volume' | 'image' | 'node' | 'service' | 'secret' | 'config' | 'daemon';
  readonly action: string;
  readonly id: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** Default: local. */
  readonly scope?: 'local' | 'swarm';
}

/** A logged event. Few are ever requested, so conversion to Docker's JSON happens on demand. */
export interface LoggedEvent {
  readonly event: NewEvent;
  /** Unix time in microseconds. Nanoseconds would exceed the precision of a number. */
  readonly micros: number;
}

/** Creates an event with a container's labels, image and name. `moby: daemon/events.go` */
export function containerEvent({ id, config }: Container, action: string, more: NewEvent['attributes'] = {}): NewEvent {
  const attributes = { ...config.labels, image: config.image, name: config.name, ...more };
  return { type: 'container', action, id, attributes };
}

/** Creates the event for a prune, even if it removed nothing. `reclaimed` is in bytes. */
export function pruneEvent(type: 'container' | 'image' | 'network' | 'volume', reclaimed = 0): NewEvent {
  return { type, action: 'prune', id: '', attributes: { reclaimed: String(reclaimed) } };
}

/** Converts an event to Docker's JSON, including the legacy fields of container and image events. */
export function eventMessage({ event, micros }: LoggedEvent): EventMessage {
  const attributes = sortedMap(event.attributes);
  const from = event.type === 'container' && attributes.image ? { from: attributes.image } : {};
  const old =
    event.type === 'container' || event.type === 'image' ? { status: event.action, id: event.id, ...from } : {};
  return {
    ...old,
    Type: event.type,
    Action: event.action,
    Actor: { ID: event.id, Attributes: attributes },
    scope: event.scope ?? 'local',
    time: Math.floor(micros / 1e6),
    timeNano: micros * 1000,
  };
}

/** Returns true if an event passes the filters. Keys named after an object type match its ID or name. */
export function eventMatches(event: EventMessage, filters: Filters): boolean {
  return Object.entries(filters).every(([key, wanted]) => wanted.length === 0 || passes(event, key, wanted));
}

function passes(event: EventMessage, key: string, wanted: readonly string[]): boolean {
  const { ID: id, Attributes: attributes } = event.Actor;
  switch (key) {
    case 'event':
      return wanted.some((action) => event.Action === action || event.Action.startsWith(`${action}:`));
    case 'type':
      return wanted.includes(event.Type);
    case 'scope':
      return wanted.includes(event.scope ?? 'local');
    case 'label':
      return wanted.every((label) => {
        const [name, ...value] = label.split('=');
        const own = ownValue(attributes, name!);
        return own !== undefined && (value.length === 0 || own === value.join('='));
      });
    case 'image': {
      const image = event.Type === 'image' ? (attributes.name ?? id) : attributes.image;
      return image !== undefined && wanted.some((name) => image === name || image.split(':')[0] === name);
    }
    case 'config':
    case 'container':
    case 'daemon':
    case 'network':
    case 'node':
    case 'plugin':
    case 'secret':
    case 'service':
    case 'volume':
      // This matches by prefix on events of any type, so `service=web` also finds the containers `web.1...`.
      return wanted.some((name) => id.startsWith(name) || attributes.name?.startsWith(name));
    default:
      return true;
  }
}
