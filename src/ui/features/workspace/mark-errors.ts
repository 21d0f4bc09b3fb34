/** Marks the errors of the moment that is shown in the workspace's files. */

import { crashError } from '../../../diagnosis/facts/situation/crash-line.ts';
import { markedBreach, useChecklist } from '../../state/checklist.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { eventsAfter, eventsUpTo } from '../../state/event-log.ts';
import { terminalHistories } from '../../state/terminal-sessions.ts';
import { chooseFile, type LineMark, markLines, useWorkspace } from '../../state/workspace.ts';
import { buildError, deployError } from './error-lines.ts';

/** The last error that was brought into sight. */
let lastShown = '';

export function markErrors(): void {
  const { files, file, drafts } = useWorkspace.getState();
  const marks = [...commandErrors(files), ...crashes(files)];
  markLines('errors', marks);
  const [first] = marks;
  const isNew = first !== undefined && JSON.stringify(first) !== lastShown;
  lastShown = JSON.stringify(first) ?? '';
  // A user who is editing is not interrupted, and one who types in the terminal keeps the focus.
  const isEditing = drafts.length > 0 || document.activeElement?.closest('.cm-editor, [data-program]');
  if (isNew && !isEditing && file !== null) chooseFile(first.file, { line: first.line, keepsFocus: true });
}

function commandErrors(files: Readonly<Record<string, string>>): LineMark[] {
  const failed = useCluster.getState().snapshot?.commands?.failed;
  if (failed?.command.endsWith(' deploy')) return deployError(files, failed.message);
  if (!failed || !/ (build|up)$/.test(failed.command)) return [];
  return buildError(files, failed.message, new Map(terminalHistories()).get(failed.host) ?? '');
}

/**
 * Returns each service's latest crash since the last deployment. Once the checklist has a verdict, only a crash counts
 * that breaks its promise, and not one that the program has got over, as while its database was starting.
 */
function crashes(files: Readonly<Record<string, string>>): LineMark[] {
  const { snapshot, events } = useCluster.getState();
  if (!snapshot) return [];
  const logs = new Map<string | undefined, readonly string[]>();
  for (const event of eventsAfter(eventsUpTo(events.list, snapshot.eventCount), snapshot.commands?.file?.after ?? 0))
    if (event.kind === 'container.exited' && event.data.exitCode === 1)
      logs.set(event.data.serviceId, event.data.log ?? []);
  const state = useChecklist.getState();
  const { service, experiment, place } = markedBreach(state) ?? {};
  const isJudged = state.checklist !== null || state.isRenewal;
  const marks = snapshot.services.flatMap(({ id, name, stack }) =>
    crashError(files, logs.get(id) ?? []).filter(
      ({ file, line }) =>
        !isJudged ||
        stack !== snapshot.commands?.file?.stack ||
        (name === service && (experiment === 'start:' || (place?.line === line && place.file.endsWith(file)))),
    ),
  );
  return [...new Map(marks.map((mark) => [`${mark.file}:${mark.line}`, mark])).values()];
}
