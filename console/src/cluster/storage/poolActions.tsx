import { send, useList, type Schema } from '../../api';
import { Action } from '../../ui';
import { choiceField, nameOf } from '../choices';

export function CreatePool() {
  const nodes = (useList('/v1/nodes', {}).data ?? []).filter(({ state }) => state !== 'revoked');
  return (
    <Action
      label="Create pool"
      description="The pool is pending until the node has checked the directory."
      variant="primary"
      icon="plus"
      disabled={nodes.length === 0 && 'Add a node first'}
      fields={{
        name: { label: 'Name', required: true, codes: ['name_taken'] },
        node_id: choiceField('Node', nodes),
        path: {
          label: 'Directory',
          required: true,
          mono: true,
          placeholder: '/mnt/fast/vt',
          hint: 'An empty directory on the node. Only its last component is created.',
        },
        default: { label: "Make it the node's default pool", type: 'checkbox' },
        allow_root_filesystem: { label: "Accept a directory on the node's root file system", type: 'checkbox' },
      }}
      command={(values) => [
        'vt',
        'nodes',
        'pools',
        'create',
        values.name || 'NAME',
        ['--node', nameOf(nodes, values.node_id)],
        ['--path', values.path || 'DIRECTORY'],
        values.default && '--default',
        values.allow_root_filesystem && '--allow-root-filesystem',
      ]}
      run={(body, key) => send('post', '/v1/pools', {}, { body, key })}
    />
  );
}

export function PoolActions({ pool }: { pool: Schema<'StoragePool'> }) {
  const { id, name, node_name, users, default: isDefault = false, disabled = false } = pool;
  if (!id) return null;
  const path = { pool_id: id };
  const inUse = users && users.volumes + users.disks + users.vms > 0;
  return (
    <>
      <Action
        small
        label="Edit"
        title={`Edit ${name} on ${node_name}`}
        submitLabel="Save"
        fields={{
          default: { label: "Make it the node's default pool", type: 'checkbox', initial: isDefault },
          disabled: { label: 'Refuse new disks and volumes', type: 'checkbox', initial: disabled },
        }}
        command={(values) => [
          'vt',
          'nodes',
          'pools',
          'update',
          name,
          ['--node', node_name],
          values.default ? '--default' : '--no-default',
          values.disabled ? '--disable' : '--enable',
        ]}
        run={(body, key) => send('patch', '/v1/pools/{pool_id}', path, { body, key })}
      />
      <Action
        small
        label="Delete"
        title={`Delete ${name} on ${node_name}`}
        description="Its directory stays on the node."
        disabled={pool.path ? inUse && 'The pool is not empty' : "The agent's configuration defines this pool"}
        confirm={name}
        command={() => ['vt', 'nodes', 'pools', 'delete', name, '--node', node_name]}
        run={(_, key) => send('delete', '/v1/pools/{pool_id}', path, { key })}
      />
    </>
  );
}
