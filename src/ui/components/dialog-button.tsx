/** A button that opens a dialog whose code loads on demand. Closing the dialog returns the focus to it. */
import { type JSX, type ReactNode, Suspense, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { Button, type ButtonProps } from './button.tsx';

export function DialogButton({ dialog, ...rest }: ButtonProps & { dialog(close: () => void): ReactNode }): JSX.Element {
  // Each press mounts the dialog anew, which repeats a download that has failed.
  const [presses, setPresses] = useState(0);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    flushSync(() => setPresses(0));
    button.current?.focus();
  };
  return (
    <>
      <Button {...rest} ref={button} aria-haspopup="dialog" onClick={() => setPresses(presses + 1)} />
      {presses > 0 && <Suspense key={presses}>{dialog(close)}</Suspense>}
    </>
  );
}
