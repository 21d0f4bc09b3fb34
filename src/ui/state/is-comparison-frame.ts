/** Returns true if this page is the iframe that shows the right side of a comparison. */
export function isComparisonFrame(): boolean {
  return window.parent !== window && new URLSearchParams(location.search).has('beside');
}
