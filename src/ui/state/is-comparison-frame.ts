/** Is this page the one in the frame, which shows the other side of a comparison? */
export function isComparisonFrame(): boolean {
  return window.parent !== window && new URLSearchParams(location.search).has('beside');
}
