/**
 * The buttons below a failed command of a lab sheet: supply what is missing, use another host, edit or skip. A `Lack`
 * names what the command was missing, such as a file, a manager or a container.
 */

import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { choiceKey } from '../../../course/sheets/chosen-values.ts';
import { isInit } from '../../../course/sheets/command-shapes.ts';
import { splitCommands } from '../../../course/sheets/commands.ts';
import { causeOf } from '../../../course/sheets/running/causes.ts';
import { asInlineCode } from '../../../course/sheets/running/outcomes.ts';
import { rewordingOf } from '../../../course/sheets/running/rewordings.ts';
import type { SheetPart } from '../../../course/sheets/sheet.ts';
import { assess } from '../../../diagnosis/assessment/assess.ts';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import type { MachineView } from '../../../protocol/snapshot.ts';
import { isLaptop } from '../../../protocol/start.ts';
import { runEffects } from '../../actions/effects.ts';
import { Button } from '../../components/button.tsx';
import { WithCode } from '../../components/with-code.tsx';
import { type PartResult, partStatusOf } from '../../player/sheet/part-state.ts';
import { changePart, correctPart, revealBlock, setPlaceholderValue, useSheet } from '../../player/sheet/sheet-store.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { FileRemedies } from './file-remedies.tsx';
import { usePieces, type ValuePiece, valuesIn } from './pieces.ts';
import { PreparationButton } from './preparation-button.tsx';
import { NoteRow, RemedyButton } from './remedy-parts.tsx';
import { runPart, skipCommand } from './run-part.ts';
import { ValueForm } from './value-form.tsx';

const MAX_CHOICES = 4;
/** Destructive commands are not retried after a name is replaced, so that the user first sees what they affect. */
const DESTRUCTIVE_COMMAND = /\b(rm|remove|kill|stop|demote|disconnect|drain)\b/;

export const lacksFiles = (lack: Lack | undefined): lack is Lack =>
  ['file', 'repository', 'download'].includes(lack?.kind ?? '');

const LOCAL_ADDRESS = /^(localhost|127\.|0\.0)/;

const trailingNumber = (name: string): string | undefined => /\d+$/.exec(name)?.[0];

const runsContainers = ({ containers }: MachineView): boolean => containers.some(({ state }) => state === 'running');

/** For each kind of missing dependency, tests whether a host has it. */
const HOST_PROVIDES: Partial<Record<Lack['kind'], (machine: MachineView, name: string) => boolean>> = {
  manager: ({ role }) => role === 'manager',
  worker: ({ role }) => role === 'worker',
  power: ({ role }) => role === 'manager',
  outsider: (machine) => machine.role === null && !isLaptop(machine),
  containers: runsContainers,
  container: ({ containers }, name) => containers.some((one) => one.name.startsWith(name) || one.id.startsWith(name)),
};

function useHostNames(matches: (machine: MachineView) => unknown): string[] {
  return useCluster(useShallow(({ snapshot }) => (snapshot?.machines ?? []).filter(matches).map(({ name }) => name)));
}

export function Remedies({ part, end, onEdit }: { part: SheetPart; end: PartResult; onEdit(): void }): JSX.Element {
  const { lack, next = 0, directory = '' } = end;
  const command = splitCommands(part.text)[next] ?? '';
  const hosts = useHostNames(
    (machine) => machine.power && machine.name !== part.host && lack && HOST_PROVIDES[lack.kind]?.(machine, lack.name),
  );
  // If `swarm init` failed because a swarm exists, no other host is offered: it would create a second swarm.
  const swarmExists = useCluster(
    ({ snapshot }) =>
      lack?.kind === 'outsider' && isInit(command) && snapshot?.machines.some(({ role }) => role === 'manager'),
  );
  // After a remedy, the part either waits for the user to press Run, or runs again at once.
  const awaitRun = (): void => changePart(part.id, { is: 'remedied' });
  const retry = (): void => void runPart(part, next);
  const afterNameChosen = DESTRUCTIVE_COMMAND.test(command) ? awaitRun : retry;
  return (
    <NoteRow>
      <EarlierBlockHint part={part} command={command} lack={lack} />
      {lack && <NameChoices part={part} command={command} lack={lack} onChosen={afterNameChosen} />}
      {lacksFiles(lack) && <FileRemedies part={part} lack={lack} directory={directory} onSupplied={retry} />}
      {swarmExists ? (
        <p className="w-full text-t2">{t`The swarm exists already. Skip this command to keep it.`}</p>
      ) : (
        <HostButtons part={part} hosts={hosts} from={next} />
      )}
      {lack && <PreparationButton lack={lack} command={command} host={part.host} onPrepared={retry} />}
      <RewordButton part={part} command={command} from={next} />
      <PowerOnButtons host={part.host} onStarted={awaitRun} />
      <Button size="small" onClick={onEdit}>{t`Edit`}</Button>
      <Button size="small" onClick={() => skipCommand(part, next)}>{t`Skip`}</Button>
    </NoteRow>
  );
}

