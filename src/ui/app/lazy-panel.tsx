/** Confines a panel whose code loads on demand: neither its download nor its failure affects the rest of the page. */
import { type JSX, type ReactNode, Suspense } from 'react';
import { ErrorBoundary } from '../components/error-boundary.tsx';

interface LazyPanelProps {
  children: ReactNode;
  /** Stands in for the panel during the download. */
  loading?: ReactNode;
  /** See `ErrorBoundary`. */
  resetKey?: unknown;
}

export function LazyPanel({ children, loading, resetKey }: LazyPanelProps): JSX.Element {
  return (
    <Suspense fallback={loading}>
      <ErrorBoundary resetKey={resetKey}>{children}</ErrorBoundary>
    </Suspense>
  );
}
