/** A button that opens the browser's chooser for files or for a folder. */
import { type JSX, useRef } from 'react';
import { Button, type ButtonProps } from './button.tsx';
import { type ChosenFile, listChosenFiles } from './chosen-files.ts';

interface FileButtonProps extends ButtonProps {
  takes?: 'file' | 'files' | 'folder';
  accept?: string;
  onChoose(files: ChosenFile[]): void;
}

export function FileButton({ takes = 'files', accept, onChoose, ...button }: FileButtonProps): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button {...button} onClick={() => input.current?.click()} />
      <input
        ref={input}
        type="file"
        hidden
        accept={accept}
        multiple={takes !== 'file'}
        {...(takes === 'folder' && { webkitdirectory: '' })}
        onChange={({ target }) => {
          const chosen = listChosenFiles(target.files ?? []);
          // Choosing the same file again, after correcting it, must count as a change.
          target.value = '';
          if (chosen.length > 0) onChoose(chosen);
        }}
      />
    </>
  );
}
