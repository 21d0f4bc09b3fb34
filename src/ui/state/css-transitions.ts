/** Takes every running CSS transition to its end. Ending one can begin another, on a child that inherits the property. */
export function endCssTransitions(): void {
  for (;;) {
    const running = document.getAnimations().filter((one) => one instanceof CSSTransition);
    if (running.length === 0) return;
    for (const transition of running) transition.finish();
  }
}
