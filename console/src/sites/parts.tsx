import type { ComponentChildren } from 'preact';
import { Link } from 'wouter-preact';
import { hasOnlyParts, orgHref, useDenial, useOrg } from '../api';
import { Button, capitalize, Copyable, Empty, Icon, Notice, Page, Status, type Tone } from '../ui';
import { useHosts, type EnvProps } from './context';
import { hostHref } from './names';

export function EnvState({ env }: EnvProps) {
  return <Status value={env.state} tone={env.state === 'cloning' ? 'info' : undefined} />;
}

export function SiteUrl({ env }: EnvProps) {
  return (
    <a class="site-text" href={env.url} target="_blank" rel="noreferrer">
      {env.url}
    </a>
  );
}

export function HostLink({ id }: { id: string }) {
  const host = useHosts().data?.find((candidate) => candidate.id === id);
  const org = useOrg();
  return hasOnlyParts(org) ? <>–</> : <Link href={hostHref(org, id)}>{host?.name ?? id}</Link>;
}

/** A problem and its fix, which is either a command or a sentence. */
export function Finding({ tone = 'bad', message, fix, children }: FindingProps) {
  return (
    <Notice tone={tone}>
      <div class="stack tight">
        <p>
          {children}
          {capitalize(message)}
        </p>
        {fix && (fix.startsWith('vt ') ? <Copyable text={fix} label="Copy command" /> : <p>{capitalize(fix)}</p>)}
      </div>
    </Notice>
  );
}

interface FindingProps {
  tone?: Tone;
  message: string;
  fix?: string;
  /** Precedes the message. */
  children?: ComponentChildren;
}

export function List({ items }: { items: string[] }) {
  return (
    <ul class="site-list">
      {items.map((item, index) => (
        <li key={index}>{item}</li>
      ))}
    </ul>
  );
}

/** A link, so that the browser streams the file to disk and shows the progress. The session cookie authenticates it. */
export function Download({ url, small, children }: { url: string; small?: boolean; children: string }) {
  return useDenial('exec') ? (
    <Button needs="exec" icon="download" small={small}>
      {children}
    </Button>
  ) : (
    <a class={small ? 'button small' : 'button'} href={url} download>
      <Icon name="download" />
      {children}
    </a>
  );
}

export function NotFound({ title }: { title: string }) {
  const all = <Button href={orgHref(useOrg(), '/sites')}>All sites</Button>;
  return (
    <Page title={title}>
      <Empty icon="search" title="It may have been deleted." action={all} />
    </Page>
  );
}
