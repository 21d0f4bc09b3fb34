/** The question that the What if screen shows. It is apart from the screen, so that links and lessons can ask one. */
import { create } from 'zustand';
import type { Inquiry } from '../../protocol/what-if.ts';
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
