import { type StackFile, stackShape } from './stack-file.ts';
import { writeYaml } from './write-yaml.ts';

export function printStack(stack: StackFile): string {
  return writeYaml(stackShape.print(stack));
}
