// Small components that several pages of this area share.
import { Link } from 'wouter-preact';
import { envHref, type Schema } from '../api';
import { shortId, Status, type Tone } from '../ui';
import './apps.css';
import { useReleases, useStatus, type EnvProps } from './context';
import { envHealth, reasonOf } from './health';

export function EnvStatus({ context }: EnvProps) {
  const status = useStatus(context).data;
  if (!status) return null;
  const { label, tone } = envHealth(status.processes);
  return <Status value={label} tone={tone} />;
}

export function ReleaseLink({ context, id }: EnvProps & { id: string | null }) {
  const { data: releases } = useReleases(context);
  if (!id || !releases) return <span class="muted">–</span>;
  const release = releases.find((candidate) => candidate.id === id);
  return <Link href={envHref(context, `/releases/${id}`)}>{release ? `v${release.number}` : shortId(id)}</Link>;
}

interface StateProps {
  value: string;
  tone?: Tone;
  /** The resource that carries the reason. */
  of: Parameters<typeof reasonOf>[0];
}

/** A status badge with its reason below it. */
export function State({ value, tone, of }: StateProps) {
  const reason = of.reason_code !== value && reasonOf(of);
  return (
    <>
      <Status value={value} tone={tone} />
      {reason && <p class="reason muted">{reason}</p>}
    </>
  );
}

/** The address of a route; a link if it has an HTTPS URL. */
export function Address({ route }: { route: Pick<Schema<'Route'>, 'url' | 'hostname' | 'listen_port'> }) {
  return route.url?.startsWith('https://') && !route.hostname?.startsWith('*') ? (
    <a class="address" href={route.url} target="_blank" rel="noreferrer">
      {route.url}
    </a>
  ) : (
    <span class="address">
      {route.hostname ? `${route.hostname}:${route.listen_port}` : `Port ${route.listen_port}`}
    </span>
  );
}
