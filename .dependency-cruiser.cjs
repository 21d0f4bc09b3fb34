// The direction of imports under src/ (see docs/architecture.md). A broken rule fails `npm test`.
// Cycles between folders and between files are found by src/testing/lint/check-folders.ts.

const belowSandbox = ['diagnosis', 'content', 'cli', 'shell', 'images', 'engine', 'docker', 'lib', 'protocol'];

/** The other top-level folders that each one may import. Tests may import anything. */
const mayImport = {
  protocol: [],
  lib: ['protocol'],
  docker: ['lib', 'protocol'],
  engine: ['docker', 'lib', 'protocol'],
  images: ['engine', 'docker', 'lib', 'protocol'],
  shell: ['docker', 'lib', 'protocol'],
  cli: ['shell', 'docker', 'lib', 'protocol'],
  content: ['docker', 'lib', 'protocol'],
  diagnosis: ['content/locales', 'images', 'docker', 'lib', 'protocol'],
  sandbox: belowSandbox,
  stacks: ['sandbox', ...belowSandbox],
  course: ['stacks', 'sandbox', ...belowSandbox],
  scripting: ['diagnosis', 'content', 'docker', 'lib', 'protocol'],
  worker: ['course', 'stacks', 'sandbox', ...belowSandbox],
  node: ['scripting', 'worker', 'course', 'stacks', 'sandbox', ...belowSandbox],
  ui: [
    'scripting',
    'worker',
    'sandbox/saved',
    'images/kinds',
    'course',
    'stacks',
    'diagnosis',
    'content',
    'docker',
    'lib',
    'protocol',
  ],
};

/** The layers of `src/engine`, from the bottom. A layer imports only from those before it. */
const engineOrder = [
  'kernel',
  'hardware',
  'raft',
  'store',
  'manager',
  'agent',
  'runtime',
  'visitors',
  'network',
  'dockerd',
];
const above = (folder) => engineOrder.slice(engineOrder.indexOf(folder) + 1).join('|');

/** The layers of `src/ui`, from the top. A layer imports only from those after it. */
const uiLayers = ['app', 'features', 'player', 'views', 'actions', 'narration', 'state', 'components', 'look'];

module.exports = {
  forbidden: [
    ...Object.entries(mayImport).map(([folder, others]) => ({
      name: `${folder}-imports-only-lower-folders`,
      severity: 'error',
      from: { path: `^src/${folder}/`, pathNot: '\\.(test|bench)\\.tsx?$' },
      to: { path: `^src/(?!(${[folder, ...others].join('|')})/)` },
    })),
    {
      name: 'lib-knows-nothing-of-swarm',
      severity: 'error',
      from: { path: '^src/lib/', pathNot: '\\.test\\.ts$' },
      to: { path: '^src/protocol/(?!network-call\\.ts$)' },
    },
    {
      name: 'engine-needs-no-package',
      severity: 'error',
      from: { path: '^src/engine/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: 'node_modules' },
    },
    {
      name: 'diagnosis-knows-only-the-names-of-images',
      severity: 'error',
      from: { path: '^src/diagnosis/', pathNot: '\\.test\\.ts$' },
      to: { path: '^src/images/(?!catalogue/spelling\\.ts$)' },
    },
    {
      name: 'rules-and-traits-load-no-words',
      severity: 'error',
      from: { path: '^src/diagnosis/(diagnosis|findings/finding-traits)\\.ts$' },
      to: { path: '^src/diagnosis/(words/|(findings|stories)/.*words\\.ts$)', reachable: true },
    },
    {
      name: 'words-and-traits-load-no-rules',
      severity: 'error',
      from: { path: '^src/diagnosis/(caption/[^./]+|findings/finding-(words|traits)|stories/story-words)\\.ts$' },
      to: { path: '^src/diagnosis/(facts/|findings/.*rule\\.ts$|stories/.*/story\\.ts$)', reachable: true },
    },
    {
      name: 'raft-stands-alone',
      severity: 'error',
      from: { path: '^src/engine/raft/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(?!engine/raft/)' },
    },
    ...engineOrder.slice(0, -1).map((folder) => ({
      name: `engine-${folder}-imports-only-lower-layers`,
      severity: 'error',
      from: { path: `^src/engine/${folder}/`, pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: `^src/engine/(${above(folder)})/` },
    })),
    {
      name: 'engine-parts-do-not-know-the-root',
      severity: 'error',
      from: { path: '^src/engine/(?!snapshot/)[^/]+/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/engine/(machine|cluster)\\.ts$' },
    },
    ...uiLayers.slice(1).map((layer, index) => ({
      name: `ui-${layer}-imports-only-lower-layers`,
      severity: 'error',
      from: { path: `^src/ui/${layer}/` },
      to: { path: `^src/ui/(${uiLayers.slice(0, index + 1).join('|')})/` },
    })),
    {
      name: 'ui-files-belong-to-a-layer',
      severity: 'error',
      from: {},
      to: { path: `^src/ui/(?!(${uiLayers.join('|')})/)` },
    },
    {
      name: 'features-do-not-import-each-other',
      severity: 'error',
      from: { path: '^src/ui/features/([^/]+)/' },
      to: { path: '^src/ui/features/', pathNot: '^src/ui/features/$1/' },
    },
    {
      name: 'views-import-only-shared-and-parts',
      severity: 'error',
      from: { path: '^src/ui/views/([^/]+)/' },
      to: { path: '^src/ui/views/', pathNot: '^src/ui/views/($1|shared|parts)/' },
    },
    {
      name: 'ui-runs-no-simulation',
      severity: 'error',
      from: { path: '^src/ui/', pathNot: '\\.test\\.tsx?$' },
      to: { path: '^src/(course/(trials|challenges|playtest|recording)|stacks/(failure-test|import))/' },
    },
    {
      name: 'watch-does-not-import-the-engine',
      severity: 'error',
      from: { path: '^src/node/watch/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/engine/' },
    },
    {
      name: 'checkers-share-no-code-with-the-diagnosis',
      severity: 'error',
      from: { path: '^src/testing/invariants/', pathNot: '^src/testing/invariants/narration/narrator\\.ts$' },
      to: { path: '^src/(diagnosis/|sandbox/|worker/|ui/|protocol/reachability\\.ts$)' },
    },
    {
      name: 'nothing-imports-tests',
      severity: 'error',
      from: { pathNot: '\\.(test|bench)\\.tsx?$|^src/testing/|^e2e/' },
      to: { path: '\\.(test|bench)\\.tsx?$|^src/testing/' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    skipAnalysisNotInRules: true,
    enhancedResolveOptions: { extensions: ['.ts', '.tsx', '.mjs', '.js'] },
  },
};
