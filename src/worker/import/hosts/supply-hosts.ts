/** Changes a scenario's hosts so that the tasks of a stack can run on them. */
import type { ServiceSpec } from '../../../protocol/engine-api.ts';
import type { Assumption } from '../../../protocol/import.ts';
import type { Start } from '../../../protocol/start.ts';

export interface HostNeeds {
  /** As `docker stack deploy` sends them. */
  specs: readonly ServiceSpec[];
  choices: Readonly<Record<string, string>>;
  /** The user has described the nodes, so their names, labels and sizes stay as they are. */
  keepsNodes: boolean;
}

export function supplyHosts(start: Start, _needs: HostNeeds): { start: Start; assumptions: Assumption[] } {
  return { start, assumptions: [] };
}
