/** Error texts about containers that the runtime and the daemon share. */
import type { Container } from './container.ts';

/** Precedes every error that a start meets while it joins networks. `moby: daemon/start_linux.go` */
export const NETWORKING_FAILED = 'failed to set up container networking';

/** `moby: runconfig/errors.go` */
export const CONNECT_TO_HOST =
  'cannot connect container to host network - container must be created in host network mode';
export const DISCONNECT_FROM_HOST =
  'cannot disconnect container from host network - container was created in host network mode';

/** Explains why a running container is not removed. `ref` is what the client called it. `moby: daemon/delete.go` */
export function cannotRemove({ state }: Container, ref: string): string {
  const why =
    state === 'paused'
      ? 'container is paused and must be unpaused first'
      : `container is ${state}: stop the container before removing or force remove`;
  return `cannot remove container "${ref}": ${why}`;
}
