/** Confines a rendering error to its panel, or else to the page. The simulation runs on in its worker and is saved. */
import { t } from '@lingui/core/macro';
import { Component, type JSX, type ReactNode } from 'react';
import { Button } from './button.tsx';
import { Code, CodeLines } from './code.tsx';
import { ReloadButton } from './lazy.tsx';
import { well } from './surfaces.ts';

export interface Failure {
  error: Error;
  retry(): void;
}

interface Props {
  children: ReactNode;
  fallback?: (failure: Failure) => ReactNode;
  /** Names what the panel shows. When it changes, a panel that has failed tries again. */
  resetKey?: unknown;
}

interface State {
  error: Error | null;
  resetKey?: unknown;
}

export class ErrorBoundary extends Component<Props, State> {
  override state: State = { error: null };

  static getDerivedStateFromError(error: Error): State {
    return { error };
  }

  static getDerivedStateFromProps({ resetKey }: Props, state: State): State | null {
    return resetKey === state.resetKey ? null : { error: null, resetKey };
  }

  override render(): ReactNode {
    const { error } = this.state;
    const { children, fallback: Fallback = PanelFailure } = this.props;
    return error ? <Fallback error={error} retry={() => this.setState({ error: null })} /> : children;
  }
}

export function PanelFailure({ error, retry }: Failure): JSX.Element {
  return (
    <div
      role="alert"
      className="flex min-w-0 flex-wrap content-start items-center gap-x-3 rounded-card bg-card px-4 py-2 text-small text-t1"
    >
      {t`This panel has stopped because of a bug in Swarmscope.`}
      <Button size="small" onClick={retry}>{t`Try again`}</Button>
      <Code className="truncate text-t2">{error.message}</Code>
    </div>
  );
}

export function PageFailure({ error }: Failure): JSX.Element {
  return (
    <main role="alert" className="mx-auto grid h-dvh max-w-[720px] content-center justify-items-start gap-3 p-5">
      <h1 className="text-heading font-[650]">{t`The page has crashed`}</h1>
      <p className="text-t2">
        {t`This is a bug in Swarmscope, not something you did wrong. Your cluster is saved and continues after a reload.`}
      </p>
      <ReloadButton />
      <CodeLines className={`${well} max-h-[40vh] w-full overflow-auto p-3 font-mono text-small whitespace-pre-wrap`}>
        {error.stack ?? error.message}
      </CodeLines>
    </main>
  );
}
