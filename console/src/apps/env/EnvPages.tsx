import type { ComponentType } from 'preact';
import { useParams } from 'wouter-preact';
import { envHref, orgHref, useEnvironments, useOrg } from '../../api';
import { Button, Empty, Loaded, Page, Tag } from '../../ui';
import { useEndpoints, type EnvProps } from '../context';
import { DeployProgress, Deploys } from '../deploy/Deploys';
import { NewDeploy } from '../deploy/NewDeploy';
import { RollBack } from '../deploy/PlanButton';
import { Release, Releases } from '../deploy/Releases';
import { Routes } from '../network/Routes';
import { Address, EnvStatus } from '../parts';
import { Previews } from '../preview/Previews';
import { Secrets } from '../secrets/Secrets';
import { EnvVolumes } from '../storage/Volumes';
import { Task } from '../tasks/Task';
import { Tasks } from '../tasks/Tasks';
import { Events } from './Events';
import { Logs } from './Logs';
import { Metrics } from './Metrics';
import { Overview } from './Overview';
import { Settings } from './Settings';

interface Tab {
  path: string;
  label: string;
  page: ComponentType<EnvProps>;
  /** The page at `<path>/<id>`. */
  detail?: ComponentType<EnvProps & { id: string }>;
}

const TABS: Tab[] = [
  { path: '', label: 'Overview', page: Overview },
  { path: 'deploys', label: 'Deploys', page: Deploys, detail: DeployProgress },
  { path: 'releases', label: 'Releases', page: Releases, detail: Release },
  { path: 'logs', label: 'Logs', page: Logs },
  { path: 'metrics', label: 'Metrics', page: Metrics },
  { path: 'events', label: 'Events', page: Events },
  { path: 'routes', label: 'Routes', page: Routes },
  { path: 'secrets', label: 'Secrets', page: Secrets },
  { path: 'volumes', label: 'Volumes', page: EnvVolumes },
  { path: 'tasks', label: 'Tasks', page: Tasks, detail: Task },
  { path: 'previews', label: 'Previews', page: Previews },
  { path: 'settings', label: 'Settings', page: Settings },
];

const NEW_DEPLOY = 'deploys/new';

/** Resolves the environment that the URL names and renders its header and current tab. */
export default function EnvPages() {
  const org = useOrg();
  const params = useParams<Partial<Record<'project' | 'app' | 'env' | '*', string>>>();
  return (
    <Loaded query={useEnvironments(org)}>
      {(environments) => {
        const context = environments.find(
          ({ project, app, env }) =>
            project.name === params.project && app.name === params.app && env.name === params.env,
        );
        return context ? (
          <EnvPage key={context.env.id} context={context} path={params['*'] ?? ''} />
        ) : (
          <Page title="Environment not found">
            <Empty
              icon="search"
              title="It may have been renamed or deleted."
              action={<Button href={orgHref(org, '/apps')}>All apps</Button>}
            />
          </Page>
        );
      }}
    </Loaded>
  );
}

function EnvPage({ context, path }: EnvProps & { path: string }) {
  const { org, app, env } = context;
  const endpoint = useEndpoints(context).data?.find(({ url }) => url);
  return (
    <Page
      title={`${app.name} / ${env.name}`}
      crumbs={[{ label: 'Apps', href: orgHref(org, '/apps') }]}
      badge={
        <>
          <EnvStatus context={context} />
          {env.protected && <Tag>Protected</Tag>}
        </>
      }
      description={endpoint && <Address route={endpoint} />}
      actions={
        path !== NEW_DEPLOY && (
          <>
            <RollBack context={context} />
            <Button variant="primary" needs="developer" href={envHref(context, `/${NEW_DEPLOY}`)}>
              New deploy
            </Button>
          </>
        )
      }
      tabs={TABS.map((tab) => ({ label: tab.label, href: envHref(context, tab.path && `/${tab.path}`) }))}
    >
      <TabContent key={path} context={context} path={path} />
    </Page>
  );
}

function TabContent({ context, path }: EnvProps & { path: string }) {
  const [name, id] = path.split('/');
  const tab = TABS.find((candidate) => candidate.path === name);
  if (path === NEW_DEPLOY) return <NewDeploy context={context} />;
  if (tab && !id) return <tab.page context={context} />;
  if (tab?.detail && id) return <tab.detail context={context} id={id} />;
  return <Empty icon="search" title="There is no page at this address." />;
}
