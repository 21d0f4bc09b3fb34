/** Gives the Keep screen the caption's words and the Markdown editor, which are other features. */
import type { JSX } from 'react';
import { editUserLesson } from '../../features/authoring/edited-lesson.ts';
import { KeepScreen } from '../../features/keep/keep-screen.tsx';
import { recapOf } from './chapter-recap.ts';

export default function KeepDialog(): JSX.Element {
  return <KeepScreen recapOf={recapOf} onEdit={editUserLesson} />;
}
