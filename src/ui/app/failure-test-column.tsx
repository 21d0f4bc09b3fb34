/** Joins the failure test's panel to the editor, which is another feature. */
import type { JSX } from 'react';
import type { FilePlace } from '../../protocol/failure-test.ts';
import { leaveExperiment } from '../actions/failure-test.ts';
import { FailureTestPanel } from '../features/failure-test/failure-test-panel.tsx';
import { showLine } from '../features/terminal/editor/show-line.ts';

/** A remedy belongs in the tested cluster, and not in the branch in which one of its nodes was killed. */
const showPlace = (place: FilePlace): void => void leaveExperiment().then(() => showLine(place));

export default function FailureTestColumn(): JSX.Element {
  return <FailureTestPanel onShowPlace={showPlace} />;
}
