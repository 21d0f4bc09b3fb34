/** A *place* is the path of a package below the top `node_modules`, such as `koa` or `koa/node_modules/ms`. */

export const NESTED = '/node_modules/';

/** Returns where the package at `from` looks for another, the nearest place first. The project's own code has `from` empty. */
export function placesFor(name: string, from: string): string[] {
  const above = from === '' ? [] : from.split(NESTED);
  return [...above.map((_, up) => [...above.slice(0, above.length - up), name].join(NESTED)), name];
}

/** Splits a path below the top `node_modules` into the place of its package, and the rest. */
export function splitAtPlace(path: string): [place: string, rest: string] {
  const [, place = '', rest = ''] =
    /^((?:(?:@[^/]+\/)?[^/]+\/node_modules\/)*(?:@[^/]+\/)?[^/]+)\/?(.*)$/s.exec(path) ?? [];
  return [place, rest];
}

export const packageOf = (specifier: string): string => /^(@[^/]*\/)?[^/]*/.exec(specifier)![0];
