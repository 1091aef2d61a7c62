import { send, useGet, useList, useOrg, type Schema } from '../api';
import { Action, Empty, Page, Table, Time } from '../ui';
import { DeletionPlan, useConfirmation, type Confirmation } from './DeletionPlan';

export default function Projects() {
  const { org_id, name: org } = useOrg();
  const { body, show } = useConfirmation();
  const projects = useList('/v1/orgs/{org_id}/projects', { org_id });
  const apps = useList('/v1/orgs/{org_id}/apps', { org_id }).data ?? [];
  const appCount = (project: Schema<'Project'>) => apps.filter((app) => app.project_id === project.id).length;
  const create = (
    <Action
      label="Create project"
      variant="primary"
      icon="plus"
      needs="admin"
      fields={{ name: { label: 'Name', required: true, codes: ['name_taken'] }, description: { label: 'Description' } }}
      command={({ name, description }) => [
        ['vt', 'projects', 'create', name || 'NAME'],
        description && ['--description', description],
        ['--org', org],
      ]}
      run={(values, key) => send('post', '/v1/orgs/{org_id}/projects', { org_id }, { body: values, key })}
    />
  );
  return (
    <Page title="Projects" actions={create}>
      <Table
        label="Projects"
        rows={projects}
        rowKey={(project) => project.id}
        search={(project) => project.name}
        columns={[
          { header: 'Name', cell: (project) => project.name, sort: (project) => project.name },
          { header: 'Description', cell: (project) => project.description || <span class="muted">–</span> },
          { header: 'Apps', cell: appCount, sort: appCount },
          { header: 'Created', cell: (project) => <Time value={project.created_at} /> },
          {
            header: '',
            cell: ({ id: project_id, name }) => (
              <Action
                label="Delete"
                title={`Delete project ${name}`}
                small
                needs="admin"
                description={`Deletes ${name} with everything below. This cannot be undone.`}
                preview={() => <ProjectContents show={show} org_id={org_id} project_id={project_id} />}
                confirm={name}
                command={() => ['vt', 'projects', 'delete', name, '--cascade', '--org', org]}
                run={(_, key) =>
                  send(
                    'post',
                    '/v1/orgs/{org_id}/projects/{project_id}/deletion',
                    { org_id, project_id },
                    { body, key },
                  )
                }
              />
            ),
          },
        ]}
        empty={
          <Empty icon="layers" title="No projects">
            A project groups related apps. Developers can launch apps once an admin has created one.
          </Empty>
        }
      />
    </Page>
  );
}

function ProjectContents({ show, ...path }: { show: Confirmation['show']; org_id: string; project_id: string }) {
  return <DeletionPlan show={show} plan={useGet('/v1/orgs/{org_id}/projects/{project_id}/deletion', path)} />;
}
