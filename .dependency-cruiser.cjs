// The direction of imports between the worlds under src/ (see docs/architecture.md).
// A broken rule fails `npm test`.
const engineOrder = ['kernel', 'hardware', 'raft', 'store', 'manager', 'agent', 'runtime', 'network', 'dockerd'];

/** Folders of the engine that may not be imported from `folder`: those below it in the list. */
const below = (folder) => engineOrder.slice(engineOrder.indexOf(folder) + 1).join('|');

/** The layers of `src/ui`, from the top. A layer imports only from those after it. */
const uiLayers = ['app', 'features', 'views', 'actions', 'narration', 'state', 'components', 'look'];

module.exports = {
  forbidden: [
    {
      name: 'no-cycles',
      severity: 'error',
      from: {},
      to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only'] } },
    },
    {
      name: 'protocol-imports-nothing',
      severity: 'error',
      from: { path: '^src/protocol/' },
      to: { path: '^src/(?!protocol/)' },
    },
    {
      name: 'templates-import-nothing',
      severity: 'error',
      from: { path: '^src/go-template/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(?!go-template/)' },
    },
    {
      name: 'types-import-templates-and-protocol-only',
      severity: 'error',
      from: { path: '^src/go-types/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(?!go-types/|go-template/|protocol/)' },
    },
    {
      name: 'engine-imports-protocol-only',
      severity: 'error',
      from: { path: '^src/engine/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(?!engine/|clients/|go-template/|go-types/|protocol/)' },
    },
    {
      name: 'engine-needs-no-package',
      severity: 'error',
      from: { path: '^src/engine/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: 'node_modules' },
    },
    {
      name: 'raft-stands-alone',
      severity: 'error',
      from: { path: '^src/engine/raft/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(?!engine/raft/)' },
    },
    ...engineOrder.slice(0, -1).map((folder) => ({
      name: `engine-${folder}-imports-only-what-is-above`,
      severity: 'error',
      from: { path: `^src/engine/${folder}/`, pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: `^src/engine/(${below(folder)})/` },
    })),
    {
      name: 'engine-parts-do-not-know-the-root',
      severity: 'error',
      from: { path: '^src/engine/[^/]+/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/engine/(machine|cluster)\\.ts$' },
    },
    {
      name: 'cli-imports-protocol-only',
      severity: 'error',
      from: { path: '^src/cli/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(?!cli/|clients/|go-template/|go-types/|protocol/)' },
    },
    {
      name: 'clients-import-protocol-only',
      severity: 'error',
      from: { path: '^src/clients/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(?!clients/|protocol/)' },
    },
    {
      name: 'scenarios-import-protocol-only',
      severity: 'error',
      from: { path: '^src/scenarios/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(?!scenarios/|protocol/)' },
    },
    {
      name: 'scripting-imports-protocol-only',
      severity: 'error',
      from: { path: '^src/scripting/' },
      to: { path: '^src/(?!scripting/|protocol/)' },
    },
    {
      name: 'library-knows-neither-page-nor-servers',
      severity: 'error',
      from: { path: '^src/node/' },
      to: { path: '^src/(ui|server|watch)/' },
    },
    {
      name: 'worker-does-not-know-the-page',
      severity: 'error',
      from: { path: '^src/worker/' },
      to: { path: '^src/(ui|server|watch|testing)/' },
    },
    {
      name: 'page-does-not-know-the-engine',
      severity: 'error',
      from: { path: '^src/ui/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(engine|cli|server|watch|testing)/' },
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
      name: 'views-share-only-the-canvas',
      severity: 'error',
      from: { path: '^src/ui/views/([^/]+)/' },
      to: { path: '^src/ui/views/', pathNot: '^src/ui/views/($1|canvas)/' },
    },
    {
      name: 'server-does-not-know-the-page',
      severity: 'error',
      from: { path: '^src/server/' },
      to: { path: '^src/(ui|watch|testing)/' },
    },
    {
      name: 'watch-knows-neither-page-nor-simulation',
      severity: 'error',
      from: { path: '^src/watch/', pathNot: '\\.(test|bench)\\.ts$' },
      to: { path: '^src/(engine|ui|testing)/' },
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
    enhancedResolveOptions: { extensions: ['.ts', '.tsx', '.mjs', '.js'] },
  },
};
