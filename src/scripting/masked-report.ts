/** Keeps private values out of what a script is likely to print. */
import type { ScriptingPort } from './scripting.ts';

export async function maskedReport<Value>(call: ScriptingPort['call'], value: Value): Promise<Value> {
  return (await call({ call: 'mask', value, as: 'report' })).value as Value;
}
