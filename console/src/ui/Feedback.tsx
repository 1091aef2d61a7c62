import type { ComponentChildren } from 'preact';
import { ApiError } from '../api';
import { capitalize } from '../lib/format';
import type { Words } from '../lib/shell';
import { Command } from './Command';
import { Icon, type IconName } from './Icon';
import type { Tone } from './Status';

export function Notice({ tone = 'info', children }: { tone?: Tone; children: ComponentChildren }) {
  return (
    <div class={`notice ${tone}`} role={tone === 'bad' ? 'alert' : undefined}>
      {tone !== 'info' && tone !== 'neutral' && <Icon name={tone === 'good' ? 'check' : 'alert'} />}
      <div>{children}</div>
    </div>
  );
}

/** Shows an error with the server's hint and request id. */
export function ErrorNotice({ error }: { error: unknown }) {
  const problem = error instanceof ApiError ? error : undefined;
  const details = problem?.fieldErrors ?? [];
  return (
    <Notice tone="bad">
      <p>{capitalize(error instanceof Error ? error.message : String(error))}</p>
      {details.length > 1 && details.map(({ path, message }) => <p key={path + message}>{`${path} ${message}`}</p>)}
      {problem?.hint && <p class="muted">{capitalize(problem.hint)}</p>}
      {problem?.requestId && problem.status >= 500 && <p class="muted mono">{problem.requestId}</p>}
    </Notice>
  );
}

interface EmptyProps {
  title: string;
  icon?: IconName;
  /** What to do first. */
  children?: ComponentChildren;
  action?: ComponentChildren;
  command?: Words;
}

export function Empty({ title, icon, children, action, command }: EmptyProps) {
  return (
    <div class="empty">
      {icon && <Icon name={icon} />}
      <strong>{title}</strong>
      {children && <div class="muted">{children}</div>}
      {action && <div class="row">{action}</div>}
      {command && <Command words={command} />}
    </div>
  );
}

export function Loading() {
  return (
    <div class="loading" role="status">
      Loading…
    </div>
  );
}

export interface Loadable<T> {
  data: T | undefined;
  error: Error | null;
}

/** Renders a query's data, or its loading or error state. Old data stays visible while the server is unreachable. */
export function Loaded<T>({ query, children }: { query: Loadable<T>; children: (data: T) => ComponentChildren }) {
  const { data, error } = query;
  if (error && (data === undefined || (error instanceof ApiError && !error.transient && error.status < 500))) {
    return <ErrorNotice error={error} />;
  }
  return data === undefined ? <Loading /> : <>{children(data)}</>;
}
