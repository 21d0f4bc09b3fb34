/**
 * The project's performance targets, and reference figures of other systems. Those were measured once on 2 virtual
 * cores without a GPU (Debian 12, Node.js 20, headless Chromium), and are ranges because machines are shared.
 */

/** The project's targets. */
export const targets = {
  /** Five machines, every invariant checked after every event. */
  virtualSecondsPerSecond: 1000,
  /** 10,000 tasks on 1,000 machines, scheduler and store together. */
  placementMilliseconds: 100,
  /** Reading a project with 20,000 files in `node_modules`. */
  folderMilliseconds: 3000,
  /** Any cost of the page, as a multiple of the latest release's. */
  releaseRatio: 1.1,
  /** The times to the prompt and to a linked lesson's text, as multiples of those at 80abd5eb. */
  promptRatio: 0.7,
  lessonLinkRatio: 0.6,
  /** For the first screen with traffic, and for five managers with messages in flight. */
  framesPerSecond: 58,
  /** Work of the page's main thread for five managers with messages in flight. */
  mainThreadMillisecondsPerSecond: 150,
  /** The share of frames within 17 ms, with 50 machines, 1,000 tasks and 200 messages in flight. */
  framesInTimePercent: 95,
  /** 1,000 requests per virtual second over 50 machines: virtual seconds per second. */
  realTime: 1,
  /** The microservices example at 50 requests per second: virtual seconds per second. */
  exampleUnderLoad: 100,
  /** From the link of a 90-minute class to its cluster. */
  reopeningSeconds: 3,
  /** No text or command may block the thread for longer. */
  hostileInputMilliseconds: 1000,
  /** Reopening an hour with visitors, as a multiple of one without. Ten hours of them, as a multiple of one. */
  visitorsReopeningRatio: 2,
  visitorsTenHoursRatio: 12,
  /** Ten replicas of the user's code at 50 requests a second. What if is a multiple of its time with a stand-in. */
  ownCodeSpeed: 20,
  ownCodeHourMegabytes: 300,
  ownCodeWhatIfRatio: 2,
  editorMarksRatio: 1.2,
  /** The same with a query for each request. */
  ownCodeQuerySpeed: 10,
  /** Virtual seconds per second with CPU costs, and the time without any as a multiple of that before the CPU model. */
  withCosts: 20,
  withoutCostsRatio: 1.05,
  /** Opening a large mixed cluster, and a long session with a crash loop, as multiples of the release's time. */
  largeOpeningRatio: 1,
  crashLoopOpeningRatio: 1,
  /** Deploying and removing 100 services through the library, as a multiple of the time at 565d00de. */
  largeStackRatio: 0.5,
  /** From Enter to the first output, on 50 machines. */
  firstOutputMilliseconds: 20,
  /** `docker service ps` of 10,000 tasks, from Enter to its end. */
  tenThousandTasksMilliseconds: 1000,
} as const;

/** The targets for large simulated clusters. Unless a size is named, it is 1,000 nodes with 30,000 tasks. */
export const largeClusterTargets = {
  /** 200 nodes with 5,000 tasks, as a multiple of the time for 5 nodes with 50 tasks. */
  firstPictureOf200: 2,
  firstPictureOf1000: 5,
  /** Virtual seconds per second while playing at speed 1. */
  realTime: 0.97,
  framesPerSecond: 58,
  /** Virtual seconds per second in `time.advance`, at rest. */
  advanceRate: 20,
  /** From a fault to the frame that shows it. */
  faultMilliseconds: 100,
  /** 10,000 tasks on 1,000 nodes, one by one. */
  placementMilliseconds: 250,
  /** 50 nodes with 1,000 tasks. */
  tabMegabytes: 350,
  /** The most that still counts as flat, as a multiple of the memory after the first virtual hour. */
  memoryGrowth: 1.05,
  /** The time or memory for ten times the nodes and tasks, as a multiple. */
  tenfoldCost: 15,
  /** The time to open a mixed cluster, as a multiple of that of 200 nodes with 5,000 nginx tasks. */
  openingOfMixed200: 2,
  openingOfMixed1000: 10,
  /** Virtual seconds per second at rest. */
  restingOfMixed200: 50,
  /** The tab, with 1,000 nodes and 10,000 mixed tasks. */
  mixedMegabytes: 1500,
  /** Going back 30 s may take this share of the time to open the cluster, or these milliseconds if that is more. */
  goingBackShare: 1 / 5,
  goingBackMilliseconds: 200,
} as const;

/** The measured figures of other systems. */
export const references = {
  queue: 'plain JavaScript on a quiet machine: 5.3',
  simulation: 'RaftScope 6-12 for 5 servers; TigerBeetle states 1,000, FoundationDB about 10',
  placement: 'SwarmKit 1,070-1,250 ms (one by one, 1,000 nodes); a bare heap loop 1.2 ms',
  proposals: 'etcd/raft 80,000-116,000 per second (3 nodes in memory, pipelined, 8.6-12.5 us each)',
  snapshot: 'structured clone of 30,000 task objects 37 ms',
  heap: 'RaftScope grows 0.23-0.33 MB per second without end',
  firstPaint: 'docker-swarm-visualizer 350-420 ms at 5/50, 700-900 ms at 50/1,000; RaftScope 200-500 ms',
  bytes: 'RaftScope 101 KB, docker-swarm-visualizer 103 KB',
  frames: 'RaftScope 58-60 fps when undisturbed, 23-60 disturbed',
  mainThread: 'RaftScope 301-510 ms/s with 5 servers',
  framesOfMany: 'docker-swarm-visualizer, idle, 50/1,000: 50-51 fps, longest frame 233-567 ms',
} as const;
