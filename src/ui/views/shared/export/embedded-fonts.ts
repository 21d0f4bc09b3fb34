/** Returns the page's `@font-face` rules with their files as data URLs, because an image can load no files. */
export async function embeddedFontCss(): Promise<string> {
  const rules = [...document.styleSheets]
    .filter(({ href }) => href === null || href.startsWith(location.origin))
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  return (await Promise.all(rules.map(embed))).join('\n');
}

async function embed({ cssText, parentStyleSheet }: CSSFontFaceRule): Promise<string> {
  const url = /url\("([^"]+)"\)/.exec(cssText)?.[1];
  if (url === undefined || url.startsWith('data:')) return cssText;
  const response = await fetch(new URL(url, parentStyleSheet?.href ?? location.href));
  if (!response.ok) throw new Error(`${response.url}: HTTP ${response.status}`);
  const bytes = new Uint8Array(await response.arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return cssText.replace(url, `data:font/woff2;base64,${base64}`);
}
