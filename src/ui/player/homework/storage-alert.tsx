/** Tells the student that the browser has not stored their work. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { dangerNote } from '../../components/surfaces.ts';
import type { Homework } from './homework-store.ts';

export function StorageAlert({ homework: { unsaved } }: { homework: Homework }): JSX.Element | null {
  if (!unsaved.work && !unsaved.assignment) return null;
  return (
    <p role="alert" className={`mt-1.5 ${dangerNote} text-small`}>
      {unsaved.work
        ? t`Your latest work is not saved: the browser's storage is full or blocked. Hand in before you close or reload this tab.`
        : t`Your work is saved, but the browser's storage has no room for the assignment. Keep its link or file to continue later.`}
    </p>
  );
}
