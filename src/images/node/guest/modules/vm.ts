/** `node:vm`, without further contexts. */

import { native } from '../core/host.ts';
import { fillGaps } from '../gaps.ts';

type Options = string | { filename?: string };

const runInThisContext = (code: string, options: Options = {}): unknown =>
  native.evaluate(code, typeof options === 'string' ? options : (options.filename ?? 'evalmachine.<anonymous>'));

class Script {
  readonly runInThisContext: () => unknown;

  constructor(code: string, options?: Options) {
    this.runInThisContext = () => runInThisContext(code, options);
  }
}
fillGaps(Script.prototype, 'vm.Script#', 'runInContext runInNewContext createCachedData');

export default { runInThisContext, Script };
