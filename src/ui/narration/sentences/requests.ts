/** Sentences for Engine API requests. A route without one is shown as it was sent. */
import { t } from '@lingui/core/macro';
import type { InputPayloads } from '../../../protocol/event-payloads.ts';
import { shortId } from '../docker-terms.ts';
import type { Names, Subjects } from '../facts.ts';

/** `id` is the first group of the route's pattern. */
type Wording = (host: string, id: string, names: Names) => string;

const ofService =
  (words: (service: string) => string): Wording =>
  (_, id, names) =>
    words(names.service(id) ?? (id.length === 25 ? shortId(id) : id));
const ofNode =
  (words: (node: string) => string): Wording =>
  (_, id, names) =>
    words(names.node(id) ?? (id.length === 25 ? shortId(id) : id));

const routes: readonly (readonly [RegExp, Wording])[] = [
  [/^POST \/swarm\/init$/, (host) => t`You asked ${host} to initialise a swarm.`],
  [/^POST \/swarm\/join$/, (host) => t`You asked ${host} to join the swarm.`],
  [/^POST \/swarm\/leave$/, (host) => t`You asked ${host} to leave the swarm.`],
  [/^POST \/swarm\/update$/, () => t`You asked to update the swarm.`],
  [/^POST \/swarm\/unlock$/, (host) => t`You gave ${host} an unlock key.`],
  [/^POST \/services\/create$/, () => t`You asked for a new service.`],
  [/^POST \/services\/([^/]+)\/update$/, ofService((service) => t`You asked to update the service ${service}.`)],
  [/^DELETE \/services\/([^/]+)$/, ofService((service) => t`You asked to remove the service ${service}.`)],
  [/^POST \/nodes\/([^/]+)\/update$/, ofNode((node) => t`You asked to update the node ${node}.`)],
  [/^DELETE \/nodes\/([^/]+)$/, ofNode((node) => t`You asked to remove the node ${node}.`)],
  [/^POST \/networks\/create$/, () => t`You asked for a new network.`],
  [/^DELETE \/networks\/[^/]+$/, () => t`You asked to remove a network.`],
  [/^POST \/networks\/[^/]+\/connect$/, () => t`You asked to connect a container to a network.`],
  [/^POST \/networks\/[^/]+\/disconnect$/, () => t`You asked to disconnect a container from a network.`],
  [/^POST \/secrets\/create$/, () => t`You asked for a new secret.`],
  [/^POST \/secrets\/[^/]+\/update$/, () => t`You asked to update a secret.`],
  [/^DELETE \/secrets\/[^/]+$/, () => t`You asked to remove a secret.`],
  [/^POST \/configs\/create$/, () => t`You asked for a new config.`],
  [/^POST \/configs\/[^/]+\/update$/, () => t`You asked to update a config.`],
  [/^DELETE \/configs\/[^/]+$/, () => t`You asked to remove a config.`],
  [/^POST \/volumes\/create$/, (host) => t`You asked ${host} to create a volume.`],
  [/^DELETE \/volumes\/[^/]+$/, (host) => t`You asked ${host} to remove a volume.`],
  [/^POST \/containers\/create/, (host) => t`You asked ${host} to create a container.`],
  [/^POST \/containers\/[^/]+\/start$/, (host) => t`You asked ${host} to start a container.`],
  [/^POST \/containers\/[^/]+\/kill$/, (host) => t`You asked ${host} to kill a container.`],
  [/^POST \/containers\/[^/]+\/stop$/, (host) => t`You asked ${host} to stop a container.`],
  [/^POST \/containers\/[^/]+\/restart$/, (host) => t`You asked ${host} to restart a container.`],
  [/^POST \/containers\/[^/]+\/rename$/, (host) => t`You asked ${host} to rename a container.`],
  [/^POST \/containers\/[^/]+\/attach$/, (host) => t`You attached to a container on ${host}.`],
  [/^POST \/containers\/[^/]+\/wait$/, (host) => t`You waited for a container on ${host}.`],
  [
    /^POST \/(?:containers\/[^/]+\/exec|exec\/[^/]+\/start)$/,
    (host) => t`You ran a command in a container on ${host}.`,
  ],
  [/^PUT \/containers\/[^/]+\/archive$/, (host) => t`You copied files into a container on ${host}.`],
  [/^DELETE \/containers\/[^/]+$/, (host) => t`You asked ${host} to remove a container.`],
  [/^POST \/images\/create$/, (host) => t`You asked ${host} to pull an image.`],
  [/^POST \/images\/.+\/push$/, (host) => t`You asked ${host} to push an image.`],
  [/^POST \/build$/, (host) => t`You asked ${host} to build an image.`],
];

export function requestText({ method, path }: InputPayloads['input.request'], { host, names }: Subjects): string {
  const request = `${method} ${path}`;
  for (const [pattern, words] of routes) {
    const match = pattern.exec(request);
    if (match) return words(host, match[1] ?? '', names);
  }
  return t`You sent ${request} to ${host}.`;
}
