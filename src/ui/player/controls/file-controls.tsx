/** Controls that open a lesson or an assignment from a file, and report a failure. */
import { Upload } from 'lucide-react';
import type { ChangeEvent, ComponentProps, JSX, ReactNode } from 'react';
import { Alert } from '../../components/alert.tsx';
import { FileButton } from '../../components/file-button.tsx';

type OnFile = (file: Blob, name: string) => Promise<void>;

export function FileInput({ onFile, ...rest }: { onFile: OnFile } & ComponentProps<'input'>): JSX.Element {
  const open = async ({ target }: ChangeEvent<HTMLInputElement>): Promise<void> => {
    const file = target.files?.[0];
    if (file) await onFile(file, file.name);
    // The same file can then be chosen again.
    target.value = '';
  };
  const accept = 'text/markdown,.md,.markdown,.txt,application/json,.json';
  return <input type="file" accept={accept} onChange={(event) => void open(event)} {...rest} />;
}

export function OpenButton({ onFile, children }: { onFile: OnFile; children: ReactNode }): JSX.Element {
  return (
    <FileButton takes="file" icon={Upload} onChoose={([chosen]) => void onFile(chosen!.file!, chosen!.path)}>
      {children}
    </FileButton>
  );
}

export function Failure({ message }: { message: string | null | undefined }): JSX.Element {
  return (
    <Alert
      message={message}
      className="my-3 basis-full border-l-2 border-danger pl-3 font-semibold text-danger wrap-anywhere"
    />
  );
}
