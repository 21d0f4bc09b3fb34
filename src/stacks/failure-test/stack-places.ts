/** Relates the services of a cluster to the stack files that they were deployed from. */

import { SourcePositions } from '../../cli/compose/source-positions.ts';
import { outlineOf } from '../../cli/compose/stack-references.ts';
import { goText, isMapping, type Value } from '../../cli/compose/value.ts';
import type { FilePlace } from '../../protocol/failure-test.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { StackSource } from './stack-source.ts';

export class StackPlaces {
  readonly #stack: string | null;
  readonly #namedStack: string | null;
  readonly #files: readonly { path: string; positions: SourcePositions }[];
  /** The stack files by their paths, in the order of `-c`. */
  readonly texts: Record<string, string>;
  /** Services are named without it. Null if the cluster has no stack, or several. */
  readonly onlyStack: string | null;

  /** With `isAboutStack`, the source's services are named without their stack even beside others. */
  constructor(source: StackSource | null, { services }: Snapshot, isAboutStack = false) {
    this.#stack = source?.stack ?? null;
    this.#namedStack = isAboutStack ? this.#stack : null;
    this.texts = source?.texts ?? {};
    this.#files = Object.entries(this.texts).map(([path, text]) => ({ path, positions: new SourcePositions(text) }));
    const stacks = new Set(services.map((service) => service.stack ?? null));
    this.onlyStack = stacks.size === 1 ? [...stacks][0]! : null;
  }

  readonly nameOf = (service: string): string => withoutStack(service, this.onlyStack ?? this.#namedStack);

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

  /** Returns the setting of a service's mount, or all its `volumes` if the files do not have it. */
  mountAt(service: string, target: string): string[] {
    const mounts = this.written(service, 'volumes');
    const index = Array.isArray(mounts) ? mounts.findIndex((one) => goText(one).includes(target)) : -1;
    return index < 0 ? ['volumes'] : ['volumes', String(index)];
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
