/** The question that the What if screen shows. It is apart from the screen, so that links and lessons can ask one. */
import { create } from 'zustand';
import type { Micros } from '../../protocol/events.ts';
import type { Inquiry } from '../../protocol/what-if.ts';
import { useCluster } from './cluster-store.ts';
import { openDialog, useDialog } from './dialog.ts';

export const useInquiry = create<{ inquiry: Inquiry }>()(() => ({ inquiry: {} }));

/** Opens the screen. What the inquiry leaves out is chosen to fit the latest action. */
export function openWhatIf(inquiry: Inquiry = {}): void {
  useInquiry.setState({ inquiry });
  openDialog('what-if');
}

export const changeInquiry = (inquiry: Inquiry): void => useInquiry.setState({ inquiry });

export const shownInquiry = (): Inquiry | undefined =>
  useDialog.getState().dialog === 'what-if' ? useInquiry.getState().inquiry : undefined;

export interface Answered {
  inquiry: Inquiry;
  /** The question and its answer, each as a sentence. */
  question: string;
  answer: string;
  /** The change. */
  lines: readonly string[];
  /** Where the cluster stood when it was asked. */
  at: Micros;
  branch: number;
}

let answered: (Answered & { sessionNumber: number })[] = [];

/** The questions about the present cluster that have been answered since the page opened, the oldest first. */
export const answeredQuestions = (): Answered[] =>
  answered.filter(({ sessionNumber }) => sessionNumber === useCluster.getState().sessionNumber);

/** A question that is asked again is listed once. */
export function noteAnswered(latest: Omit<Answered, 'at' | 'branch'>): void {
  const { sessionNumber, branch, time } = useCluster.getState();
  const keyOf = ({ inquiry: { subject, isPrice }, lines }: typeof latest): string =>
    JSON.stringify([subject, !isPrice, lines]);
  const others = answered.filter((one) => one.sessionNumber === sessionNumber && keyOf(one) !== keyOf(latest));
  answered = [...others, { ...latest, at: time.now, branch, sessionNumber }];
}
