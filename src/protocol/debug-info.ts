/** What the page has to know to write a command for a container. */

export const DEBUG_TOOLS = ['sh', 'ash', 'bash', 'curl', 'wget', 'nc', 'ping'] as const;

export type DebugTool = (typeof DEBUG_TOOLS)[number];

export interface DebugInfo {
  /** The tools that its image is known to have. Any image is assumed to have `sh`, unless it is known not to. */
  readonly tools: readonly DebugTool[];
  /** A name for a debug container that its host does not use yet. */
  readonly freeName: string;
  /** The TCP port on which a service is most likely called, by its id. A service that seems to have none is absent. */
  readonly ports: Readonly<Record<string, number>>;
}
