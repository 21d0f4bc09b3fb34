/** Behaviour that all commands share: `--help`, `--version`, and a one-line error if a port cannot be opened. */
import manifest from '../../../package.json' with { type: 'json' };

export interface Command {
  name: string;
  usage: string;
  /** The option that chooses another port. Absent if the command opens none. */
  portOption?: string;
}

interface ListenError extends NodeJS.ErrnoException {
  address?: string;
  port?: number;
}

/** Runs `main`, unless the arguments only ask for help or the version. */
export async function runCommand(command: Command, main: () => Promise<void>): Promise<void> {
  const args = process.argv.slice(2);
  if (args.includes('--help') || args.includes('-h')) return console.log(command.usage);
  if (args.includes('--version')) return console.log(manifest.version);
  try {
    await main();
  } catch (error) {
    if (!isListenError(error) || !command.portOption) throw error;
    console.error(`${command.name}: ${explain(error, command.portOption)}`);
    // The clock and the ports that did open would keep the process alive.
    process.exit(1);
  }
}

function isListenError(error: unknown): error is ListenError {
  return error instanceof Error && 'syscall' in error && error.syscall === 'listen';
}

function explain({ code, address, port, message }: ListenError, portOption: string): string {
  if (code === 'EADDRINUSE') return `port ${port} is already in use; choose another with ${portOption}`;
  if (code === 'EACCES') return `no permission to listen on port ${port}; choose another with ${portOption}`;
  if (code === 'EADDRNOTAVAIL') return `${address} is not an address of this machine`;
  return message;
}

export function closeOnSignal(running: { close(): void }): void {
  for (const signal of ['SIGINT', 'SIGTERM'])
    process.on(signal, () => {
      running.close();
      process.exit(0);
    });
}
