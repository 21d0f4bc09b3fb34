/** Starts an animation that holds its last frame. It sets the start time, which the compositor would report late. */
export function animateFromNow(
  element: Element,
  keyframes: Keyframe[] | PropertyIndexedKeyframes,
  timing: EffectTiming,
): Animation {
  const animation = element.animate(keyframes, { ...timing, fill: 'forwards' });
  animation.startTime = document.timeline.currentTime;
  return animation;
}
