/**
 * A linked lesson or scene can build its cluster only once its code has arrived. The default cluster runs meanwhile, in
 * case the link leads nowhere, but it is hidden and takes no input.
 */
import { create } from 'zustand';
import { useHasMissingPart } from '../components/lazy.tsx';
import { useGuide } from './guide.ts';

export const useAwaitsLinkedCluster = create<boolean>()(() => false);

export const stopAwaitingLinkedCluster = (): void => useAwaitsLinkedCluster.setState(false);

useAwaitsLinkedCluster.subscribe((awaits) => document.documentElement.toggleAttribute('data-awaits-cluster', awaits));
useHasMissingPart.subscribe(stopAwaitingLinkedCluster);
useGuide.subscribe(({ lesson, presenting }) => lesson === null && !presenting && stopAwaitingLinkedCluster());
