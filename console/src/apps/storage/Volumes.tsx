import { Link } from 'wouter-preact';
import { envHref, orgHref, useEnvironments, useList, useOrg, type EnvContext, type Schema } from '../../api';
import { Empty, formatBytes, Page, Section, Select, Table, Time, useSearchParam } from '../../ui';
import type { EnvProps } from '../context';
import { State } from '../parts';
import { CreateVolume } from './volumeActions';

export type Volume = Schema<'Volume'>;

const FILTERS = [
  { value: '', label: 'Existing volumes' },
  { value: 'true', label: 'Include deleted volumes' },
];

export default function Volumes() {
  const [deleted, setDeleted] = useSearchParam('deleted');
  return (
    <Page
      title="Volumes"
      actions={
        <>
          <Select label="Volumes to show" value={deleted} options={FILTERS} onChange={setDeleted} />
          <CreateVolume />
        </>
      }
    >
      <VolumeTable query={{ include_deleted: deleted }} />
    </Page>
  );
}

export function EnvVolumes({ context }: EnvProps) {
  return (
    <Section title="Volumes" actions={<CreateVolume context={context} />}>
      <VolumeTable query={{ env_id: context.env.id }} />
    </Section>
  );
}

function VolumeTable({ query }: { query: Record<string, string> }) {
  const org = useOrg();
  const environments = useEnvironments(org).data ?? [];
  return (
    <Table
      label="Volumes"
      rows={useList('/v1/orgs/{org_id}/volumes', { org_id: org.org_id }, { query })}
      rowKey={(volume) => volume.id}
      search={(volume) => volume.name}
      columns={[
        {
          header: 'Name',
          cell: ({ id, name }) => <Link href={orgHref(org, `/volumes/${id}`)}>{name}</Link>,
          sort: ({ name }) => name,
        },
        { header: 'Status', cell: (volume) => <VolumeState volume={volume} /> },
        { header: 'Size', cell: (volume) => formatBytes(volume.size_bytes), sort: (volume) => volume.size_bytes },
        {
          header: 'Attached to',
          cell: (volume) => <AttachedTo volume={volume} context={attachedEnv(volume, environments)} />,
        },
        { header: 'Last backup', cell: (volume) => <Time value={volume.recovery?.last_backup_at} /> },
      ]}
      empty={
        <Empty icon="disk" title="No volumes">
          A volume is a disk whose data survives restarts and deploys. Create one here or declare it in vt.toml.
        </Empty>
      }
    />
  );
}

export function attachedEnv({ attachment }: Volume, environments: EnvContext[]): EnvContext | undefined {
  return environments.find(({ env }) => env.id === attachment?.env_id);
}

export function VolumeState({ volume }: { volume: Volume }) {
  return <State value={volume.status} tone={volume.status === 'in_use' ? 'good' : undefined} of={volume} />;
}

export function AttachedTo({ volume: { attachment }, context }: { volume: Volume; context: EnvContext | undefined }) {
  if (!attachment) return <span class="muted">–</span>;
  return (
    <>
      {context && <Link href={envHref(context)}>{`${context.app.name} / ${context.env.name}`}</Link>}
      <p class="muted">{`${attachment.process_type} at ${attachment.mount_path}${attachment.read_only ? ', read-only' : ''}`}</p>
    </>
  );
}
