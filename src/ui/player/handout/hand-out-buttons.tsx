/** The buttons that hand out a teacher's lesson. Their dialogs load on demand. */
import { t } from '@lingui/core/macro';
import { Code, Film, QrCode } from 'lucide-react';
import type { JSX } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { Button, type ButtonProps } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { DialogButton } from '../../components/dialog-button.tsx';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { normalizeLesson } from '../store/user-lessons.ts';
import type { Exit } from './exit-dialog.tsx';
import { presentLesson } from './present-lesson.ts';

const ExitDialog = lazyWithRetry(() => import('./exit-dialog.tsx'));

interface Props {
  lesson: Lesson;
  disabled?: boolean;
  /** Is called before the lesson is handed out in any way. */
  onUse?(): void;
}

export function HandOutButtons(props: Props): JSX.Element {
  const { lesson, disabled, onUse } = props;
  const present = (): void => {
    onUse?.();
    void presentLesson(lesson);
  };
  return (
    <>
      <Button disabled={disabled} onClick={present}>{t`Present`}</Button>
      <ExitButton {...props} exit="print">{t`Print`}</ExitButton>
      <ExitButton {...props} exit="page">{t`Save as a web page`}</ExitButton>
      <ExitButton {...props} exit="share" variant="primary" size="large" icon={QrCode}>
        {t`Share with the class`}
      </ExitButton>
    </>
  );
}

/** `chapter` is the index of the step that the dialogs propose. Without it, they propose the whole lesson. */
export function ChapterButtons(props: Props & { chapter?: number }): JSX.Element {
  return (
    <>
      <ExitButton {...props} exit="embed" variant="quiet" icon={Code}>{t`Embed`}</ExitButton>
      <ExitButton {...props} exit="video" variant="quiet" icon={Film}>{t`Video`}</ExitButton>
    </>
  );
}

/** Offers all the buttons in a dialog, for a row of a list. */
export function HandOutButton({ lesson, disabled }: Pick<Props, 'lesson' | 'disabled'>): JSX.Element {
  const { title } = normalizeLesson(lesson);
  const dialog = (close: () => void): JSX.Element => (
    <Dialog title={t`Hand out ${title}`} width="w-[760px]" onClose={close}>
      <p className="mb-4 text-t2">{t`Students need no account, and nothing is uploaded. To grade their work, share the lesson as an assignment instead.`}</p>
      <div className="flex flex-wrap items-center gap-2">
        <div className="mr-auto flex gap-1">
          <ChapterButtons lesson={lesson} />
        </div>
        <HandOutButtons lesson={lesson} />
      </div>
    </Dialog>
  );
  return <DialogButton disabled={disabled} dialog={dialog}>{t`Hand out`}</DialogButton>;
}

function ExitButton(props: Props & ButtonProps & { exit: Exit; chapter?: number }): JSX.Element {
  const { lesson, onUse, exit, chapter, ...button } = props;
  return (
    <DialogButton
      {...button}
      onClickCapture={onUse}
      dialog={(close) => <ExitDialog {...{ exit, lesson, chapter }} onClose={close} />}
    />
  );
}
