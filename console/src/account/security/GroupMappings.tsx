import { send, useGet, useList, useOrg } from '../../api';
import { Action, Section, Table } from '../../ui';
import { useGrantTargets } from '../access/RoleGrants';

const MAPPINGS = '/v1/orgs/{org_id}/group-mappings';

export function GroupMappings() {
  const { org_id } = useOrg();
  const targets = useGrantTargets();
  const providers = useGet('/v1/auth/sso', {}).data?.providers ?? [];
  const custom = useList('/v1/orgs/{org_id}/roles', { org_id }).data ?? [];
  const create = (
    <Action
      label="Map group"
      disabled={providers.length === 0 && 'An operator must first add an identity provider'}
      fields={{
        provider: { label: 'Provider', type: 'select', options: providers },
        group: { label: 'Group', required: true, codes: ['name_taken'] },
        role: {
          label: 'Role',
          type: 'select',
          options: ['readonly', 'developer', 'admin', ...custom.map(({ name }) => name)],
        },
        resource: {
          label: 'Resource',
          type: 'select',
          options: [...targets].map(([value, label]) => ({ value, label })),
        },
      }}
      run={(body, key) => send('post', MAPPINGS, { org_id }, { body, key })}
    />
  );
  return (
    <Section title="Group mappings" description="Roles for the groups of an identity provider." actions={create}>
      <Table
        label="Group mappings"
        rows={useList(MAPPINGS, { org_id })}
        rowKey={({ id }) => id}
        columns={[
          { header: 'Group', cell: ({ group }) => group },
          { header: 'Provider', cell: ({ provider }) => provider },
          { header: 'Role', cell: ({ role }) => role },
          { header: 'Resource', cell: ({ resource }) => targets.get(resource) ?? resource },
          {
            header: '',
            cell: ({ id, group }) => (
              <Action
                small
                danger
                label="Delete"
                confirm={group}
                run={(_, key) =>
                  send('delete', `${MAPPINGS}/{group_mapping_id}`, { org_id, group_mapping_id: id }, { key })
                }
              />
            ),
          },
        ]}
      />
    </Section>
  );
}
