/** The panel beside the Raft view's ring, where there is room for only one. Lessons and scenes choose it too. */
import { create } from 'zustand';

type RaftPanel = 'messages' | 'log';

export const useRaftPanel = create<{ raftPanel: RaftPanel }>()(() => ({ raftPanel: 'messages' }));

export const chooseRaftPanel = (raftPanel: RaftPanel): void => useRaftPanel.setState({ raftPanel });
