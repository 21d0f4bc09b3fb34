/**
 * Answers the engine's questions about the server in a container: whether it finishes requests on a signal, how long it
 * keeps idle connections and, for a proxy, its sites and upstreams. `ImageLibrary` documents each function. The answers
 * come from the running program's state, or else from the image catalogue.
 */

import type { Container, Image } from '../engine/runtime/container.ts';
import { signalName } from '../engine/runtime/signals.ts';
import type { Micros } from '../protocol/events.ts';
import type { ProxyRoute, Upstream } from '../protocol/proxy-route.ts';
import { type ImageMetadata, metadataOfImage, metadataOfProgram } from './catalogue/metadata.ts';
import { serverIn } from './launch.ts';
import { programNamed } from './program-registry.ts';

export function finishesOn(container: Container, image: Image | undefined, signal: string): boolean {
  return metadataOfServer(container, image)?.finishesOn.includes(signalName(signal)) ?? false;
}

/** Simplified: only nginx and HAProxy read this time from their configuration, and any number of requests may share a connection. */
export function keepAliveOf(container: Container, image: Image | undefined): Micros | undefined {
  const server = serverIn(container);
  const configured = server?.state ? programNamed(server.name).keepAlive?.(server.state) : undefined;
  return configured ?? metadataOfServer(container, image)?.keepAlive;
}

export function routesOf(container: Container): ProxyRoute[] | undefined {
  const server = serverIn(container);
  return server?.state ? programNamed(server.name).routes?.(server.state) : undefined;
}

export function runsRegistry(container: Container): boolean {
  const server = serverIn(container);
  return Boolean(server && programNamed(server.name).isRegistry);
}

export function followsExpose(container: Container): boolean {
  const server = serverIn(container);
  return Boolean(server?.state && programNamed(server.name).followsExpose?.(server.state));
}

export function upstreamsOf(container: Container): Upstream[] | undefined {
  const server = serverIn(container);
  return server?.state ? programNamed(server.name).upstreams?.(server.state) : undefined;
}

/** Prefers the program's catalogue entry to the image's, because nginx, say, behaves the same in any image. */
function metadataOfServer(container: Container, image: Image | undefined): ImageMetadata | undefined {
  const server = serverIn(container);
  return server ? (metadataOfProgram(server.name) ?? (image && metadataOfImage(image))) : undefined;
}
