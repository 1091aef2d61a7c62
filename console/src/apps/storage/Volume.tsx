import { useParams } from 'wouter-preact';
import { orgHref, useEnvironments, useGet, useOrg, type Schema } from '../../api';
import { formatBytes, KeyValues, Loaded, Page, Section, Time } from '../../ui';
import { Attach, Detach, Replace } from './attachmentActions';
import { Backups, Restores, Snapshots } from './Copies';
import { DeleteVolume, EditVolume, Resize, Undelete } from './volumeActions';
import { attachedEnv, AttachedTo, VolumeState } from './Volumes';

export default function Volume() {
  const { org_id } = useOrg();
  const { volume: volume_id } = useParams<{ volume: string }>();
  const query = useGet('/v1/orgs/{org_id}/volumes/{volume_id}', { org_id, volume_id });
  return <Loaded query={query}>{(volume) => <VolumePage key={volume.id} volume={volume} />}</Loaded>;
}

function VolumePage({ volume }: { volume: Schema<'Volume'> }) {
  const org = useOrg();
  const environments = useEnvironments(org).data ?? [];
  const context = attachedEnv(volume, environments);
  const { attachment } = volume;
  const deleted = volume.status === 'deleting' || volume.status === 'deleted';
  const actions = deleted ? (
    volume.held_until && <Undelete volume={volume} />
  ) : (
    <>
      <EditVolume volume={volume} />
      <Resize volume={volume} />
      {!attachment && <Attach volume={volume} environments={environments} />}
      {attachment && context && <Replace context={context} volume={volume} attachment={attachment} />}
      {attachment && context && <Detach context={context} volume={volume} attachment={attachment} />}
      <DeleteVolume volume={volume} />
    </>
  );
  return (
    <Page title={volume.name} crumbs={[{ label: 'Volumes', href: orgHref(org, '/volumes') }]} actions={actions}>
      <Section title="Details">
        <KeyValues
          items={{
            Status: <VolumeState volume={volume} />,
            Size: formatBytes(volume.size_bytes),
            'Attached to': <AttachedTo volume={volume} context={context} />,
            'Daily backups': volume.backup_enabled ? 'On' : 'Off',
            'Defined in': volume.managed_by === 'api' ? 'API' : 'vt.toml',
            Pool: volume.pool,
            Created: <Time value={volume.created_at} />,
            'Data retained until': volume.held_until && <Time absolute value={volume.held_until} />,
            ID: <span class="mono">{volume.id}</span>,
          }}
        />
      </Section>
      <Backups volume={volume} />
      <Restores volume={volume} />
      <Snapshots volume={volume} />
    </Page>
  );
}
