/**
 * Parses image platforms: `linux/arm64`, `arm64`, `linux/arm/v7`.
 * Source: `containerd/platforms: platforms.go, database.go`.
 * Simplified: there are no OS versions, and omitted parts default to linux/amd64.
 */

import { quote } from '../../lib/go-template/go-strconv.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { type ParseResult, parsed, unparsable } from '../../lib/go-template/parse-result.ts';

const SYSTEMS = new Set(
  'aix android darwin dragonfly freebsd hurd illumos ios js linux nacl netbsd openbsd plan9 solaris windows zos'.split(
    ' ',
  ),
);
const ARCHITECTURES = new Set(
  '386 amd64 amd64p32 arm armbe arm64 arm64be ppc64 ppc64le loong64 mips mipsle mips64 mips64le mips64p32 mips64p32le ppc riscv riscv64 s390 s390x sparc sparc64 wasm'.split(
    ' ',
  ),
);

/** Other names of architectures, some of which say the variant, too. */
const ALIASES: Readonly<Record<string, readonly [architecture: string, variant?: string]>> = {
  i386: ['386'],
  x86_64: ['amd64'],
  'x86-64': ['amd64'],
  aarch64: ['arm64'],
  armhf: ['arm', 'v7'],
  armel: ['arm', 'v6'],
};

/** The platform in its usual form, `os/architecture[/variant]`. */
export function parsePlatform(text: string): ParseResult<string> {
  if (text.includes('*')) return unparsable(`${quote(text)}: wildcards not yet supported: invalid argument`);
  const parts = text.split('/');
  const odd = parts.findIndex((part) => !/^[A-Za-z0-9_.-]+$/.test(part));
  if (odd === 0)
    return unparsable(
      `${quote(parts[0]!)} is an invalid OS component of ${quote(text)}: OSAndVersion specifier component must match "^([A-Za-z0-9_-]+)(?:\\\\(([A-Za-z0-9_.-]*)\\\\))?$": invalid argument`,
    );
  if (odd > 0)
    return unparsable(
      `${quote(parts[odd]!)} is an invalid component of ${quote(text)}: platform specifier component must match "^[A-Za-z0-9_.-]+$": invalid argument`,
    );
  const [first = '', second, variant = ''] = parts.map((part) => part.toLowerCase());
  const system = first === 'macos' ? 'darwin' : first;
  if (parts.length > 3) return unparsable(`${quote(text)}: cannot parse platform specifier: invalid argument`);
  if (second !== undefined) return parsed([system, ...architectureOf(second, variant, parts.length)].join('/'));
  if (SYSTEMS.has(system)) return parsed(`${system}/amd64`);
  const [architecture, ...more] = architectureOf(first, '', 1);
  return ARCHITECTURES.has(architecture!)
    ? parsed(['linux', architecture, ...more].join('/'))
    : unparsable(`${quote(text)}: unknown operating system or architecture: invalid argument`);
}

/** Returns the architecture, with the variant unless it is the default. */
function architectureOf(name: string, variant: string, parts: number): string[] {
  const [architecture, ofAlias = ''] = ownValue(ALIASES, name) ?? [name];
  const given = variant || ofAlias;
  const usual = architecture === 'amd64' ? 'v1' : parts < 3 && architecture === 'arm' ? 'v7' : '';
  if (architecture === 'arm64' && parts === 3) return [architecture, given === '8' ? 'v8' : given];
  return given === '' || given === usual ? [architecture] : [architecture, /^\d$/.test(given) ? `v${given}` : given];
}
