import { navigate } from 'wouter-preact/use-browser-location';
import {
  ApiError,
  envHref,
  get,
  invalidField,
  list,
  orgHref,
  queryClient,
  send,
  useDenial,
  useList,
  useOrg,
  type Membership,
  type Schema,
} from '../../api';
import { Command, Empty, Form, Loaded, Page, type Words } from '../../ui';
import '../apps.css';
import { choosePort, findStarter, STARTERS } from './starters';

type LaunchValues = Record<'image' | 'name' | 'starter' | 'port' | 'hostname' | 'project' | 'env', string>;

const DEFAULT_PROJECT = 'default';
const MAX_KEY_LENGTH = 128;

export default function Launch() {
  const org = useOrg();
  const projects = useList('/v1/orgs/{org_id}/projects', { org_id: org.org_id });
  const denial = useDenial('developer');
  const mayCreateProject = org.scopes?.includes('projects:write');
  return (
    <Page
      title="Launch an app"
      crumbs={[{ label: 'Apps', href: orgHref(org, '/apps') }]}
      description="Creates the app and generates its vt.toml, which you review before anything is deployed."
    >
      <Loaded query={projects}>
        {(known) =>
          denial ? (
            <Empty icon="shield" title={denial} />
          ) : known.length === 0 && !mayCreateProject ? (
            <Empty icon="layers" title="This org has no project" command={createProject(org, DEFAULT_PROJECT)}>
              Every app belongs to a project, and only an admin can create one. Ask an admin to use the Projects page or
              the command below.
            </Empty>
          ) : (
            <LaunchForm org={org} projects={known} />
          )
        }
      </Loaded>
    </Page>
  );
}

function createProject(org: Membership, name: string): Words {
  return ['vt', 'projects', 'create', name || 'NAME', '--org', org.name];
}

function LaunchForm({ org, projects }: { org: Membership; projects: Schema<'Project'>[] }) {
  const names = projects.map(({ name }) => name);
  return (
    <div class="card launch-form">
      <Form
        fields={{
          image: { label: 'Image', required: true, mono: true, placeholder: 'registry.example.com/shop:1' },
          name: { label: 'App name', required: true, placeholder: 'shop' },
          starter: { label: 'Type', type: 'select', options: STARTERS },
          port: {
            label: 'Port',
            type: 'number',
            min: 1,
            max: 65535,
            hint: 'Defaults to a port that the image exposes.',
          },
          hostname: { label: 'Hostname', hint: "Defaults to a name under the cluster's app domain." },
          project:
            names.length > 0
              ? { label: 'Project', type: 'select', options: names }
              : { label: 'Project', required: true, initial: DEFAULT_PROJECT, hint: 'The project will be created.' },
          env: { label: 'Environment', required: true, initial: 'prod' },
        }}
        hide={({ starter }) => [starter === 'worker' && 'port', starter !== 'web' && 'hostname']}
        preview={({ project }) => !names.includes(project) && <Command words={createProject(org, project)} />}
        command={({ image, name, starter, port, hostname, project, env }) => [
          ['vt', 'launch', '--name', name || 'APP', '--image', image.trim() || 'IMAGE'],
          starter !== 'web' && ['--starter', starter],
          starter !== 'worker' && port && ['--port', port],
          starter === 'web' && hostname && ['--hostname', hostname.trim()],
          ['--org', org.name, '--project', project, '--env', env],
        ]}
        submitLabel="Continue"
        onSubmit={(values, key) => launch(org, values, key)}
      />
    </div>
  );
}

/** Creates what is missing, as `vt launch` does, and opens the deploy page with the values for the manifest. */
async function launch(org: Membership, values: LaunchValues, formKey: string) {
  const { org_id } = org;
  // A retry may follow a partial success with other names, so each resource has its own idempotency key.
  const key = (...names: string[]) =>
    [formKey, ...names.map((name) => name.replace(/[^\w-]/g, ''))].join('.').slice(0, MAX_KEY_LENGTH);
  const project = await ensure('project', values.project, list('/v1/orgs/{org_id}/projects', { org_id }), (name) =>
    send('post', '/v1/orgs/{org_id}/projects', { org_id }, { body: { name }, key: key(name) }),
  );
  const project_id = project.id;
  const app = await ensure('name', values.name, list('/v1/orgs/{org_id}/apps', { org_id }, { project_id }), (name) =>
    send('post', '/v1/orgs/{org_id}/apps', { org_id }, { body: { name, project_id }, key: key(project_id, name) }),
  );
  const appPath = { org_id, app_id: app.id };
  const env = await ensure('env', values.env, list('/v1/orgs/{org_id}/apps/{app_id}/envs', appPath), (name) =>
    send('post', '/v1/orgs/{org_id}/apps/{app_id}/envs', appPath, { body: { name }, key: key(app.id, name) }),
  );

  const starter = findStarter(values.starter);
  const draft = { starter: starter.value, image: values.image.trim(), port: values.port, hostname: '' };
  if (starter.portName && !draft.port) {
    const body = { image_ref: draft.image };
    const image = await atField(
      'image',
      send('post', '/v1/orgs/{org_id}/apps/{app_id}/inspect-image', appPath, { body }),
    );
    draft.port = String(choosePort(starter, image.exposed_ports) ?? '');
  }
  if (starter.value === 'web') {
    const assigned = await get('/v1/orgs/{org_id}/envs/{env_id}/default-hostname', { org_id, env_id: env.id });
    draft.hostname = values.hostname.trim() || (assigned.hostname ?? '');
  }
  await queryClient.invalidateQueries();
  navigate(envHref({ org, project, app, env }, `/deploys/new?${new URLSearchParams(draft).toString()}`));
}

async function ensure<T extends { name: string }>(
  field: keyof LaunchValues,
  name: string,
  existing: Promise<T[]>,
  create: (name: string) => Promise<{ resource: T | null }>,
): Promise<T> {
  const found = (await existing).find((item) => item.name === name) ?? (await atField(field, create(name))).resource;
  if (!found) throw new Error(`${name} was created but cannot be read yet; try again`);
  return found;
}

/** Assigns a refusal to the field that the request came from; all three resources call theirs `name`. */
async function atField<T>(field: keyof LaunchValues, request: Promise<T>): Promise<T> {
  return request.catch((error: unknown) => {
    if (!(error instanceof ApiError) || error.status === 0) throw error;
    throw invalidField(field, error.fieldErrors[0]?.message ?? [error.message, error.hint].filter(Boolean).join('; '));
  });
}
