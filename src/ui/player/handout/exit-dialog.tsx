/** Masks a lesson's private values, and then shows the dialog of one way to hand it out. */
import { t } from '@lingui/core/macro';
import { type ComponentType, type JSX, useEffect, useState } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { lessonFileOf, readLessonFile } from '../../../course/format/lesson-formats.ts';
import { withoutCredentials } from '../../../course/links/mask-lesson.ts';
import { maskPrivateValues } from '../../actions/mask-private-values.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Checkbox } from '../../components/fields.tsx';
import { accentNote } from '../../components/surfaces.ts';
import { Failure } from '../controls/failure.tsx';
import { PlaytestReport } from '../playtest/playtest-report.tsx';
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

type Version = Pick<ExitProps, 'lesson' | 'file'>;

export default function ExitDialog({ exit, lesson, isMasked, chapter, onClose }: Props): JSX.Element | null {
  const [file] = useState(() => lessonFileOf(normalizeLesson(lesson)).text);
  const [versions, setVersions] = useState<Record<'whole' | 'masked', Version> | null>(null);
  const [failure, setFailure] = useState(exit === 'page' ? null : whyNoLinks());
  const [hasPlaceholders, setPlaceholders] = useState(true);
  useEffect(() => {
    versionsOf(file, isMasked).then(setVersions, ({ message }: Error) => setFailure(message));
  }, [file, isMasked]);
  if (failure !== null)
    return (
      <Dialog title={t`The lesson cannot be handed out`} onClose={onClose}>
        <Failure message={failure} />
      </Dialog>
    );
  if (!versions) return null;
  const { whole, masked } = versions;
  const shared = hasPlaceholders ? masked : whole;
  const privacy = whole.file !== masked.file && (
    <div className={`${accentNote} mb-3 space-y-1`}>
      <Checkbox checked={hasPlaceholders} onChange={setPlaceholders} className="gap-2 font-semibold">
        {t`Replace private values with placeholders`}
      </Checkbox>
      <p className="text-small">{t`The lesson has passwords, or private values of your cluster.`}</p>
      {hasPlaceholders && <PlaytestReport title={masked.lesson.title} file={masked.file} />}
    </div>
  );
  const Chosen = DIALOGS[exit];
  const chapters = [chapter ?? 0, chapter ?? shared.lesson.steps.length - 1] as const;
  return <Chosen {...shared} chapters={chapters} privacy={privacy || null} onClose={onClose} />;
}

async function versionsOf(file: string, isMasked: boolean): Promise<Record<'whole' | 'masked', Version>> {
  const versionOf = (text: string): Version => ({ lesson: readLessonFile(text, 'own'), file: text });
  const masked = isMasked ? file : withoutCredentials(await maskPrivateValues(file, 'export'));
  return { whole: versionOf(file), masked: versionOf(masked) };
}
