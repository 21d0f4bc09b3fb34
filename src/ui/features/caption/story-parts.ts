/** Everything that the caption needs only once there is a story or a finding. It is loaded after the first paint. */

export { captionOf } from './caption-text.ts';
export { FixButton } from './fix-button.tsx';
export { FollowButton, FollowingButtons } from './request-controls.tsx';
export { NextButton, ReplayButton, StepByStepButton } from './story-controls.tsx';
