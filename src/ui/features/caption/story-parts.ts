/** Everything that the caption needs only once there is a story or a finding. It is loaded after the first paint. */

export { failsRequests, requestShare } from '../../../diagnosis/caption/request-choice.ts';
export { visitorsSentence, withVisitors } from '../../../diagnosis/caption/visitors-caption.ts';
export { stepCaption } from '../../views/canvas/request/step-caption.ts';
export { typedCaption } from '../../views/canvas/request/typed-caption.ts';
export { describeChoice } from './caption-text.ts';
export { FixButton } from './fix-button.tsx';
export { FollowButton, FollowingButtons } from './request-controls.tsx';
export { NextButton, ReplayButton, StepByStepButton } from './story-controls.tsx';
