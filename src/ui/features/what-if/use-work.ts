/** Asks the worker for what a question needs. Work that is no longer wanted is cancelled. */
import { useEffect, useState } from 'react';
import type { Answer, Question } from '../../../protocol/what-if.ts';
import { call, onMessage, send } from '../../state/worker-client.ts';

export interface Work<Value> {
  /** The result, or the part of it that is there. */
  value: Value | null;
  state: 'running' | 'done' | 'cancelled' | 'failed';
  failure: string;
}

const BEGUN = { value: null, state: 'running', failure: '' } as const;

/** `work` resolves to null if it was cancelled. It begins anew whenever `key` changes, and not while that is null. */
export function useWork<Value>(
  key: string | null,
  work: (report: (part: Value) => void, isWanted: () => boolean) => Promise<Value | null>,
): Work<Value> & { restart(): void } {
  const [attempt, setAttempt] = useState(0);
  const [shown, setShown] = useState<Work<Value> & { of: string }>({ ...BEGUN, of: '' });
  const id = `${attempt} ${key}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `id` stands for everything that `work` reads.
  useEffect(() => {
    if (key === null) return;
    let [isWanted, isRunning] = [true, true];
    const update = (change: Partial<Work<Value>>): void => {
      if (isWanted) setShown((before) => ({ ...(before.of === id ? before : BEGUN), ...change, of: id }));
    };
    setShown({ ...BEGUN, of: id });
    work(
      (value) => update({ value }),
      () => isWanted,
    )
      .then(
        (value) => update(value === null ? { state: 'cancelled' } : { value, state: 'done' }),
        ({ message }: Error) => update({ value: null, state: 'failed', failure: message }),
      )
      .finally(() => {
        isRunning = false;
      });
    return () => {
      isWanted = false;
      if (isRunning) cancelWork();
    };
  }, [id]);
  return { ...(shown.of === id ? shown : BEGUN), restart: () => setAttempt(attempt + 1) };
}

export const cancelWork = (): void => send({ type: 'what-if-stop' });

let lastTicket = 0;

export async function ask(question: Question, onRuns: (answer: Answer) => void = () => {}): Promise<Answer | null> {
  const ticket = ++lastTicket;
  onMessage('what-if-progress', (message) => {
    if (message.ticket === ticket) onRuns(message.answer);
  });
  return (await call({ call: 'what-if', question, ticket })).answer;
}
