/** Shows an error message within a dialog. */
import type { JSX } from 'react';
import { Alert } from '../../components/alert.tsx';
import { dangerNote } from '../../components/surfaces.ts';

export function Failure({ message }: { message: string | null | undefined }): JSX.Element {
  return (
    <Alert
      message={message}
      className={`${dangerNote} my-3 basis-full font-semibold whitespace-pre-wrap text-danger wrap-anywhere`}
    />
  );
}