/** Offers to power on the part's own host and, while there is no leader, the stopped managers (`storedLog`). */
function PowerOnButtons({ host, onStarted }: { host: string; onStarted(): void }): JSX.Element[] {
  const hasLeader = useCluster(({ snapshot }) => snapshot !== null && assess(snapshot).quorum.leader !== null);
  const stopped = useHostNames(({ name, power, storedLog }) => !power && (name === host || (storedLog && !hasLeader)));
  const start = (machine: string): void => {
    runEffects([{ type: 'fault', fault: { kind: 'power-on', machine } }]);
    onStarted();
  };
  return stopped.map((node) => <Button key={node} size="small" onClick={() => start(node)}>{t`Start ${node}`}</Button>);
}

interface RetryProps {
  part: SheetPart;
  /** The index of the command at which the run continues. */
  from: number;
}

/** Offers to run the part (code block) on another host, which it then keeps. */
export function HostButtons({
  part,
  from,
  hosts,
  limit = MAX_CHOICES,
}: RetryProps & { hosts: readonly string[]; limit?: number }): JSX.Element[] {
  const runOn = (host: string): void => {
    correctPart(part.id, { host });
    void runPart({ ...part, host, isHostUnclear: undefined }, from);
  };
  return hosts
    .slice(0, limit)
    .map((host) => <RemedyButton key={host} onClick={() => runOn(host)}>{t`Run on ${host}`}</RemedyButton>);
}

/** Offers to run a corrected form of the command, which the part then keeps. */
export function RewordButton({ part, from, command }: RetryProps & { command: string }): JSX.Element | null {
  const rewording = rewordingOf(command);
  if (!rewording || !part.text.includes(command)) return null;
  const reword = (): void => {
    const text = part.text.replace(command, () => rewording.command);
    correctPart(part.id, { text });
    void runPart({ ...part, text }, from);
  };
  return <RemedyButton onClick={reword}>{rewording.label}</RemedyButton>;
}

interface FailedCommand {
  part: SheetPart;
  command: string;
  lack?: Lack;
}

/** Links to an earlier block that has not run, if the failed command probably depends on it. */
function EarlierBlockHint({ part, command, lack }: FailedCommand): JSX.Element | null {
  const cause = useSheet(({ open, ends }) => {
    const parts = open?.sheet.parts ?? [];
    const index = parts.findIndex(({ id }) => id === part.id);
    const earlierParts = parts.slice(0, Math.max(0, index));
    const hasNotRun = ({ id, kind }: SheetPart): boolean =>
      kind !== 'output' && ['open', 'skipped'].includes(partStatusOf(ends[id]));
    return causeOf(command, lack, earlierParts.filter(hasNotRun))?.id;
  });
  if (!cause) return null;
  return (
    <p className="w-full text-t2">
      {t`This may need a block above that has not worked yet.`}{' '}
      <button
        type="button"
        className="min-h-6 text-accent underline"
        onClick={() => revealBlock({ part: cause })}
      >{t`Go to the block`}</button>
    </p>
  );
}

/** Offers replacements for a name that the sheet uses but this swarm does not have. */
function NameChoices({
  part,
  command,
  lack,
  onChosen,
}: Required<FailedCommand> & { onChosen(): void }): JSX.Element | null {
  const key = choiceKey(lack);
  const [isTyping, setTyping] = useState(false);
  const piece: ValuePiece | undefined = valuesIn(usePieces(command, part.host, key)).find((one) => one.key === key);
  const { name } = lack;
  const nameExists =
    LOCAL_ADDRESS.test(name) || piece?.choices?.some(({ value, label }) => [value, label].includes(name));
  if (!piece || nameExists) return null;
  if (isTyping) return <ValueForm piece={piece} onClose={() => setTyping(false)} onSet={onChosen} />;
  // A name that contains the missing one, or is part of it, comes first. Next is one with the same final number.
  const similarity = ({ label }: { label: string }): number =>
    2 * Number(label.includes(name) || name.includes(label)) +
    Number(trailingNumber(label) !== undefined && trailingNumber(label) === trailingNumber(name));
  const choices = (piece.choices ?? []).toSorted((a, b) => similarity(b) - similarity(a)).slice(0, MAX_CHOICES);
  const chooseValue = (value: string): void => {
    setPlaceholderValue(key, value);
    onChosen();
  };
  const written = asInlineCode(piece.written);
  return (
    <div className="flex w-full flex-wrap items-center gap-1.5">
      <span className="text-t2">
        <WithCode text={t`Instead of ${written}, use:`} />
      </span>
      {choices.map(({ value, label }) => (
        <RemedyButton key={value} translate="no" onClick={() => chooseValue(value)}>
          {label}
        </RemedyButton>
      ))}
      <Button size="small" onClick={() => setTyping(true)}>{t`Another value…`}</Button>
    </div>
  );
}
