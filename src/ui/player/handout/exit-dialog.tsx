/** Shows the dialog of one way to hand out a lesson, with the values that its author has written into it. */
import { t } from '@lingui/core/macro';
import { type ComponentType, type JSX, useEffect, useState } from 'react';
import { type Lesson, movesOf } from '../../../course/format/lesson.ts';
import { lessonFileOf, readLessonFile } from '../../../course/format/lesson-formats.ts';
import { parseMove } from '../../../course/format/move.ts';
import type { SharedItem } from '../../../protocol/import.ts';
import { Dialog } from '../../components/dialog.tsx';
import { WrittenValues } from '../../components/value-list.tsx';
import { call } from '../../state/worker-client.ts';
import { Failure } from '../controls/failure.tsx';
import { normalizeLesson } from '../store/user-lessons.ts';
import { ClassDialog } from './class-dialog.tsx';
import { EmbedDialog } from './embed-dialog.tsx';
import type { ExitProps } from './exit-props.ts';
import { whyNoLinks } from './lesson-address.ts';
import { PrintDialog } from './print-dialog.tsx';
import { VideoDialog } from './video-dialog.tsx';
import { WebPageDialog } from './web-page-dialog.tsx';

const DIALOGS = {
  share: ClassDialog,
  page: WebPageDialog,
  print: PrintDialog,
  embed: EmbedDialog,
  video: VideoDialog,
} satisfies Record<string, ComponentType<ExitProps>>;

export type Exit = keyof typeof DIALOGS;

interface Props {
  exit: Exit;
  lesson: Lesson;
  isMasked: boolean;
  chapter: number | undefined;
  onClose(): void;
}

export default function ExitDialog({ exit, lesson, isMasked, chapter, onClose }: Props): JSX.Element | null {
  const [file] = useState(() => lessonFileOf(normalizeLesson(lesson)).text);
  const [read, setRead] = useState<{ lesson: Lesson; values: SharedItem[] } | null>(null);
  const [failure, setFailure] = useState(exit === 'page' ? null : whyNoLinks());
  useEffect(() => {
    withValues(file, isMasked).then(setRead, ({ message }: Error) => setFailure(message));
  }, [file, isMasked]);
  if (failure !== null)
    return (
      <Dialog title={t`The lesson cannot be handed out`} onClose={onClose}>
        <Failure message={failure} />
      </Dialog>
    );
  if (!read) return null;
  const privacy = read.values.length > 0 && (
    <WrittenValues items={read.values}>{t`The lesson leaves as you have written it, with these values:`}</WrittenValues>
  );
  const Chosen = DIALOGS[exit];
  const chapters = [chapter ?? 0, chapter ?? read.lesson.steps.length - 1] as const;
  return <Chosen lesson={read.lesson} file={file} chapters={chapters} privacy={privacy || null} onClose={onClose} />;
}

/** Keep has shown its values already, and has masked the others. */
async function withValues(file: string, isMasked: boolean): Promise<{ lesson: Lesson; values: SharedItem[] }> {
  const lesson = readLessonFile(file, 'own');
  const { start, setup = [], steps } = lesson;
  const moves = [...setup.map(parseMove), ...steps.flatMap(movesOf)].filter(({ kind }) => kind === 'command');
  const value = isMasked ? [] : [{ start }, ...moves];
  return { lesson, values: (await call({ call: 'list-values', value })).contents };
}
