/** Keeps the checklist up to date while its row is shown, and carries out its buttons. The test runs in the worker. */
import { t } from '@lingui/core/macro';
import type { Checklist, PromiseId, Remedy } from '../../protocol/checklist.ts';
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import { homePath } from '../../protocol/host-files.ts';
import {
  endChecklistRun,
  isSameText,
  noteRemedies,
  resetChecklist,
  resumeChecklistRun,
  setChecklistError,
  showVerdicts,
  useChecklist,
} from '../state/checklist.ts';
import { type ClusterState, eventsShown, onNewSession, useCluster } from '../state/cluster-store.ts';
import { call, onMessage } from '../state/worker-client.ts';
import { chooseFile, markLines, nameIn, openWorkspace, replaceText, textOf, useWorkspace } from '../state/workspace.ts';
import { buildAndDeploy } from './project.ts';
import { leaveBreach, withChecklistError } from './watch-breach.ts';

/** A deployment changes one service after another, so the test waits for a pause. */
const PAUSE_MS = 200;
/** A page sends its requests in a burst. */
const USE_PAUSE_MS = 700;
const CHANGES =
  /^(service\.(created|updated|removed|rolled-back)|node\.(joined|removed|role|updated|availability)|input\.firewall)$/;
/** The cluster is soon as it was before these. */
const PASSING_FAULTS = /^(container-crash|raft-(?!release).*|election-spread)$/;

/** Identifies the latest run, so that the answers to earlier ones are dropped. */
let ticket = 0;
let tested: { deployedAt: Micros | undefined; at: Micros; event: EventId; branch: number } | null = null;
/** The files of the deployed version, which outlast a further test of it. */
let deployedProject: Checklist['project'] | undefined;
/** How far the user had used the application when the worker was last told, and whether it is still at work on that. */
let use = { key: '', isBusy: false };
/** A remedy's commands are yet to follow its deployment. Until they have, the stack is known to fail. */
let isRepairing = false;
/** How many rows are shown. */
let watchers = 0;
let timer: ReturnType<typeof setTimeout> | undefined;

function changesCluster(event: TraceEvent): boolean {
  if (event.kind === 'input.fault') return !PASSING_FAULTS.test(event.data.kind);
  if (event.kind === 'node.state') return event.data.state === 'ready' && event.data.from === 'down';
  return CHANGES.test(event.kind);
}

/** An experiment that is being watched changes the cluster too. */
function isWatching({ branch }: ClusterState): boolean {
  const { watched } = useChecklist.getState();
  return watched !== null && (watched.branch ?? branch) === branch;
}

function isOutdated(state: ClusterState): boolean {
  const { snapshot, branch, actions, time } = state;
  if (!tested || tested.deployedAt !== snapshot?.commands?.file?.at) return true;
  if (isWatching(state)) return false;
  const { at, event: seen } = tested;
  const isUndone = branch !== tested.branch || (actions.jumps > 0 && (time.newest ?? snapshot!.now) < at);
  return (
    isUndone || (eventsShown(state).findLast((event) => event.id <= seen || changesCluster(event))?.id ?? 0) > seen
  );
}

function show(checklist: Checklist): void {
  deployedProject ??= checklist.project;
  showVerdicts({ ...checklist, project: deployedProject });
}

/** Has the user's new requests, and data that a database has gained, taken into account. */
function noteUse(state: ClusterState): void {
  const { typedRequest, machines, now } = state.snapshot!;
  const { isRunning, checklist } = useChecklist.getState();
  if (isRunning || !checklist || use.isBusy || isWatching(state) || (state.time.newest ?? now) > now) return;
  const filled = machines.flatMap(({ containers }) => containers.filter(({ holds }) => holds?.count));
  const key = `${typedRequest?.endedAt} ${filled.length}`;
  if (key === use.key) return;
  const [mine, own] = [ticket, { key, isBusy: true }];
  use = own;
  timer = setTimeout(async () => {
    if (!isWatching(useCluster.getState())) await run(mine);
    own.isBusy = false;
    check(useCluster.getState());
  }, USE_PAUSE_MS);
}

function check(state: ClusterState): void {
  const { snapshot, branch } = state;
  if (!snapshot || isRepairing || watchers === 0) return;
  if (!isOutdated(state)) return noteUse(state);
  const deployedAt = snapshot.commands?.file?.at;
  const isRenewal = tested !== null && tested.deployedAt === deployedAt;
  if (!isRenewal) {
    deployedProject = undefined;
    markLines('failure-test', []);
  }
  tested = { deployedAt, at: snapshot.now, event: snapshot.eventCount, branch };
  use = { key: '', isBusy: false };
  const mine = ++ticket;
  resetChecklist(true, isRenewal);
  clearTimeout(timer);
  timer = setTimeout(() => void run(mine).then(() => check(useCluster.getState())), PAUSE_MS);
}

/** Tests the stack now, and again after each change to it. Returns a function that stops that. */
export function keepChecking(): () => void {
  watchers++;
  check(useCluster.getState());
  const stop = useCluster.subscribe(check);
  return () => {
    stop();
    if (--watchers > 0 || !useChecklist.getState().isRunning) return;
    // Nobody would see the result.
    forget();
    void withChecklistError(() => call({ call: 'checklist-stop' }).then(() => {}));
  };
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
  if (message.ticket !== ticket) return;
  resumeChecklistRun();
  show(message.checklist);
});

onMessage('remedies-progress', ({ ticket: theirs, promise, remedies }) => {
  if (theirs === ticket) noteRemedies(promise, { remedies });
});

function forget(): void {
  ticket++;
  tested = null;
  clearTimeout(timer);
  resetChecklist(false);
}

onNewSession(() => {
  isRepairing = false;
  forget();
});
