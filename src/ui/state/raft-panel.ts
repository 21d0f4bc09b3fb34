/** The panel beside the Raft view's ring, where there is room for only one. Lessons and scenes choose it too. */
import { create } from 'zustand';

export const useRaftPanel = create<{ raftPanel: 'messages' | 'log' }>()(() => ({ raftPanel: 'messages' }));
