import { orgHref, useEnvironments, useList, useOrg, type EnvContext, type Schema } from '../api';
import { Button, Empty, Page, Section, Table, Time } from '../ui';
import { CreateEnv, DeleteApp, type AppContext } from './appActions';
import { ENV_COLUMNS, useEnvRows } from './envRows';
import { Address } from './parts';

export default function Apps() {
  const org = useOrg();
  const environments = useEnvRows(org);
  const routes = useList('/v1/orgs/{org_id}/routes', { org_id: org.org_id }).data ?? [];
  const unused = useAppsWithoutEnvironment(useEnvironments(org).data);
  const launch = (
    <Button variant="primary" icon="plus" needs="developer" href={orgHref(org, '/apps/launch')}>
      Launch app
    </Button>
  );
  return (
    <Page title="Apps" actions={environments.data?.length !== 0 && launch}>
      <Table
        label="Apps"
        rows={environments}
        rowKey={({ env }) => env.id}
        search={({ project, app, env }) => `${project.name} ${app.name} ${env.name}`}
        columns={[
          ...ENV_COLUMNS,
          { header: 'Address', cell: ({ env }) => <MainAddress envId={env.id} routes={routes} /> },
          { header: 'Project', cell: ({ project }) => project.name, sort: ({ project }) => project.name },
        ]}
        empty={
          <Empty icon="apps" title="No apps" action={launch}>
            Launch an app from a container image.
          </Empty>
        }
      />
      {unused.length > 0 && (
        <Section title="Apps without an environment">
          <Table
            label="Apps without an environment"
            rows={unused}
            rowKey={({ app }) => app.id}
            columns={[
              { header: 'App', cell: ({ app }) => app.name },
              { header: 'Project', cell: ({ project }) => project.name },
              { header: 'Created', cell: ({ app }) => <Time value={app.created_at} /> },
              {
                header: '',
                cell: (row) => (
                  <>
                    <CreateEnv small context={row} />
                    <DeleteApp small context={row} />
                  </>
                ),
              },
            ]}
          />
        </Section>
      )}
    </Page>
  );
}

function useAppsWithoutEnvironment(environments: EnvContext[] | undefined): AppContext[] {
  const org = useOrg();
  const path = { org_id: org.org_id };
  const projects = useList('/v1/orgs/{org_id}/projects', path).data ?? [];
  const apps = useList('/v1/orgs/{org_id}/apps', path).data ?? [];
  if (!environments) return [];
  const used = new Set(environments.map(({ app }) => app.id));
  return apps.flatMap((app) => {
    const project = projects.find(({ id }) => id === app.project_id);
    return project && !used.has(app.id) ? [{ org, project, app }] : [];
  });
}

/** Prefers a route that has a URL. */
function MainAddress({ envId, routes }: { envId: string; routes: Schema<'Route'>[] }) {
  const own = routes.filter((route) => route.env_id === envId);
  const main = own.find(({ url }) => url) ?? own[0];
  return main ? <Address route={main} /> : <span class="muted">–</span>;
}
