/** Shows the dialog of one way to hand out a lesson. It leaves as it is written. */
import { t } from '@lingui/core/macro';
import { type ComponentType, type JSX, useState } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { lessonFileOf, readLessonFile } from '../../../course/format/lesson-formats.ts';
import { Dialog } from '../../components/dialog.tsx';
import { useLatest } from '../../components/use-latest.ts';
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
  chapter: number | undefined;
  onClose(): void;
}

export default function ExitDialog({ exit, lesson, chapter, onClose }: Props): JSX.Element | null {
  const [file] = useState(() => lessonFileOf(normalizeLesson(lesson)).text);
  const { value: read, failure: misread = null } = useLatest(file, async () => readLessonFile(file, 'own'));
  const failure = (exit === 'page' ? null : whyNoLinks()) ?? misread;
  if (failure !== null)
    return (
      <Dialog title={t`The lesson cannot be handed out`} onClose={onClose}>
        <Failure message={failure} />
      </Dialog>
    );
  if (!read) return null;
  const Chosen = DIALOGS[exit];
  const chapters = [chapter ?? 0, chapter ?? read.steps.length - 1] as const;
  return <Chosen lesson={read} file={file} chapters={chapters} onClose={onClose} />;
}
