import { Link, Redirect, useParams, useSearch } from 'wouter-preact';
import { orgHref } from '../../api';
import { Button, Empty, Loaded, Page } from '../../ui';
import { useTarget } from '../useTarget';
import { FirstDeploy, Logs, Rollback, Secrets, Status } from './steps';
import './guides.css';

const FIRST_DEPLOY = { path: 'first-deploy', label: 'First deploy', Steps: undefined };
const GUIDES = [
  FIRST_DEPLOY,
  { path: 'status', label: 'Status', Steps: Status },
  { path: 'logs', label: 'Logs', Steps: Logs },
  { path: 'rollback', label: 'Rollback', Steps: Rollback },
  { path: 'secrets', label: 'Secrets', Steps: Secrets },
];

/** Guided workflows: each step shows its `vt` command and runs it through the API. */
export default function Guides() {
  const { org, environments, context, select } = useTarget();
  const { guide: wanted } = useParams<{ guide?: string }>();
  const search = useSearch();
  const href = ({ path }: { path: string }) => `/terminal/guides/${path}${search && `?${search}`}`;
  const guide = GUIDES.find(({ path }) => path === wanted);
  if (!guide) return <Redirect to={href(FIRST_DEPLOY)} replace />;

  function content(Steps: (typeof GUIDES)[number]['Steps']) {
    if (!org) return <Empty icon="users" title="You are not a member of an org" />;
    if (Steps && !context) {
      const launch = <Button href={orgHref(org, '/apps/launch')}>Launch an app</Button>;
      return <Empty icon="apps" title="This guide needs an app" action={launch} />;
    }
    return (
      <ol class="guide stack">
        {Steps && context ? (
          <Steps key={context.env.id} context={context} />
        ) : (
          <FirstDeploy org={org} context={context} />
        )}
      </ol>
    );
  }

  return (
    <Page title="Guides" description="Learn the everyday commands by running them." actions={select}>
      {/* Unlike the page's own tabs, these links retain the target environment. */}
      <nav class="tabs" aria-label="Guides">
        {GUIDES.map((entry) => (
          <Link key={entry.path} href={href(entry)} aria-current={entry === guide ? 'page' : undefined}>
            {entry.label}
          </Link>
        ))}
      </nav>
      <Loaded query={environments}>{() => content(guide.Steps)}</Loaded>
    </Page>
  );
}
