/**
 * Expands Lingui's macros in one source file and puts each message, compiled and in the language of the build, where it is used.
 * The page therefore downloads no catalogue and no message parser, and a lazy chunk brings only its own texts.
 */
import { type PluginObject, transformAsync, types } from '@babel/core';
import linguiMacro from '@lingui/babel-plugin-lingui-macro';
import { makeConfig } from '@lingui/conf';
import { compileMessageOrThrow } from '@lingui/message-utils/compileMessage';
import type { Translations } from './catalog.ts';

const linguiConfig = makeConfig(
  { locales: ['en'], runtimeConfigModule: { i18n: ['#i18n', 'i18n'] } },
  { skipValidation: true },
);

/** Throws if the source or a message is malformed. A message without a translation stays English. */
export async function compileMessages(code: string, filename: string, translations: Translations): Promise<string> {
  const result = await transformAsync(code, {
    filename,
    babelrc: false,
    configFile: false,
    retainLines: true,
    parserOpts: { plugins: filename.endsWith('x') ? ['typescript', 'jsx'] : ['typescript'] },
    plugins: [[linguiMacro, { linguiConfig, descriptorFields: 'message' }], () => inlineMessages(translations)],
  });
  if (!result?.code) throw new Error(`${filename}: Babel produced no code`);
  return result.code;
}

function inlineMessages(translations: Translations): PluginObject {
  return {
    post({ path }) {
      types.traverseFast(path.node, (node) => {
        // The macro marks its message descriptors with this comment.
        if (!types.isObjectExpression(node) || !node.leadingComments?.some(({ value }) => value.trim() === '* i18n'))
          return;
        const [id, message] = [propertyOf(node, 'id'), propertyOf(node, 'message')];
        if (!types.isStringLiteral(id?.value) || !types.isStringLiteral(message?.value)) return;
        message.value = types.valueToNode(
          compileMessageOrThrow(translations.get(id.value.value) ?? message.value.value),
        );
      });
    },
    visitor: {},
  };
}

function propertyOf({ properties }: types.ObjectExpression, name: string): types.ObjectProperty | undefined {
  return properties.find(
    (property): property is types.ObjectProperty =>
      types.isObjectProperty(property) && types.isIdentifier(property.key, { name }),
  );
}
