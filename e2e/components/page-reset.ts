/** The code that runs in a warm page to give it another cluster, and to take back what the last test has set. */
import type { StoreApi } from 'zustand';
import type { OpeningClients, PageMessage } from '../../src/protocol/worker-messages.ts';
import type { ClusterState } from '../../src/ui/state/cluster-store.ts';

export interface PageReset {
  /** Remembers the state of a page that has just loaded. */
  remember(): void;
  /** Returns to that state, with a new cluster whose time is paused. */
  reset(start: string, clients: OpeningClients, view: ClusterState['view']): Promise<void>;
  /** False during a lesson, a talk or a comparison and after a crash, which leave state outside the stores. */
  isReusable(): boolean;
}

declare global {
  interface Window {
    pageReset: PageReset;
  }
}

/** An init script, so it can use no value from outside. It leaves the built code as it is. */
export function installPageReset(): void {
  type Store = StoreApi<Record<string, unknown>>;
  const stores: Store[] = [];
  // zustand assigns a store's methods to its hook, which is a function.
  Object.defineProperty(Function.prototype, 'getInitialState', {
    set(value) {
      Object.defineProperty(this, 'getInitialState', { value, enumerable: true });
      if (value() instanceof Object) stores.push(this);
    },
  });
  let engine: Worker;
  window.Worker = class extends Worker {
    constructor(...parameters: ConstructorParameters<typeof Worker>) {
      super(...parameters);
      engine ??= this;
    }
  };
  const post = (message: PageMessage): void => engine.postMessage(message);
  const storeWith = (field: string): Store => stores.find((store) => field in store.getState())!;
  const clusterStore = () => storeWith('eventsVersion') as unknown as StoreApi<ClusterState>;
  const activityStore = (): Store => storeWith('hidesCluster');
  let loaded = new Map<Store, Record<string, unknown>>();

  window.pageReset = {
    remember() {
      loaded = new Map(stores.map((store) => [store, store.getState()]));
    },
    async reset(start, clients, view) {
      const [cluster, activity] = [clusterStore(), activityStore()];
      localStorage.clear();
      document.adoptedStyleSheets = [];
      scrollTo(0, 0);
      // After a key, the page would pass the focus on when the old cluster's elements go.
      dispatchEvent(new PointerEvent('pointerdown'));
      cluster.getState().select(null);
      cluster.getState().setTheme(matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark');
      for (const store of stores) {
        // One with `default` holds code that has arrived, and a closing panel gives its `strips` back itself.
        if (
          store === (cluster as unknown) ||
          store === activity ||
          ['default', 'strips'].some((field) => field in store.getState())
        )
          continue;
        store.setState(loaded.get(store) ?? store.getInitialState(), true);
      }
      const { speed, autoSlow, pace } = (loaded.get(cluster as never) as unknown as ClusterState).time;
      post({ type: 'time', playing: false, speed, autoSlow, pace, stepByStep: false });
      await window.swarmscope.time.stopAt();
      // Leaving the view discards the state of its components.
      cluster.getState().setView('cluster');
      const { sessionNumber } = cluster.getState();
      // The id 0 is the first cluster's, whose failure the page reports as a crash.
      post({ type: 'call', id: 0, call: { call: 'load', start, paused: true, clients } });
      await new Promise<void>((resolve, reject) => {
        const stop = cluster.subscribe((state) => {
          if (state.crash) reject(new Error(state.crash.message));
          else if (state.sessionNumber !== sessionNumber && !state.time.playing) resolve();
          else return;
          stop();
        });
      });
      // Undo would lead back to the last test's cluster.
      activity.setState({ replaced: [], undone: [] });
      cluster.getState().setView(view);
      await window.swarmscope.painted();
    },
    isReusable() {
      const { activity } = activityStore().getState() as { activity: { kind: string } };
      return activity.kind === 'free' && clusterStore().getState().crash === null && frames.length === 0;
    },
  };
}
