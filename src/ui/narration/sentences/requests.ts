/** Sentences for Engine API requests. A route without one is shown as it was sent. */
import { t } from '@lingui/core/macro';
import { shortId } from '../../../diagnosis/words/docker-terms.ts';
import type { InputPayloads } from '../../../protocol/event-payloads.ts';
import type { EventSubjects, NameLookup } from '../event-subjects.ts';

/** Builds the sentence for a route. `id` is the first group of the route's pattern. */
type SentenceBuilder = (host: string, id: string, names: NameLookup) => string;

const FULL_ID_LENGTH = 25;

const withObjectName =
  (kind: 'service' | 'node', buildSentence: (name: string) => string): SentenceBuilder =>
  (_, id, names) =>
    buildSentence(names[kind](id) ?? (id.length === FULL_ID_LENGTH ? shortId(id) : id));

const routes: readonly (readonly [RegExp, SentenceBuilder])[] = [
  [/^POST \/swarm\/init$/, (host) => t`${host} was asked to initialise a swarm.`],
  [/^POST \/swarm\/join$/, (host) => t`${host} was asked to join the swarm.`],
  [/^POST \/swarm\/leave$/, (host) => t`${host} was asked to leave the swarm.`],
  [/^POST \/swarm\/update$/, () => t`The swarm was asked to update its settings.`],
  [/^POST \/swarm\/unlock$/, (host) => t`You gave ${host} an unlock key.`],
  [/^POST \/services\/create$/, () => t`A new service was requested.`],
  [
    /^POST \/services\/([^/]+)\/update$/,
    withObjectName('service', (service) => t`The swarm was asked to update the service ${service}.`),
  ],
  [
    /^DELETE \/services\/([^/]+)$/,
    withObjectName('service', (service) => t`The swarm was asked to remove the service ${service}.`),
  ],
  [
    /^POST \/nodes\/([^/]+)\/update$/,
    withObjectName('node', (node) => t`The swarm was asked to update the node ${node}.`),
  ],
  [/^DELETE \/nodes\/([^/]+)$/, withObjectName('node', (node) => t`The swarm was asked to remove the node ${node}.`)],
  [/^POST \/networks\/create$/, () => t`A new network was requested.`],
  [/^DELETE \/networks\/[^/]+$/, (host) => t`${host} was asked to remove a network.`],
  [/^POST \/networks\/[^/]+\/connect$/, (host) => t`${host} was asked to connect a container to a network.`],
  [/^POST \/networks\/[^/]+\/disconnect$/, (host) => t`${host} was asked to disconnect a container from a network.`],
  [/^POST \/secrets\/create$/, () => t`A new secret was requested.`],
  [/^POST \/secrets\/[^/]+\/update$/, () => t`The swarm was asked to update a secret.`],
  [/^DELETE \/secrets\/[^/]+$/, () => t`The swarm was asked to remove a secret.`],
  [/^POST \/configs\/create$/, () => t`A new config was requested.`],
  [/^POST \/configs\/[^/]+\/update$/, () => t`The swarm was asked to update a config.`],
  [/^DELETE \/configs\/[^/]+$/, () => t`The swarm was asked to remove a config.`],
  [/^POST \/volumes\/create$/, (host) => t`${host} was asked to create a volume.`],
  [/^DELETE \/volumes\/[^/]+$/, (host) => t`${host} was asked to remove a volume.`],
  [/^POST \/containers\/create/, (host) => t`${host} was asked to create a container.`],
  [/^POST \/containers\/[^/]+\/start$/, (host) => t`${host} was asked to start a container.`],
  [/^POST \/containers\/[^/]+\/kill$/, (host) => t`${host} was asked to kill a container.`],
  [/^POST \/containers\/[^/]+\/stop$/, (host) => t`${host} was asked to stop a container.`],
  [/^POST \/containers\/[^/]+\/restart$/, (host) => t`${host} was asked to restart a container.`],
  [/^POST \/containers\/[^/]+\/rename$/, (host) => t`${host} was asked to rename a container.`],
  [/^POST \/containers\/[^/]+\/attach$/, (host) => t`You attached to a container on ${host}.`],
  [/^POST \/containers\/[^/]+\/wait$/, (host) => t`You waited for a container on ${host}.`],
  [
    /^POST \/(?:containers\/[^/]+\/exec|exec\/[^/]+\/start)$/,
    (host) => t`You ran a command in a container on ${host}.`,
  ],
  [/^PUT \/containers\/[^/]+\/archive$/, (host) => t`You copied files into a container on ${host}.`],
  [/^DELETE \/containers\/[^/]+$/, (host) => t`${host} was asked to remove a container.`],
  [/^POST \/images\/create$/, (host) => t`${host} was asked to pull an image.`],
  [/^POST \/images\/.+\/push$/, (host) => t`${host} was asked to push an image.`],
  [/^POST \/build$/, (host) => t`${host} was asked to build an image.`],
];

export function requestText({ method, path }: InputPayloads['input.request'], { host, names }: EventSubjects): string {
  const request = `${method} ${path}`;
  for (const [pattern, buildSentence] of routes) {
    const match = pattern.exec(request);
    if (match) return buildSentence(host, match[1] ?? '', names);
  }
  return t`You sent ${request} to ${host}.`;
}
