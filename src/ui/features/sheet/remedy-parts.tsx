/** The pieces of a note below a code block of a lab sheet. They stand in a row that wraps. */
import type { JSX, ReactNode } from 'react';
import { Alert } from '../../components/alert.tsx';
import { Button, type ButtonProps } from '../../components/button.tsx';

export function NoteRow({ children }: { children: ReactNode }): JSX.Element {
  return <div className="flex flex-wrap items-center gap-1.5 text-small">{children}</div>;
}

/** Its label wraps, because one with a path or a host may need two lines. */
export function RemedyButton(props: ButtonProps): JSX.Element {
  return <Button size="small" className="h-auto! min-h-6 max-w-full py-0.5 text-left whitespace-normal!" {...props} />;
}

export function RemedyFailure({ message }: { message: string }): JSX.Element {
  return <Alert message={message} className="order-last w-full text-danger" />;
}
