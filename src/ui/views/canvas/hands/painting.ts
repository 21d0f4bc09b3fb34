/** All that is painted of hands and of unusual links: nothing of it is in a first picture, so it is fetched after that. */
export { cutsOf } from './cuts.ts';
export { paintHands } from './draw-hands.ts';
export { clusterStand, raftStand } from './stand.ts';
