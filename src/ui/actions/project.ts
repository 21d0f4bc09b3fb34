/** Build and deploy and Download project, which act on the workspace's folder. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { retrying } from '../../lib/retry.ts';
import { ambientOrder } from '../../protocol/network-call.ts';
import type { ProjectExport, ProjectNeed } from '../../protocol/project-plan.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { isSuppliedRegistry } from '../../stacks/clients/service-roles.ts';
import { downloadBlob } from '../components/download.ts';
import { startLoad } from '../state/client-requests.ts';
import { onNewSession, useCluster } from '../state/cluster-store.ts';
import { waitForCommandEnd } from '../state/command-ends.ts';
import { keepLowUntil, showTerminal } from '../state/dock.ts';
import { endEditors } from '../state/open-editors.ts';
import { machineNamed } from '../state/rows.ts';
import { typeCommand } from '../state/terminal-sessions.ts';
import { call } from '../state/worker-client.ts';
import { chooseFile, replaceText, saveAllFiles, setStatus, useWorkspace } from '../state/workspace.ts';
import { ambientLoad } from './quick-actions.ts';
import { leaveBreach } from './watch-breach.ts';

interface DeploymentState {
  isRunning: boolean;
  /** What has stopped the last attempt before its first command. */
  need: ProjectNeed | null;
  /** The host whose lack of power has stopped the last attempt. */
  offHost: string | null;
  /** The texts of the optional needs that the user has passed over. */
  skipped: readonly string[];
}

const IDLE: DeploymentState = { isRunning: false, need: null, offHost: null, skipped: [] };

export const useDeployment = create<DeploymentState>()(() => IDLE);
const { getState: get, setState: set } = useDeployment;

onNewSession(() => set(IDLE));

export const dismissNeed = (): void => set({ need: null });

export const isOff = ({ snapshot }: { snapshot: Snapshot | null }, host: string): boolean =>
  snapshot !== null && machineNamed(snapshot, host)?.power === false;

// The note must not come back with the next power cut.
useCluster.subscribe((state, before) => {
  const { offHost } = get();
  if (offHost !== null && isOff(before, offHost) && !isOff(state, offHost)) set({ offHost: null });
});

function place(): { host: string; folder: string; file?: string } {
  const { host, folder, file } = useWorkspace.getState();
  return { host, folder, ...(file !== null && { file }) };
}

/** Types the commands one by one. Resolves to false as soon as one has failed. */
async function typeAll(host: string, commands: readonly string[]): Promise<boolean> {
  endEditors(host);
  showTerminal(host);
  for (const command of commands) {
    const end = waitForCommandEnd(host, command);
    keepLowUntil(end);
    typeCommand(host, command);
    const exit = await end;
    if (exit === 0) continue;
    if (exit === 'power-off') {
      set({ offHost: host });
      return false;
    }
    const name = /docker( stack| service)? \w+/.exec(command)?.[0] ?? command;
    setStatus(t`${name} failed. The terminal says why.`);
    return false;
  }
  return true;
}

/** Clients that were there before the registry call every port. The worker gives their successors routes. */
async function takeClientsOffRegistry(): Promise<void> {
  const { snapshot } = useCluster.getState();
  const load = ambientLoad(snapshot);
  if (load?.running && !load.web && snapshot?.services.some(isSuppliedRegistry))
    await startLoad(ambientOrder(load.perSecond, load.timeout / 1000), true);
}

/** Saves, and runs `first`, the folder's commands and `last`. Resolves to true if the stack has been deployed. */
export async function buildAndDeploy(first: readonly string[] = [], last: readonly string[] = []): Promise<boolean> {
  if (get().isRunning) return false;
  const wanted = place();
  set({ isRunning: true, need: null, offHost: null });
  setStatus('');
  try {
    await leaveBreach();
    if (isOff(useCluster.getState(), wanted.host)) {
      set({ offHost: wanted.host });
      return false;
    }
    if ((await saveAllFiles()) !== null) return false;
    if (first.length > 0 && !(await typeAll(wanted.host, first))) return false;
    await takeClientsOffRegistry();
    const { commands, need } = (await call({ call: 'plan-project', ...wanted })).plan;
    if (!need || get().skipped.includes(need.text)) return await typeAll(wanted.host, [...commands, ...last]);
    set({ need });
  } catch (error) {
    setStatus((error as Error).message);
  } finally {
    set({ isRunning: false });
  }
  return false;
}

/** Builds and deploys a new import with the commands that it was tried with. */
export async function deployWith(commands: readonly string[]): Promise<void> {
  set({ isRunning: true });
  try {
    await typeAll(place().host, commands);
  } finally {
    set({ isRunning: false });
  }
}

/** Runs a need's command and goes on. An edit is only put into the editor, for the user to read first. */
export function supplyNeed({ command, edit }: ProjectNeed): void {
  if (command) return void buildAndDeploy([command]);
  const files = Object.entries(edit!.files);
  for (const [file, text] of files) replaceText(file, text);
  chooseFile(files[0]![0]);
  dismissNeed();
}

export function skipNeed({ text }: ProjectNeed): void {
  set({ skipped: [...get().skipped, text] });
  void buildAndDeploy();
}

/** Saves, and returns the folder with the commands for real hosts. Rejects if a file cannot be saved. */
export async function exportedProject(): Promise<ProjectExport> {
  const failure = await saveAllFiles();
  if (failure !== null) throw new Error(failure);
  return (await call({ call: 'export-project', ...place() })).project;
}

export async function downloadProject(): Promise<void> {
  try {
    const [project, { credentialFilesIn, zipProject }] = await Promise.all([
      exportedProject(),
      retrying(() => import('./project-zip.ts')),
    ]);
    downloadBlob(`${project.name}.zip`, new Blob([zipProject(project)], { type: 'application/zip' }));
    const [name, files] = [`${project.name}.zip`, credentialFilesIn(project).join(', ')];
    setStatus(files ? t`Saved as ${name}. It holds credentials, in ${files}.` : t`Saved as ${name}.`);
  } catch (error) {
    setStatus((error as Error).message);
  }
}
