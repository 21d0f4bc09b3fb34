/** Relates the services of a cluster to the stack files that it was imported from. */

import { SourcePositions } from '../../cli/compose/source-positions.ts';
import { outlineOf } from '../../cli/compose/stack-references.ts';
import { isMapping, type Value } from '../../cli/compose/value.ts';
import type { FilePlace } from '../../protocol/failure-test.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { FileSystem } from '../../shell/process.ts';
import { HOME } from '../../shell/shell.ts';

export const homePath = (path: string): string => (path.startsWith('/') ? path : `${HOME}/${path}`);

export class StackPlaces {
  readonly #stack: string | null;
  readonly #files: readonly { path: string; positions: SourcePositions }[];
  /** The stack files by their paths, in the order of `-c`. */
  readonly texts: Record<string, string> = {};
  /** Services are named without it. Null if the cluster has no stack, or several. */
  readonly onlyStack: string | null;

  /** Reads the stack files, in the order of `-c`, from a host's disk, where the user may have edited them. */
  constructor({ imported }: Start, disk: FileSystem | undefined, { services }: Snapshot) {
    this.#stack = imported?.name ?? null;
    this.#files = (imported?.stackFiles ?? []).flatMap((path) => {
      const text = disk?.read(homePath(path));
      if (typeof text !== 'string') return [];
      this.texts[path] = text;
      return { path, positions: new SourcePositions(text) };
    });
    const stacks = new Set(services.map((service) => service.stack ?? null));
    this.onlyStack = stacks.size === 1 ? [...stacks][0]! : null;
  }

  readonly nameOf = (service: string): string => withoutStack(service, this.onlyStack);

  has(path: readonly string[]): boolean {
    return this.#files.some(({ positions }) => positions.has(path));
  }

  /** Returns a key of a service as the last file that has it spells it, with its variables. */
  written(service: string, key: string): Value | undefined {
    const path = [withoutStack(service, this.#stack), key];
    const child = (node: Value | undefined, part: string): Value | undefined =>
      isMapping(node) ? node.get(part) : undefined;
    return Object.values(this.texts)
      .map((text) => path.reduce(child, outlineOf(text).get('services')))
      .findLast((value) => value !== undefined);
  }

  /** Returns the line of a service's setting in the last file that has it, or else that of its nearest ancestor. */
  placeOf(service: string, setting: readonly string[]): FilePlace | null {
    const name = withoutStack(service, this.#stack);
    if (name === service) return null;
    for (let depth = setting.length; depth >= 0; depth--) {
      const path = ['services', name, ...setting.slice(0, depth)];
      const has = ({ positions }: { positions: SourcePositions }): boolean => positions.has(path);
      const found = depth > 0 ? this.#files.findLast(has) : this.#files.find(has);
      if (found) return { file: found.path, line: found.positions.ofPath(path) };
    }
    return null;
  }
}

function withoutStack(service: string, stack: string | null): string {
  return stack !== null && service.startsWith(`${stack}_`) ? service.slice(stack.length + 1) : service;
}
