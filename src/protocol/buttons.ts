/** A button's request to the worker. `terminal` names the host whose terminal prints the commands. */

export type ButtonRequest =
  /**
   * Runs a command on `host`. Commands with the same `queue` run one after the other.
   * With `skipsSeconds`, time skips to the command's end, by at most that much, whether it plays or not.
   */
  | {
      kind: 'command';
      terminal: string;
      host: string;
      command: string;
      queue: string;
      skipsSeconds?: number | undefined;
    }
  /** Creates a node and joins it to the swarm; with `machine`, joins that existing host instead. */
  | { kind: 'add-node'; terminal: string; role: 'manager' | 'worker'; machine?: string };

/** The exit status and output of the last command that ran. */
export interface ButtonResult {
  exit: number;
  output: string;
}
