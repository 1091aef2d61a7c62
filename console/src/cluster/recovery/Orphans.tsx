import { send, useList, useSession, type Schema } from '../../api';
import { Action, Empty, formatBytes, humanize, Section, shortId, Status, Table, Tag } from '../../ui';
import { choiceField, nameOf } from '../choices';
import { NodeLink } from '../links';
import { Explained } from '../parts';

type Orphan = Schema<'Orphan'>;

const REASONS: Record<Orphan['reason'], string> = {
  unknown: 'Created after the backup',
  moved: 'Moved here after the backup',
  duplicate: 'An outdated copy of a VM on another node',
};

export function Orphans() {
  return (
    <Section title="Orphans" description="What the nodes have and the restored control plane does not expect.">
      <Table
        label="Orphans"
        rows={useList('/v1/orphans', {})}
        rowKey={(orphan) => orphan.id}
        search={({ kind, resource_id, name = '' }) => `${kind} ${resource_id} ${name}`}
        columns={[
          {
            header: 'Resource',
            cell: ({ kind, name, resource_id }) => (
              <Explained reason={name && shortId(resource_id)}>
                {name ?? shortId(resource_id)} <Tag>{humanize(kind)}</Tag>
              </Explained>
            ),
          },
          { header: 'Node', cell: (orphan) => <NodeLink id={orphan.node_id} /> },
          {
            header: 'Status',
            cell: ({ deleting, status = 'unknown' }) => <Status value={deleting ? 'deleting' : status} />,
          },
          { header: 'Reason', cell: (orphan) => REASONS[orphan.reason] },
          { header: 'Address', cell: ({ address }) => (address ? <span class="mono">{address}</span> : '–') },
          { header: 'Size', cell: ({ size_bytes }) => (size_bytes ? formatBytes(size_bytes) : '–') },
          { header: '', cell: (orphan) => !orphan.deleting && <OrphanActions orphan={orphan} /> },
        ]}
        empty={
          <Empty icon="check" title="No orphans">
            After a restore, VMs, instances and volumes that are newer than the backup appear here.
          </Empty>
        }
      />
    </Section>
  );
}

function OrphanActions({ orphan: { id, kind, reason, name, resource_id } }: { orphan: Orphan }) {
  const path = { orphan_id: id };
  const orgs = useSession().caller.orgs.map((org) => ({ id: org.org_id, name: org.name }));
  const label = kind === 'vm' && name ? name : resource_id;
  const newVolume = kind === 'volume' && reason === 'unknown';
  return (
    <>
      <Action
        small
        label="Adopt"
        title={`Adopt ${label}`}
        description="The cluster manages it again, without restarting it."
        disabled={reason === 'duplicate' && 'An outdated copy can only be deleted'}
        fields={{
          name: {
            label: 'Name',
            required: newVolume,
            placeholder: name,
            hidden: kind === 'instance' || reason !== 'unknown',
            codes: ['name_taken'],
          },
          org_id: { ...choiceField('Org', orgs), hidden: !newVolume },
        }}
        command={(values) => [
          'vt',
          'cluster',
          'orphans',
          'adopt',
          id,
          values.name && ['--name', values.name],
          newVolume && ['--org', nameOf(orgs, values.org_id)],
        ]}
        run={(values, key) => {
          const body = { name: values.name || undefined, org_id: newVolume ? values.org_id : undefined };
          return send('post', '/v1/orphans/{orphan_id}/adopt', path, { body, key });
        }}
      />
      <Action
        small
        label="Delete"
        title={`Delete ${label}`}
        description={`The node stops it and deletes its data permanently.${reason === 'moved' ? ' This may be the only current copy.' : ''}`}
        confirm={label}
        command={() => ['vt', 'cluster', 'orphans', 'delete', id]}
        run={(_, key) => send('delete', '/v1/orphans/{orphan_id}', path, { key })}
      />
    </>
  );
}
