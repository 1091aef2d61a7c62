import { Link } from 'wouter-preact';
import { envHref, send, useEnvironments, useList, type Schema } from '../../api';
import { Action, Empty, Loaded, Section, Status, Table, Time, type Tone } from '../../ui';
import type { EnvProps } from '../context';
import { appFlags, appPath, EditPolicy, Policy } from './Policy';

const TONES: Partial<Record<Schema<'Preview'>['status'], Tone>> = { preparing: 'info', deployed: 'good' };
/** The fork of a database makes progress without events of the app. */
const POLL_MS = 5000;

export function Previews({ context }: EnvProps) {
  const { org_id, app_id } = appPath(context);
  return (
    <Loaded query={useList('/v1/orgs/{org_id}/preview-policies', { org_id }, { query: { app_id } })}>
      {([policy]) =>
        policy ? (
          <>
            <PreviewList context={context} />
            <Policy context={context} policy={policy} />
          </>
        ) : (
          <Empty icon="layers" title="Previews are not enabled" action={<EditPolicy context={context} />}>
            A preview is a short-lived copy of {context.app.name} for a pull request, with its own URL, secrets and
            database.
          </Empty>
        )
      }
    </Loaded>
  );
}

function PreviewList({ context }: EnvProps) {
  const environments = useEnvironments(context.org).data;
  const nameCell = ({ name, env_id, commit }: Schema<'Preview'>) => {
    const own = environments?.find(({ env }) => env.id === env_id);
    return (
      <>
        {own ? <Link href={envHref(own)}>{name}</Link> : name}
        <div class="mono muted">{commit?.slice(0, 8)}</div>
      </>
    );
  };
  return (
    <Section title={`Previews of ${context.app.name}`} actions={<CreatePreview context={context} />}>
      <Table
        label="Previews"
        rows={useList('/v1/orgs/{org_id}/apps/{app_id}/previews', appPath(context), { poll: POLL_MS })}
        rowKey={({ id }) => id}
        search={({ name }) => name}
        columns={[
          { header: 'Name', sort: ({ name }) => name, cell: nameCell },
          {
            header: 'Status',
            cell: ({ status, detail }) => (
              <>
                <Status value={status} tone={TONES[status]} />
                <div class="muted">{detail}</div>
              </>
            ),
          },
          {
            header: 'URL',
            cell: ({ url }) => (
              <a href={url} target="_blank" rel="noreferrer">
                {url}
              </a>
            ),
          },
          {
            header: 'Expires',
            sort: ({ expires_at }) => expires_at,
            cell: ({ expires_at }) => <Time value={expires_at} />,
          },
          {
            header: '',
            cell: ({ id, org_id, name }) => (
              <Action
                small
                label="Delete"
                title={`Delete ${name}`}
                description="Its environment, volumes and database fork are deleted with it."
                needs="developer"
                confirm={name}
                command={() => ['vt', 'preview', 'down', name, appFlags(context)]}
                run={(_, key) =>
                  send('delete', '/v1/orgs/{org_id}/previews/{preview_id}', { org_id, preview_id: id }, { key })
                }
              />
            ),
          },
        ]}
        empty={
          <Empty icon="layers" title="No previews" command={['vt', 'preview', 'up', 'pr-1', appFlags(context)]}>
            Run this in the CI job of each pull request.
          </Empty>
        }
      />
    </Section>
  );
}

function CreatePreview({ context }: EnvProps) {
  return (
    <Action
      label="Deploy preview"
      icon="plus"
      needs="developer"
      wide
      description="An existing preview of this name is updated and renewed."
      fields={{
        name: { label: 'Name', required: true, placeholder: 'pr-42', codes: ['name_taken'] },
        image_ref: { label: 'Image', required: true, mono: true, codes: ['image_not_found'] },
        manifest: {
          label: 'vt.toml',
          type: 'textarea',
          required: true,
          mono: true,
          rows: 10,
          codes: ['manifest_invalid'],
        },
      }}
      command={({ name, image_ref }) => [
        'vt',
        'preview',
        'up',
        name || 'NAME',
        '--image',
        image_ref || 'IMAGE',
        appFlags(context),
      ]}
      run={(body, key) => send('post', '/v1/orgs/{org_id}/apps/{app_id}/previews', appPath(context), { body, key })}
    />
  );
}
