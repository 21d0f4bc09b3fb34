/** Everything that the caption needs only once there is a story or a finding. It is loaded after the first paint. */
export { describeChoice } from './caption-text.ts';
export { StoryButtons } from './story-controls.tsx';
