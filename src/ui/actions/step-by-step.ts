import { useStories } from '../state/stories.ts';
import { send } from '../state/worker-client.ts';

/** Sets whether time pauses at each step of a story. */
export function setStepByStep(stepByStep: boolean): void {
  useStories.setState({ stepByStep });
  send({ type: 'time', stepByStep });
}
