import { Fragment, type JSX, type ReactNode } from 'react';
import { Code } from './code.tsx';
import { inlineCode } from './surfaces.ts';

interface WithCodeProps {
  text: string;
  /** The piece of code that is marked as wrong. */
  wrongPiece?: string | undefined;
  /** Renders each piece between the pieces of code. */
  prose?(piece: string): ReactNode;
}

/** Sets the pieces between backticks as code. */
export function WithCode({ text, wrongPiece, prose }: WithCodeProps): JSX.Element[] {
  return renderMatches(
    text,
    /`([^`]+)`/,
    (piece) => (piece === wrongPiece ? asWrongCode(piece) : asCode(piece)),
    prose,
  );
}

const asWrongCode = (piece: string): JSX.Element => (
  <mark className="bg-transparent text-danger underline decoration-wavy decoration-1 underline-offset-2">
    {asCode(piece)}
  </mark>
);

/** Sets a piece as code. Flags such as `--force` do not wrap, because one broken after a dash reads as another. */
const asCode = (piece: string): JSX.Element => (
  <Code className={inlineCode}>
    {renderMatches(piece, /(?<=^| )(--?[a-z][\w-]*)/, (flag) => (
      <span className="whitespace-nowrap">{flag}</span>
    ))}
  </Code>
);

type Render = (piece: string) => ReactNode;

/** Renders what the pattern's only group captures with `mark`, and the rest with `plain`. */
export function renderMatches(text: string, pattern: RegExp, mark: Render, plain: Render = String): JSX.Element[] {
  return text.split(pattern).map((piece, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a piece can occur twice, and the pieces never move.
    <Fragment key={index}>{index % 2 === 0 ? plain(piece) : mark(piece)}</Fragment>
  ));
}
