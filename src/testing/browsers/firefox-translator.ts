/** Runs Firefox's own page translator. Only its engine is a mock, which writes in upper case and moves bold text to the end. */
import { ok } from 'node:assert';
import { type Browser, until } from './browser.ts';

const START = String.raw`(targetLanguage, heldText) => {
  const { port1, port2 } = new MessageChannel();
  const { promise: released, resolve: release } = Promise.withResolvers();
  window.mockEngine = { port1, release, isHolding: false };
  const translate = (html) => html
    .replace(/<code.*?<\/code>|<(?:"[^"]*"|[^>])*>|&\w+;|([^<&]+)/gs, (part, text) => text?.toUpperCase() ?? part)
    .replace(/^(<b .*?<\/b>)(.+)$/s, '$2 $1');
  port1.onmessage = async ({ data: { type, translationId, sourceText, cachedTranslation } }) => {
    if (type.endsWith(':GetEngineStatusRequest'))
      port1.postMessage({ type: 'TranslationsPort:GetEngineStatusResponse', status: 'ready' });
    if (!/:(TranslationRequest|CachedTranslation|Passthrough)$/.test(type)) return;
    if (heldText?.test(sourceText)) {
      mockEngine.isHolding = true;
      await released;
    }
    const targetText = sourceText ? translate(sourceText) : (cachedTranslation ?? null);
    port1.postMessage({ type: 'TranslationsPort:TranslationResponse', translationId, targetText });
  };
  const languagePair = { sourceLanguage: 'en', targetLanguage };
  gBrowser.selectedBrowser.browsingContext.currentWindowGlobal
    .getActor('Translations')
    .sendAsyncMessage('Translations:TranslatePage', { isFindBarOpen: false, languagePair, port: port2 }, [port2]);
}`;

export async function translatePage({ evaluateInChrome }: Browser): Promise<void> {
  ok(evaluateInChrome, 'This translator needs Firefox.');
  await evaluateInChrome(`(${START})('es')`);
}

/** Translates the page, but answers the request for `text` only after `meanwhile`. */
export async function translateLate(
  { evaluateInChrome }: Browser,
  text: RegExp,
  meanwhile: () => Promise<void>,
): Promise<void> {
  ok(evaluateInChrome, 'This translator needs Firefox.');
  // In the same language, Firefox would answer from its cache.
  await evaluateInChrome(`(${START})('fr', ${text})`);
  await until(`a request for ${text}`, () => evaluateInChrome<boolean>('mockEngine.isHolding'));
  await meanwhile();
  await evaluateInChrome('mockEngine.release()');
}
