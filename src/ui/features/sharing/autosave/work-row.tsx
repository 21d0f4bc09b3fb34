/** One row of the My work list: an autosaved cluster or lesson, the user's progress, and when they last used it. */
import { t } from '@lingui/core/macro';
import { BookOpen, Boxes, Columns2, Download, FileText, GraduationCap } from 'lucide-react';
import { type JSX, useState } from 'react';
import { i18n } from '#i18n';
import type { AutosaveSummary } from '../../../../protocol/autosave.ts';
import { actionName } from '../../../actions/action-name.ts';
import { Button, IconButton, RemoveButton } from '../../../components/button.tsx';
import { listRow } from '../../../components/control-classes.ts';
import { timeText } from '../../../narration/time-text.ts';
import { type Activity, recordIn } from '../../../state/activity/record.ts';
import { downloadWork } from './download-work.ts';

const ICONS = {
  free: Boxes,
  talk: Boxes,
  lesson: BookOpen,
  homework: GraduationCap,
  sheet: FileText,
  comparison: Columns2,
};

interface Props {
  work: AutosaveSummary;
  /** The entry is open in this tab. */
  isOpen: boolean;
  onOpen(): void;
  onDelete(): void;
}

export function WorkRow({ work, isOpen, onOpen, onDelete }: Props): JSX.Element {
  const { activity } = recordIn(work.view);
  const [isConfirming, setConfirming] = useState(false);
  const Icon = ICONS[activity.kind];
  const title = String(work.view.title || work.title);
  // Lessons and homework hide the last action, because it may be the fault that the student has to find.
  const action = activity.kind === 'lesson' || activity.kind === 'homework' ? null : work.lastAction;
  const remark = remarkOn(work, isOpen);
  return (
    <li className="flex flex-wrap items-center">
      <button
        type="button"
        onClick={onOpen}
        aria-current={isOpen ? 'true' : undefined}
        className={`${listRow} flex min-w-0 flex-1 items-center gap-3 px-2 py-[7px]`}
      >
        <Icon size={18} aria-hidden="true" className={`flex-none ${isOpen ? 'text-accent' : 'text-t2'}`} />
        <span className="flex min-w-0 flex-1 flex-col text-small text-t2">
          <span className="text-body font-semibold text-t1 wrap-anywhere">{title}</span>
          <span>
            {[kindText(activity, work), lastUsedText(work.actedAt || work.savedAt), durationText(work)].join(' · ')}
          </span>
          {action && (
            <span translate="no" className="truncate font-mono text-small">
              {actionName(action)}
            </span>
          )}
          {remark && <span>{remark}</span>}
          {work.isUnsaved && <span className="font-semibold text-danger">{t`Not saved`}</span>}
        </span>
      </button>
      <IconButton icon={Download} aria-label={t`Download ${title}`} onClick={() => void downloadWork(work.id)} />
      <RemoveButton
        aria-label={t`Delete ${title}`}
        disabled={isOpen || work.elsewhere}
        aria-expanded={isConfirming}
        onClick={() => setConfirming(true)}
      />
      {isConfirming && (
        <div className="flex basis-full items-center justify-end gap-2 pb-2 text-small">
          <p role="alert">{t`A deleted cluster cannot be brought back.`}</p>
          <Button data-destructive size="small" className="text-danger!" onClick={onDelete}>{t`Delete`}</Button>
          <Button size="small" onClick={() => setConfirming(false)}>{t`Cancel`}</Button>
        </div>
      )}
    </li>
  );
}

function kindText({ kind }: Activity, { view }: AutosaveSummary): string {
  const number = (view.step ?? 0) + 1;
  if (kind === 'lesson') return view.isFinished ? t`Lesson, finished` : t`Lesson, step ${number}`;
  if (kind === 'homework') return view.isFinished ? t`Assignment, finished` : t`Assignment, step ${number}`;
  if (kind === 'sheet') return t`Lab sheet`;
  return kind === 'comparison' ? t`Comparison` : t`Cluster`;
}

function durationText({ at }: AutosaveSummary): string {
  const time = timeText(at, 0);
  return t`ran for ${time}`;
}

function remarkOn({ aside, elsewhere }: AutosaveSummary, isOpen: boolean): string | null {
  if (isOpen) return t`This tab shows it.`;
  if (aside !== null) return t`It did not open last time. Select it to try again.`;
  return elsewhere ? t`It is open in another tab, so this opens a copy.` : null;
}

/** Older work gets its date and time, because "7 days ago" would fit everything from one class. */
function lastUsedText(at: number): string {
  const minutes = Math.round((Date.now() - at) / 60_000);
  if (minutes < 1) return t`just now`;
  if (minutes < 60) return new Intl.RelativeTimeFormat(i18n.locale).format(-minutes, 'minute');
  return new Date(at).toLocaleString(i18n.locale, { dateStyle: 'medium', timeStyle: 'short' });
}
