import { execFileSync } from 'node:child_process';

/** Leaves out the tuning flags that this Node.js would refuse. They come and go with the versions of V8. */
export function supportedV8Flags(flags: readonly string[]): string[] {
  const known = execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8' });
  return flags.filter((flag) => known.includes(`  ${flag.replace(/^--no-/, '--').replace(/=.*/, '')} (`));
}
