/** Changes a scenario's hosts so that the tasks of a stack can run on them. */
import type { Assumption } from '../../../protocol/import.ts';
import type { Start } from '../../../protocol/start.ts';
import type { HostNeeds, Supplied } from './needs.ts';
import { supplyBinds } from './supply-binds.ts';
import { supplyDrivers } from './supply-drivers.ts';
import { supplyImages } from './supply-images.ts';
import { supplyNodes } from './supply-nodes.ts';

/** Throws a `CallError` for a choice that is not possible. */
export function supplyHosts(given: Start, needs: HostNeeds): Supplied {
  let start = given;
  const assumptions: Assumption[] = [];
  // The nodes come first, because paths and servers can contain their names.
  for (const supply of [...(needs.keepsNodes ? [] : [supplyNodes]), supplyBinds, supplyDrivers, supplyImages]) {
    const supplied = supply(start, needs);
    start = supplied.start;
    assumptions.push(...supplied.assumptions);
  }
  return { start, assumptions };
}
