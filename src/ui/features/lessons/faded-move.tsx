/**
 * Replaces the button of a command that the learner has seen in earlier lessons, so that they practise recalling it.
 * The help "fades": first to a command with gaps, and then to an instruction to type it.
 */
import { t } from '@lingui/core/macro';
import { CornerDownLeft, SquareTerminal } from 'lucide-react';
import { type FormEvent, type JSX, type ReactNode, useId, useState } from 'react';
import { type FadedCommand, wrongGaps } from '../../../course/steps/fading.ts';
import { Button } from '../../components/button.tsx';
import { fieldClass } from '../../components/control-classes.ts';
import { Form, verbatim } from '../../components/fields.tsx';
import { well } from '../../components/surfaces.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { showTerminal } from '../../state/dock.ts';
import { requestTerminalFocus } from '../../state/terminal-sessions.ts';

interface FadedCommandProps {
  host: string;
  command: FadedCommand;
  isBusy: boolean;
  onReveal: () => void;
}

const cardClasses = `${well} space-y-1.5 px-3 py-2`;

/** A command with gaps to fill in. It runs only if all are right, because a wrong word could be `rm` for `ps`. */
export function GapCommand(props: FadedCommandProps & { onRun: () => void }): JSX.Element {
  const { host, command, isBusy, onReveal, onRun } = props;
  const [filled, setFilled] = useState<Readonly<Record<number, string>>>({});
  const [wrong, setWrong] = useState<readonly number[]>([]);
  const instructionId = useId();
  const gapIndexes = command.words.flatMap((word, index) => ('gap' in word ? [index] : []));
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    const mistakes = wrongGaps(command.words, filled);
    setWrong(mistakes);
    if (mistakes.length === 0) onRun();
    else event.currentTarget.querySelectorAll('input')[gapIndexes.indexOf(mistakes[0]!)]?.focus();
  };
  return (
    <Form data-faded="gaps" aria-labelledby={instructionId} onSubmit={submit} className={cardClasses}>
      <Instruction id={instructionId} label={t`Fill in the gaps:`} command={command} />
      <p translate="no" className="flex flex-wrap items-center gap-x-[1ch] gap-y-1 font-mono text-small">
        <span className="text-t3">{host}$</span>
        {[...command.words.entries()].map(([index, word]) => {
          if ('text' in word) return <span key={index}>{word.text}</span>;
          const number = gapIndexes.indexOf(index) + 1;
          const isOption = word.gap[0]!.startsWith('--');
          return (
            <input
              key={index}
              aria-label={t`Gap ${number}`}
              aria-invalid={wrong.includes(index)}
              value={filled[index] ?? ''}
              placeholder={isOption ? '--' : undefined}
              {...verbatim}
              autoCorrect="off"
              onChange={({ target }) => {
                setFilled({ ...filled, [index]: target.value });
                setWrong(wrong.filter((other) => other !== index));
              }}
              className={`${fieldClass} h-6 bg-card! px-1! phone:h-11 phone:text-[16px] ${isOption ? 'w-[16ch]' : 'w-[10ch]'}`}
            />
          );
        })}
      </p>
      {wrong.length > 0 && (
        <p role="alert" className="text-small text-danger">
          {t`A marked gap needs another word. Nothing was run.`}
        </p>
      )}
      <Actions onReveal={onReveal}>
        <Button type="submit" size="small" icon={CornerDownLeft} disabled={isBusy}>{t`Run`}</Button>
      </Actions>
    </Form>
  );
}

export function TypeItPrompt({ host, command, isBusy, onReveal }: FadedCommandProps): JSX.Element {
  const instructionId = useId();
  const openTerminal = (): void => {
    showTerminal(host);
    requestTerminalFocus();
  };
  return (
    <fieldset data-faded="typed" aria-labelledby={instructionId} className={`min-w-0 ${cardClasses}`}>
      <Instruction id={instructionId} label={t`Type on ${host}:`} command={command} />
      <Actions onReveal={onReveal}>
        <Button size="small" icon={SquareTerminal} disabled={isBusy} onClick={openTerminal}>
          {t`Go to ${host}`}
        </Button>
      </Actions>
    </fieldset>
  );
}

function Instruction({ id, label, command }: { id: string; label: string; command: FadedCommand }): JSX.Element {
  return (
    <p id={id} className="text-body">
      <b className="text-accent">{label}</b> <InlineText text={command.instruction} />
    </p>
  );
}

function Actions({ onReveal, children }: { onReveal: () => void; children: ReactNode }): JSX.Element {
  return (
    <div className="flex flex-wrap gap-1.5">
      {children}
      <Button variant="quiet" size="small" onClick={onReveal}>{t`Show the command`}</Button>
    </div>
  );
}
