/** The error boundary of the whole page. The simulation keeps running in its worker and is saved. */
import { t } from '@lingui/core/macro';
import { Component, type ReactNode } from 'react';
import { ReloadButton } from './lazy.tsx';

export class ErrorBoundary extends Component<{ children: ReactNode }, { error: Error | null }> {
  override state: { error: Error | null } = { error: null };

  static getDerivedStateFromError(error: Error): { error: Error } {
    return { error };
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (!error) return this.props.children;
    return (
      <main role="alert" className="mx-auto grid h-dvh max-w-[720px] content-center justify-items-start gap-3 p-5">
        <h1 className="text-heading font-[650]">{t`The page has crashed`}</h1>
        <p className="text-t2">
          {t`This is a bug in Swarmscope, not something you did wrong. Your session is saved and continues after a reload.`}
        </p>
        <ReloadButton />
        <pre className="max-h-[40vh] w-full overflow-auto border border-line bg-stage p-3 font-mono text-small whitespace-pre-wrap">
          {error.stack ?? error.message}
        </pre>
      </main>
    );
  }
}
