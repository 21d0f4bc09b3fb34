/** What an instruction changes in the image of its stage. `moby: builder/dockerfile/dispatchers.go` */

import type { Micros } from '../../../protocol/events.ts';
import type { Image, ImageStep } from '../../runtime/container.ts';
import { hash64 } from '../../runtime/registry.ts';
import type { Instruction } from './dockerfile.ts';
import { declareArguments, pairOf, type Scope } from './scope.ts';

export interface StageState extends Scope {
  /** True once this stage has a `CMD`, which `ENTRYPOINT` then keeps. */
  hasCommand: boolean;
}

export interface Applied {
  readonly instruction: Instruction;
  /** From `argumentsOf`. */
  readonly args: readonly string[];
  /** The image's files afterwards. */
  readonly files: Image['files'];
  readonly isExact: boolean;
  readonly hasRunCode: boolean;
  readonly assumedPaths: readonly string[];
  readonly skippedBuild: string | undefined;
  /** Distinguishes the results of the same `RUN`: the daemon's id, or a random one with `--no-cache`. */
  readonly salt: string;
  readonly now: Micros;
}

export const isCopy = ({ name }: Instruction): boolean => name === 'COPY' || name === 'ADD';

/** Returns the image after an instruction. Its ID is a hash of its inputs, so an unchanged step hits the cache. */
export function imageAfter(
  stage: StageState,
  { instruction, args, files, isExact, hasRunCode, assumedPaths, skippedBuild, salt, now }: Applied,
): Image {
  const image = stage.image!;
  // The same instruction may give a different result with other build arguments.
  const argumentsText = JSON.stringify(stage.variables) + instruction.documents.map(({ text }) => text).join('');
  const stepInputs = isCopy(instruction)
    ? Object.entries(files ?? {})
        .map(([path, { text }]) => `${path}\n${text}`)
        .join('\n')
    : instruction.name === 'RUN'
      ? `${salt} ${argumentsText}`
      : argumentsText;
  const id = `sha256:${hash64(`${image.id} ${instruction.original} ${stepInputs}`)}`;
  const step: ImageStep = {
    createdBy: createdBy(instruction),
    sizeBytes: 0,
    createdAt: now,
    ...(isExact && { isExact }),
    ...(hasRunCode && { hasRunCode }),
    ...(assumedPaths.length > 0 && { assumedPaths }),
    ...(skippedBuild && { skippedBuild }),
  };
  const history = [step, ...(image.history ?? [])];
  return { ...image, ...effectOf(stage, instruction, args), ...(files && { files }), id, createdAt: now, history };
}

function createdBy({ name, rest, list }: Instruction): string {
  if (name === 'RUN') return `/bin/sh -c ${list ? list.join(' ') : rest}`;
  if (name === 'COPY' || name === 'ADD') return `/bin/sh -c #(nop) ${name} ${rest} `;
  return `/bin/sh -c #(nop)  ${name} ${list ? `[${list.map((word) => JSON.stringify(word)).join(' ')}]` : rest}`;
}

/** Returns the metadata that an instruction changes. */
function effectOf(
  stage: StageState,
  { name, rest, list, health }: Instruction,
  args: readonly string[],
): Partial<Image> {
  const image = stage.image!;
  const command = list ?? [...(image.shell ?? ['/bin/sh', '-c']), rest];
  const [first = ''] = args;
  const pairs = args.map(pairOf).map(([key, value = '']) => [key, value] as const);
  switch (name) {
    case 'CMD':
      stage.hasCommand = true;
      return { command: [...command] };
    case 'ENTRYPOINT':
      return { entrypoint: [...command], command: stage.hasCommand ? image.command : [] };
    case 'HEALTHCHECK':
      return health ? { health } : {};
    case 'USER':
      return { user: first };
    case 'STOPSIGNAL':
      return { stopSignal: first };
    case 'SHELL':
      return list ? { shell: list } : {};
    case 'EXPOSE': {
      const ports = args.map((port) => (port.includes('/') ? port : `${port}/tcp`));
      return { exposed: [...new Set([...image.exposed, ...ports])] };
    }
    case 'VOLUME':
      return { volumes: [...image.volumes, ...args] };
    case 'WORKDIR':
      return { workingDir: first.startsWith('/') ? first : `${image.workingDir ?? ''}/${first}` };
    case 'ENV': {
      for (const [key, value] of pairs) stage.variables[key] = value;
      const old = (image.env ?? []).filter((entry) => !pairs.some(([key]) => entry.startsWith(`${key}=`)));
      return { env: [...old, ...args] };
    }
    case 'LABEL':
      return { labels: { ...image.labels, ...Object.fromEntries(pairs) } };
    case 'ARG':
      declareArguments(stage, args);
      return {};
    default:
      return {};
  }
}
