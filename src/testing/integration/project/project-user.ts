/** Presses Build and deploy in a session without a page. */
import type { ProjectPlan } from '../../../protocol/project-plan.ts';
import type { Start } from '../../../protocol/start.ts';
import { connect } from '../../saved-work/page-calls.ts';

export async function projectUser(start: Start | string, folder: string, files: Record<string, string> = {}) {
  const call = connect();
  const place = { host: 'node1', folder: `/home/docker${folder}` };
  const write = async (texts: Readonly<Record<string, string>>): Promise<void> => {
    for (const [name, text] of Object.entries(texts))
      await call({ call: 'write-file', host: place.host, path: `${place.folder}/${name}`, text });
  };
  const run = async (command: string): Promise<string> => {
    const { result } = await call({ call: 'run', host: place.host, command: `cd ${place.folder} && ${command}` });
    if (result.exit !== 0) throw new Error(`${command}\n${result.screen}`);
    return result.screen;
  };
  const plan = async (): Promise<ProjectPlan> => (await call({ call: 'plan-project', ...place })).plan;
  /** Accepts every offer, and returns their texts. */
  async function deploy(): Promise<string[]> {
    const { commands, need } = await plan();
    if (!need) return run(`${commands.join(' && ')} && sleep 30`).then(() => []);
    await (need.command ? run(need.command) : write(need.edit!.files));
    return [need.text, ...(await deploy())];
  }
  await call({ call: 'load', start, paused: true });
  await write(files);
  return { call, write, run, plan, deploy, exported: () => call({ call: 'export-project', ...place }) };
}
