/** Reports a failure within a dialog. */
import type { JSX } from 'react';
import { Alert } from '../../components/alert.tsx';

export function Failure({ message }: { message: string | null | undefined }): JSX.Element {
  return (
    <Alert
      message={message}
      className="my-3 basis-full border-l-2 border-danger pl-3 font-semibold whitespace-pre-wrap text-danger wrap-anywhere"
    />
  );
}
