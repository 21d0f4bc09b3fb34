/** Looks into the programs that run one of the user's files, without changing anything. */
import { serverIn } from '../../images/launch.ts';
import { nodeRuntime } from '../../images/node/node-runtime.on-demand.ts';
import { programNamed } from '../../images/program-registry.ts';
import { memoized } from '../../lib/memoized.ts';
import type { CodeLine, FileInside } from '../../protocol/code-lines.ts';
import { withoutIds } from '../../protocol/task-slot.ts';
import type { World } from '../simulation/world.ts';

/** Takes the name and the text as JSON. */
const digestsOf = memoized((file) => nodeRuntime().digestsOf(...(JSON.parse(file) as [string, string])));

export function fileInside(world: World, file: { name: string; text: string; withVariables: boolean }): FileInside {
  const digests = digestsOf(JSON.stringify([file.name, file.text]));
  const isHere = (line: CodeLine | undefined): boolean => line !== undefined && digests.includes(line.digest);
  const tasks = world.liveContainers().flatMap((container) => {
    const server = serverIn(container);
    const state = server?.state
      ? programNamed(server.name).codeState?.(server.state, digests, file.withVariables)
      : null;
    if (!state) return [];
    const requests = state.requests.filter(({ waits, threw, last }) => isHere(waits ?? threw ?? last));
    return {
      name: withoutIds(container.config.name),
      listens: state.listens.filter(isHere),
      requests,
      variables: state.variables.filter(isHere),
    };
  });
  return {
    digests,
    tasks: tasks.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })),
    now: world.now,
  };
}
