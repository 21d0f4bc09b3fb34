/** States and names as Docker's tables spell them. They are the same in every language, like the terminal's output. */
import type { NodeView, TaskStateName } from '../../protocol/snapshot.ts';

const capitalised = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** `Running`, as `docker service ps` prints it. */
export const taskStateText = (state: TaskStateName): string => capitalised(state);

/** `Ready` or `Drain`, as `docker node ls` prints it. */
export const nodeStateText = (state: NodeView['state'] | NodeView['availability']): string => capitalised(state);

/** The part of an id that Docker's tables show. */
export const shortId = (id: string): string => id.slice(0, 12);

/** Shortens a task's container name, `web.2.<task id>`, to `web.2`. Other names stay as they are. */
export const shortContainerName = (name: string): string => name.replace(/(\w)(\.[0-9a-z]{25}){1,2}\b/g, '$1');

/** Removes the digest that an image was pinned to. */
export const shortImageName = (image: string): string => image.replace(/@sha256:[0-9a-f]+$/, '');

/** Removes the prefix length from `10.0.0.6/24`. */
export const withoutPrefixLength = (address: string): string => address.replace(/\/\d+$/, '');

/** Removes the wrapping of gRPC and of the runtime from one of Docker's errors, so that its cause comes first. */
export const errorText = (message: string): string =>
  message
    .replace(/rpc error: code = \w+ desc = |failed to create task for container: .*? container process: /g, '')
    .trim();
