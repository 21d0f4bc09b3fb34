/** The lazy part of the caption: the code that narrates changes and problems. It loads after the first paint. */

export { captionOf } from './caption-text.ts';
export { FixButton } from './fix-button.tsx';
export { FollowButton, FollowingButtons } from './request-controls.tsx';
export { NextButton, ReplayButton, StepByStepButton, WhatIfButton } from './story-controls.tsx';
export { WatchButton } from './watch-button.tsx';
