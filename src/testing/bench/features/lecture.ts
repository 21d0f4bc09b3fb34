/** A lecture of half an hour on five nodes, and two that are ten times as large. */
import { Teacher } from '../../keep/teacher.ts';

export interface LectureSize {
  name: string;
  /** Multiplies the nodes and the replicas. */
  width: number;
  /** Multiplies the commands and the time. */
  length: number;
}

export const SIZES: readonly LectureSize[] = [
  { name: 'a class', width: 1, length: 1 },
  { name: '10 x the nodes and tasks', width: 10, length: 1 },
  { name: '10 x as long', width: 1, length: 10 },
];

const SECONDS_PER_LINE = 120;

/** The password makes Share and Keep mask the history, as most lectures with a database do. */
const linesOf = (width: number): string[] => [
  'docker network create -d overlay back',
  'docker service create -d --name db --network back -e POSTGRES_PASSWORD=Tr0ub4dor-x91 postgres:16',
  `docker service create -d --name web --network back --replicas ${4 * width} -p 80:80 nginx:1.26`,
  'docker service ps web',
  `docker service scale -d web=${10 * width}`,
  `docker service update -d --update-parallelism ${width} --image nginx:1.27 web`,
  'curl -sI node2',
  'docker node update --availability drain node5',
  'docker node update --availability active node5',
  'docker-machine kill node3',
  'docker node ls',
  'docker-machine start node3',
  'docker service logs --tail 5 db',
  'docker-machine kill node4',
];
const TIDYING = ['docker-machine start node4', 'docker service rm web db', 'docker network rm back'];

const times = (count: number, line: (number: number) => string): string[] =>
  Array.from({ length: count }, (_, at) => line(at + 1));
const variables = (number: number): string => `-e USER=person${number} -e PASSWORD=Vq7word${number}`;

/** Ten services with three values each. A script is needed, since a placeholder in its place would not run. */
export const OWN_VALUES: Readonly<Record<string, readonly string[]>> = {
  'none needed': times(10, (at) => `docker service create -d --name app${at} ${variables(at)} -l note=mine${at} nginx`),
  'ten needed': times(
    10,
    (at) => `docker service create -d --name app${at} ${variables(at)} alpine sh -c 'sleep 9${at}999'`,
  ),
};

/** A session that spaces its checkpoints by the clock and keeps a time bar, as the page's worker does. */
export const pageSession = (): Teacher => new Teacher({ wallNow: () => performance.now(), hasTimeBar: true });

/** Ends two minutes after the loss of a worker. The `first` lines are typed before it. */
export async function giveLecture({ width, length }: LectureSize, first: readonly string[] = []): Promise<Teacher> {
  const teacher = pageSession();
  await teacher.call({ call: 'load', start: `3+${5 * width - 3}`, clients: 'visitors', paused: true });
  for (const line of first) await teacher.type(line, 10);
  const lines = Array.from({ length }, (_, round) => [...(round > 0 ? TIDYING : []), ...linesOf(width)]).flat();
  for (const line of lines) await teacher.type(line, TIDYING.includes(line) ? 20 : SECONDS_PER_LINE);
  return teacher;
}
