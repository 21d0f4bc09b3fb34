/**
 * Plans an import and opens it. The worker makes the plan (`ImportPlan`) from the user's files: a scenario, the command
 * that deploys the stack on it, and notes on what differs in the simulator. Opening it replaces the running cluster.
 */
import { create } from 'zustand';
import type { ImportRequest } from '../../../protocol/import.ts';
import type { Start } from '../../../protocol/start.ts';
import type { ImportPlan } from '../../../protocol/worker-messages.ts';
import { requestOf } from '../../../stacks/docker-output/request-of.ts';
import { deployWith } from '../../actions/project.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { waitForCommandEnd } from '../../state/command-ends.ts';
import { keepLowUntil } from '../../state/dock.ts';
import { noteDeployment } from '../../state/failure-test.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { call, loadScenario } from '../../state/worker-client.ts';
import { openWorkspace } from '../../state/workspace.ts';

interface LastImport {
  /** Identifies the cluster that this import created. */
  sessionNumber: number;
  notes: readonly string[];
  /** Where its files were fetched. */
  host: string | undefined;
  /** True if the user has not reviewed all of the import, so a notice offers that. */
  isUnseen: boolean;
  /** The files that the import left out. They are only in memory, for an edit or a choice that needs them. */
  spareFiles: Readonly<Record<string, string>>;
}

export const useLastImport = create<LastImport>()(() => ({
  sessionNumber: -1,
  notes: [],
  host: undefined,
  isUnseen: false,
  spareFiles: {},
}));

export const markImportSeen = (): void => useLastImport.setState({ isUnseen: false });

export const readPlan = async (request: ImportRequest): Promise<ImportPlan> =>
  (await call({ call: 'read-import', ...request, plansClients: true, buildsCode: true })).plan;

/** Plans the import of a running stack again, with the saved edits to its files, and `rewritten` over those. */
export async function readPlanAgain(
  start: Start,
  choices: ImportRequest['choices'] = {},
  rewritten: Start['files'] = {},
): Promise<ImportPlan> {
  const { files } = await call({ call: 'edited-files' });
  const request = requestOf({ ...start, files: { ...start.files, ...files, ...rewritten } });
  const last = useLastImport.getState();
  const spareFiles = last.sessionNumber === useCluster.getState().sessionNumber ? last.spareFiles : {};
  return readPlan({ ...request, spareFiles, choices: { ...request.choices, ...choices } });
}

/** Everything that a plan has to tell. */
export const notesOf = ({ changes = [], notes }: ImportPlan): string[] => [...changes, ...notes];

/** Loads the plan's cluster and deploys its stack. `seenNotes` is null if the user has reviewed nothing. */
export async function openPlan(plan: ImportPlan, seenNotes: readonly string[] | null, host?: string): Promise<void> {
  const { start, command, buildCommands, leftOut, web } = plan;
  const notes = notesOf(plan);
  const isBuilt = buildCommands !== undefined;
  await loadScenario(start, { clients: web ? { web } : false });
  const hasWorkspace = isBuilt || (start.imported !== undefined && seenNotes !== null && !isPhoneNow());
  if (hasWorkspace) await openWorkspace({ host: start.hosts[0]!.name, folder: '~' });
  if (isBuilt) void deployWith(buildCommands);
  else if (command) {
    const deployment = waitForCommandEnd(start.hosts[0]!.name, command);
    noteDeployment(deployment);
    keepLowUntil(deployment);
    typeCommand(start.hosts[0]!.name, command);
  }
  const { sessionNumber, setView } = useCluster.getState();
  if (start.imported && !isBuilt) setView('application');
  const isUnseen = !seenNotes || notes.some((note) => !seenNotes.includes(note));
  useLastImport.setState({ sessionNumber, notes, host, isUnseen, spareFiles: leftOut?.texts ?? {} });
}
