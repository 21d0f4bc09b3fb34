/** A paragraph of a lesson: text, code, and buttons that run a command, cause a fault or skip time. */
import { plural, t } from '@lingui/core/macro';
import { Clock3, CornerDownLeft, Users, Zap } from 'lucide-react';
import { Fragment, type JSX } from 'react';
import { piecesOf } from '../../../content/lessons/lesson.ts';
import type { Move } from '../../../content/lessons/move.ts';
import { perform } from './lesson-state.ts';

export function LessonText({ paragraph }: { paragraph: string }): JSX.Element {
  return (
    <p className="mb-2 wrap-anywhere">
      {[...piecesOf(paragraph).entries()].map(([index, piece]) => {
        if (piece.kind === 'move') return <MoveButton key={index} move={piece.move} />;
        return piece.kind === 'code' ? <Code key={index} text={piece.text} /> : <span key={index}>{piece.text}</span>;
      })}
    </p>
  );
}

/** Renders the `code` spans of a text that cannot contain buttons. */
export function InlineText({ text }: { text: string }): JSX.Element[] {
  return [...text.split(/`([^`]+)`/).entries()].map(([index, part]) =>
    index % 2 === 1 ? <Code key={index} text={part} /> : <Fragment key={index}>{part}</Fragment>,
  );
}

function Code({ text }: { text: string }): JSX.Element {
  return <code className="rounded-[3px] bg-raise px-0.5 text-[0.88em]">{text}</code>;
}

const icons = { command: CornerDownLeft, fault: Zap, wait: Clock3, clients: Users };

function MoveButton({ move }: { move: Move }): JSX.Element {
  const Icon = icons[move.kind];
  const host = move.kind === 'command' ? move.host : null;
  // A join token is long and means nothing to a reader. The button types the real one.
  const command = labelOf(move).replace(/\{\{[a-z]+-token\}\}/, 'SWMTKN-1-…');
  return (
    <button
      type="button"
      onClick={() => void perform(move)}
      aria-label={host === null ? undefined : t`Run on ${host}: ${command}`}
      className="flex w-full items-start gap-2 rounded-control border border-line2 bg-stage px-2.5 py-1.5 text-left hover:border-accent hover:bg-accent-soft max-[720px]:min-h-11 max-[720px]:items-center"
    >
      <Icon size={14} aria-hidden="true" className="mt-0.5 flex-none text-accent max-[720px]:mt-0" />
      {host === null ? (
        <span className="text-body font-semibold">{command}</span>
      ) : (
        <span className="min-w-0 font-mono text-small">
          <span className="text-t3">{host}$ </span>
          {/* Each word is a block, so that a flag does not break at its dashes. */}
          {[...command.split(' ').entries()].map(([index, word]) => (
            <Fragment key={index}>
              <span className="inline-block max-w-full">{word}</span>{' '}
            </Fragment>
          ))}
        </span>
      )}
    </button>
  );
}

function labelOf(move: Move): string {
  if (move.kind === 'clients') return t`Set the clients' requests per second to ${move.perSecond}`;
  if (move.kind !== 'wait') return move.kind === 'fault' ? move.words : move.command;
  const { seconds } = move;
  return plural(seconds, { one: 'Wait # second', other: 'Wait # seconds' });
}
