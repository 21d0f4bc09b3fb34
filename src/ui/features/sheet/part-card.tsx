/**
 * The card for a part of a lab sheet (an imported tutorial). A part is a piece of a code block: commands to run, a file
 * to save, or sample output. The card shows its host, its button, and its text with this swarm's values.
 */
import { t } from '@lingui/core/macro';
import { Check, Pencil, Play, Save, Square } from 'lucide-react';
import { type JSX, useState } from 'react';
import type { SheetPart } from '../../../course/sheets/sheet.ts';
import { Button, IconButton } from '../../components/button.tsx';
import { CommandBlock } from '../../components/command-block.tsx';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { well } from '../../components/surfaces.ts';
import { partStatusOf } from '../../player/sheet/part-state.ts';
import { correctPart, useSheet } from '../../player/sheet/sheet-store.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { PartEditor } from './part-editor.tsx';
import { PartNotes, usePartResult } from './part-notes.tsx';
import { usePieces, type ValuePiece, valuesIn } from './pieces.ts';
import { runPart, stopPart } from './run-part.ts';
import { useStartProblem } from './use-start-problem.ts';
import { ValueForm } from './value-form.tsx';

/** Longer join tokens are shortened, because one would fill three lines. */
const MAX_TOKEN_LENGTH = 24;

export function PartCard({ part }: { part: SheetPart }): JSX.Element {
  const [isEditing, setEditing] = useState(false);
  const edit = (): void => setEditing(true);
  return (
    <div data-part={part.id} data-kind={part.kind} className="scroll-my-12 text-small">
      {isEditing ? (
        <PartEditor part={part} onClose={() => setEditing(false)} />
      ) : part.kind === 'output' ? (
        <div className={`${well} flex items-start pl-2.5 text-t2`}>
          <pre
            translate="no"
            // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
            tabIndex={0}
            className="max-h-56 min-w-0 flex-1 overflow-auto py-1 font-mono text-small"
          >
            {part.text}
          </pre>
          <EditButton onClick={edit} />
        </div>
      ) : (
        <RunnableCard part={part} onEdit={edit} />
      )}
    </div>
  );
}

function EditButton({ onClick }: { onClick(): void }): JSX.Element {
  return <IconButton size="small" icon={Pencil} aria-label={t`Edit this block`} onClick={onClick} />;
}

function RunnableCard({ part, onEdit }: { part: SheetPart; onEdit(): void }): JSX.Element {
  const { id, host, path } = part;
  const isFile = part.kind === 'file';
  const pieces = usePieces(part.text, host);
  const isRunning = useSheet(({ runs }) => runs[id]?.is === 'running') && !isFile;
  const result = usePartResult(id);
  const status = partStatusOf(result);
  const problem = useStartProblem(part, result);
  const isDone = status === 'done' && !problem.reason;
  const [editedKey, setEditedKey] = useState<string | null>(null);
  const values = valuesIn(pieces);
  const editedValue = values.find(({ key }) => key === editedKey);
  const press = (): void => {
    if (isRunning) stopPart(part);
    else if (isFile && path === '') onEdit();
    else void runPart(part);
  };
  return (
    <div className={`${well} p-1`}>
      <div className="flex items-center gap-1 pb-1 select-none">
        {isFile && path && (
          <b translate="no" className="min-w-0 pl-1.5 font-mono wrap-anywhere">
            {path}
          </b>
        )}
        <Menu
          variant="quiet"
          size="small"
          className="mr-auto min-w-0 shrink! px-1.5! font-semibold"
          sections={() => hostChoices(part)}
        >
          <span className="truncate">{part.isHostUnclear ? t`on which host?` : t`on ${host}`}</span>
        </Menu>
        {isDone && <Check role="img" aria-label={t`Done`} size={16} className="flex-none text-good" />}
        {status === 'ran' && <span className="flex-none text-t2">{t`Ran`}</span>}
        <EditButton onClick={onEdit} />
        <Button
          variant={status !== 'open' || isRunning ? 'default' : 'inviting'}
          icon={isRunning ? Square : isFile ? Save : Play}
          className="h-7! min-w-19"
          // The second click of a double click would stop the command, or run it again.
          onClick={({ detail }) => detail < 2 && press()}
        >
          {isRunning ? t`Stop` : isFile ? t`Save` : t`Run`}
        </Button>
      </div>
      <CommandBlock>
        <pre
          translate="no"
          tabIndex={isFile ? 0 : undefined}
          className={`px-2.5 py-1.5 font-mono ${isFile ? 'max-h-80 overflow-auto' : 'whitespace-pre-wrap'}`}
        >
          {[...pieces.entries()].map(([index, piece]) =>
            typeof piece === 'string' ? (
              piece
            ) : (
              <ValueButton key={index} piece={piece} onClick={() => setEditedKey(piece.key)} />
            ),
          )}
        </pre>
      </CommandBlock>
      <div className="grid grid-cols-1 gap-1.5 px-1.5 pt-1.5 pb-1 empty:hidden">
        {editedValue ? (
          <ValueForm key={editedValue.key} piece={editedValue} onClose={() => setEditedKey(null)} />
        ) : (
          values.some(({ value }) => value !== null) && (
            <p className="text-small text-t2">{t`Underlined values are filled in for your swarm. Click one to change it.`}</p>
          )
        )}
        <PartNotes part={part} trouble={problem} onEdit={onEdit} />
      </div>
    </div>
  );
}

function ValueButton({ piece: { value, written }, onClick }: { piece: ValuePiece; onClick(): void }): JSX.Element {
  const text = value ?? written;
  return (
    <button
      type="button"
      data-hint={t`The sheet says: ${written}`}
      onClick={onClick}
      className={`min-h-6 text-left underline underline-offset-2 ${value === null ? 'text-t2 italic decoration-dashed' : 'text-accent'}`}
    >
      {text.replace(/SWMTKN\S+/g, (token) =>
        token.length > MAX_TOKEN_LENGTH ? `${token.slice(0, 13)}…${token.slice(-4)}` : token,
      )}
    </button>
  );
}

function hostChoices({ id, host: current, isHostUnclear }: SheetPart): MenuSection[] {
  const existing = useCluster.getState().snapshot?.machines.map(({ name }) => name) ?? [];
  const hosts = new Set([...existing, ...(useSheet.getState().open?.sheet.setup.hosts ?? [])]);
  const items = [...hosts].map((host) => ({
    label: host,
    isName: true,
    checked: host === current && !isHostUnclear,
    onAction: () => correctPart(id, { host }),
  }));
  return [{ selection: 'single', items }];
}
