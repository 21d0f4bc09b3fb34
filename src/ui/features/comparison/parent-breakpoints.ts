/**
 * Makes the width breakpoints of the comparison's iframe follow the outer window. The iframe is half as wide, so it
 * would otherwise get the phone layout, unlike the left side. Returns a function that undoes it.
 */
export function followParentBreakpoints(): () => void {
  const restores = [...document.styleSheets]
    .filter(({ href }) => href === null || href.startsWith(location.origin))
    .flatMap((sheet) => widthRules(sheet.cssRules))
    .map(({ media }) => {
      const original = media.mediaText;
      const outer = window.parent.matchMedia(original);
      const update = () => {
        media.mediaText = outer.matches ? 'all' : 'not all';
      };
      update();
      outer.addEventListener('change', update);
      return () => {
        outer.removeEventListener('change', update);
        media.mediaText = original;
      };
    });
  return () => {
    for (const restore of restores) restore();
  };
}

function widthRules(rules: CSSRuleList): CSSMediaRule[] {
  return [...rules].flatMap((rule) => [
    ...(rule instanceof CSSMediaRule && rule.media.mediaText.includes('width') ? [rule] : []),
    ...('cssRules' in rule ? widthRules(rule.cssRules as CSSRuleList) : []),
  ]);
}
