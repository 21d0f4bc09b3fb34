/** Starts an animation that stays at its end. Left to the compositor, its start time would come back in further frames. */
export function animateFromNow(
  element: Element,
  keyframes: Keyframe[] | PropertyIndexedKeyframes,
  timing: EffectTiming,
): Animation {
  const animation = element.animate(keyframes, { ...timing, fill: 'forwards' });
  animation.startTime = document.timeline.currentTime;
  return animation;
}
