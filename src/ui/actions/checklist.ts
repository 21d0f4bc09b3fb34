/** Keeps the checklist up to date while its row is shown, and carries out its buttons. The test runs in the worker. */
import { t } from '@lingui/core/macro';
import type { Checklist, PromiseId, Remedy } from '../../protocol/checklist.ts';
import type { Micros } from '../../protocol/events.ts';
import { homePath } from '../../protocol/host-files.ts';
import {
  endChecklistRun,
  isSameText,
  noteRemedies,
  resetChecklist,
  setChecklistError,
  showVerdicts,
  useChecklist,
} from '../state/checklist.ts';
import { type ClusterState, eventsShown, onNewSession, useCluster } from '../state/cluster-store.ts';
import { call, onMessage } from '../state/worker-client.ts';
import { chooseFile, nameIn, openWorkspace, replaceText, textOf, useWorkspace } from '../state/workspace.ts';
import { type FailedRequest, failedRequest, isCalm, withFailedRequest } from './failed-request.ts';
import { buildAndDeploy } from './project.ts';
import { leaveBreach, withChecklistError } from './watch-breach.ts';

/** A deployment changes one service after another, so the test waits for a pause. */
const PAUSE_MS = 200;
const CHANGES = /^(service\.(created|updated|removed)|node\.(joined|removed|role))$/;

/** Identifies the latest run, so that the answers to earlier ones are dropped. */
let ticket = 0;
let tested: { deployedAt: Micros | undefined; at: Micros } | null = null;
/** What is known of the deployed version, which outlasts a further test of it. */
let deployed: { project?: Checklist['project']; failed?: FailedRequest | null; filled?: string } = {};
/** A remedy's commands are yet to follow its deployment. Until they have, the stack is known to fail. */
let isRepairing = false;
let timer: ReturnType<typeof setTimeout> | undefined;

function isOutdated(state: ClusterState): boolean {
  const { snapshot, branch, actions, time } = state;
  if (!tested || tested.deployedAt !== snapshot?.commands?.file?.at) return true;
  // An experiment that is being watched changes services too.
  const { watched } = useChecklist.getState();
  if (watched && (watched.branch ?? branch) === branch) return false;
  const { at } = tested;
  if (hasGainedData(state)) return true;
  const isUndone = actions.jumps > 0 && (time.newest ?? snapshot!.now) < at;
  return isUndone || (eventsShown(state).findLast((event) => event.at <= at || CHANGES.test(event.kind))?.at ?? 0) > at;
}

function hasGainedData({ snapshot }: ClusterState): boolean {
  const awaited = useChecklist.getState().checklist?.verdicts.find(({ awaitsData }) => awaitsData)?.awaitsData;
  if (!awaited || !snapshot || snapshot.now <= tested!.at) return false;
  const holdsData = (task: string): boolean =>
    snapshot.machines.some(({ containers }) => containers.some(({ taskId, holds }) => taskId === task && holds?.count));
  // A test of data that was there before would come to the same result again.
  const key = snapshot.tasks.find(
    ({ id, serviceId, desiredState }) =>
      desiredState === 'running' && awaited.includes(serviceId ?? '') && holdsData(id),
  )?.id;
  if (!key || key === deployed.filled || !isCalm(snapshot, snapshot.now)) return false;
  deployed.filled = key;
  return true;
}

function show(checklist: Checklist): void {
  deployed.project ??= checklist.project;
  showVerdicts(withFailedRequest({ ...checklist, project: deployed.project }, deployed.failed ?? null));
}

function noteFailedRequest({ snapshot, branch }: ClusterState): void {
  const { checklist, watched } = useChecklist.getState();
  if (deployed.failed || watched?.branch === branch) return;
  deployed.failed = failedRequest(snapshot!);
  if (deployed.failed && checklist) show(checklist);
}

function check(state: ClusterState): void {
  if (!state.snapshot || isRepairing) return;
  if (!isOutdated(state)) return noteFailedRequest(state);
  if (tested?.deployedAt !== state.snapshot.commands?.file?.at) deployed = {};
  tested = { deployedAt: state.snapshot.commands?.file?.at, at: state.snapshot.now };
  const mine = ++ticket;
  resetChecklist(true);
  clearTimeout(timer);
  timer = setTimeout(() => void run(mine), PAUSE_MS);
}

/** Tests the stack now, and again after each change to it. Returns a function that stops that. */
export function keepChecking(): () => void {
  check(useCluster.getState());
  return useCluster.subscribe(check);
}

async function run(mine: number): Promise<void> {
  try {
    const { checklist } = await call({ call: 'checklist', ticket: mine });
    if (mine === ticket && checklist) show(checklist);
  } catch (error) {
    if (mine === ticket) setChecklistError((error as Error).message);
  }
  if (mine === ticket) endChecklistRun();
}

/** Has the remedies for a broken promise tried, unless that has been done. */
export async function findRemedies(promise: PromiseId): Promise<void> {
  if (useChecklist.getState().remedies[promise]) return;
  const mine = ticket;
  noteRemedies(promise, { remedies: [] });
  const found = await call({ call: 'promise-remedies', promise }).then(
    (answer) => answer.found,
    (error: Error) => ({ remedies: [], whyNone: error.message }),
  );
  if (mine === ticket && found) noteRemedies(promise, found);
}

/** Puts the change into the editor, where Undo takes it back, and deploys it. */
export const applyRemedy = ({ files: { before, after }, commands, afterwards }: Remedy): Promise<void> =>
  withChecklistError(async () => {
    const { host } = useChecklist.getState().checklist!;
    const paths = Object.keys(after).map(homePath);
    const { folder, host: shownHost } = useWorkspace.getState();
    if (paths[0] && (shownHost !== host || paths.some((path) => nameIn(folder, path) === null)))
      await openWorkspace({ host, file: paths[0] });
    const workspace = useWorkspace.getState();
    const edits = Object.keys(after).map((file) => {
      const name = nameIn(workspace.folder, homePath(file));
      if (name === null || !isSameText(textOf(workspace, name), before[file]!))
        throw new Error(t`You have edited ${file} since the test. Deploy it first, or type this change yourself.`);
      return [name, after[file]!] as const;
    });
    for (const [name, text] of edits) replaceText(name, text);
    if (edits[0]) chooseFile(edits[0][0]);
    // The reset below forgets the experiment that is being watched.
    await leaveBreach();
    isRepairing = afterwards.length > 0;
    if (isRepairing) {
      ticket++;
      resetChecklist(true);
    }
    await buildAndDeploy(commands, afterwards);
    if (!isRepairing) return;
    isRepairing = false;
    tested = null;
    check(useCluster.getState());
  });

onMessage('checklist-progress', (message) => {
  if (message.ticket === ticket) show(message.checklist);
});

onMessage('remedies-progress', ({ ticket: theirs, promise, remedies }) => {
  if (theirs === ticket) noteRemedies(promise, { remedies });
});

onNewSession(() => {
  ticket++;
  tested = null;
  isRepairing = false;
  clearTimeout(timer);
  resetChecklist(false);
});
