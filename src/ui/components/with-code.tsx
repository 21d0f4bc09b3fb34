import { Fragment, type JSX, type ReactNode } from 'react';

interface WithCodeProps {
  text: string;
  /** Renders each piece between the pieces of code. */
  prose?(piece: string): ReactNode;
}

/** Sets the pieces between backticks as code. Each stays on one line if it can, because a flag that is broken after a dash reads as another. */
export function WithCode({ text, prose = (piece) => piece }: WithCodeProps): JSX.Element[] {
  return text.split(/`([^`]+)`/).map((piece, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a piece can occur twice, and the pieces never move.
    <Fragment key={index}>
      {index % 2 === 0 ? (
        prose(piece)
      ) : (
        <code className="inline-block max-w-full rounded-sm bg-t1/8 px-1 font-mono text-[0.88em]">{piece}</code>
      )}
    </Fragment>
  ));
}
