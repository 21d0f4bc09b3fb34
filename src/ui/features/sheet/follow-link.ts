/** Follows a link in a lab sheet (an imported tutorial) to a heading, or to another page on the same cluster. */
import { t } from '@lingui/core/macro';
import { isInit, isJoin } from '../../../course/sheets/command-shapes.ts';
import { blockAt, isSamePage } from '../../../course/sheets/pages.ts';
import type { Sheet, SheetPage } from '../../../course/sheets/sheet.ts';
import { MAX_PAGES } from '../../../course/sheets/tutorial-pages.ts';
import { type Effect, runEffect } from '../../actions/effects.ts';
import { latestSnapshot } from '../../player/play/lesson-moves.ts';
import { pageLocationsOf, readPage, resolveLink } from '../../player/sheet/linked-pages.ts';
import { revisedSheet } from '../../player/sheet/revised-sheet.ts';
import { parseSheet, restartSheet } from '../../player/sheet/sheet-activity.ts';
import { extendSheet, type ParsedSheet, revealBlock, useSheet } from '../../player/sheet/sheet-store.ts';
import { showActivityNote, useActivity } from '../../state/activity/activity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { noteUserWork } from '../../state/stored-work.ts';

const PROVISIONING_SECONDS = 120;

/**
 * Scrolls to the link's target, after adding its page to the sheet if it is new. `from` is the index of the page with
 * the link. `source` is the page's text if the user supplied it as a file; otherwise the page is loaded. Rejects with a
 * message for the user.
 */
export async function followLink(target: URL, from: number, source?: string): Promise<void> {
  const { signal } = useActivity.getState();
  const indexOf = (location: string): number =>
    pageLocationsOf(useSheet.getState().open!.saved).findIndex((one) => isSamePage(one, location));
  let index = indexOf(target.href);
  if (index < 0) {
    const page =
      source === undefined
        ? await readPage(target, useSheet.getState().open!.saved, signal)
        : { location: target.href.replace(/#.*/, ''), source };
    if (signal.aborted) return;
    if (indexOf(page.location) < 0) await addPage(page, from);
    if (!useSheet.getState().open) return;
    index = indexOf(page.location);
  }
  if (index >= 0) revealBlock({ block: blockAt(useSheet.getState().open!.sheet, index, target.hash) });
}

const usesSwarm = ({ parts }: Sheet): boolean =>
  parts.some(
    ({ kind, text }) =>
      kind === 'command' && /\bdocker(-machine| (swarm|node|service|stack|secret|config))\b/.test(text),
  );

/** Returns a new page's index: before the pages that the page `from` links to after it, and otherwise last. */
function insertionIndex(page: SheetPage, from: number, { saved, sheet }: ParsedSheet): number {
  const locations = pageLocationsOf(saved);
  const linkedUrls = sheet.pages[from]!.links.flatMap((href) =>
    URL.canParse(href, locations[from]) ? resolveLink(href, locations[from]!).href : [],
  );
  const rankOf = (location: string): number => linkedUrls.findIndex((one) => isSamePage(one, location));
  const rank = rankOf(page.location);
  const insertAt = locations.findIndex((location, index) => index > from && rank >= 0 && rankOf(location) > rank);
  return insertAt < 0 ? locations.length : insertAt;
}

/**
 * Inserts a page into the open sheet. The cluster stays and gains the hosts that the page needs, unless the sheet has
 * not used a swarm so far and the page needs another kind of start. `ends` are the results of the blocks run so far,
 * and `begun` pins the sheet to the setup of the running cluster.
 */
async function addPage(page: SheetPage, from: number): Promise<void> {
  const { open, ends: previousEnds } = useSheet.getState();
  const { saved, sheet } = open!;
  const insertAt = insertionIndex(page, from, open!);
  // `document.pages` lacks the first page, so its indexes are one lower.
  const pages = (saved.document.pages ?? []).toSpliced(insertAt - 1, 0, page);
  if (pages.length >= MAX_PAGES) throw new Error(t`A sheet can have at most ${MAX_PAGES} pages.`);
  const { document, ends } = revisedSheet(saved.document, previousEnds, { ...saved.document, pages, corrections: {} });
  const freshSheet = parseSheet({ ...saved, document: { ...document, begun: undefined } });
  const note = t`This page needs other hosts, so it begins on a new cluster.`;
  // Restarts on the cluster that the new page needs if no swarm was used so far, since the first one was only a guess.
  if (!usesSwarm(sheet) && freshSheet.sheet.setup.start !== sheet.setup.start) {
    await restartSheet(freshSheet.saved);
    return showActivityNote(note);
  }
  if (useActivity.getState().note === note) showActivityNote('');
  const extendedSheet = parseSheet({ ...saved, document: { ...document, begun: sheet.setup } });
  const joinedHosts = await addHosts(extendedSheet.sheet, sheet.setup.hosts, insertAt);
  if (useSheet.getState().open?.saved !== saved)
    throw new Error(t`The sheet has changed meanwhile. Follow the link again.`);
  // Marks as done the join commands on earlier pages whose hosts `addHosts` has just joined.
  const doneResult = { failure: '', serial: useCluster.getState().actions.serial };
  const satisfiedJoins = extendedSheet.sheet.parts.filter(
    ({ host, text, page: partPage }) => partPage < insertAt && joinedHosts.includes(host) && isJoin(text),
  );
  extendSheet(extendedSheet, { ...ends, ...Object.fromEntries(satisfiedJoins.map(({ id }) => [id, doneResult])) });
  noteUserWork();
}

/** Creates the hosts that a new page needs. Resolves to those that it has also joined, because the page does not. */
async function addHosts(
  { setup, parts, author }: Sheet,
  existingHosts: readonly string[],
  page: number,
): Promise<string[]> {
  if (setup.start === 'laptop') return [];
  const joinedHosts: string[] = [];
  const { signal } = useActivity.getState();
  const performOrThrow = async (effect: Effect): Promise<void> => {
    signal.throwIfAborted();
    const { exit, output } = await runEffect(effect);
    if (exit !== 0) throw new Error(output);
  };
  for (const [index, name] of setup.hosts.entries()) {
    const { machines, quorum } = await latestSnapshot();
    const host = machines.find(({ power }) => power)?.name;
    if (existingHosts.includes(name) || machines.some((machine) => machine.name === name) || !host) continue;
    await performOrThrow({
      type: 'command',
      host,
      command: `docker-machine create ${name}`,
      skipsSeconds: PROVISIONING_SECONDS,
    });
    const isJoinedByPage = parts.some(
      (part) => part.page === page && part.host === name && (isJoin(part.text) || isInit(part.text)),
    );
    const role = author.managers.has(author.hosts[index]!) ? 'manager' : 'worker';
    if (!quorum?.leader || isJoinedByPage) continue;
    await performOrThrow({ type: 'join', role, machine: name });
    joinedHosts.push(name);
  }
  return joinedHosts;
}
