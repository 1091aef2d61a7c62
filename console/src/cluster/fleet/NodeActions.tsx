import { useLocation } from 'wouter-preact';
import { send, type Schema } from '../../api';
import { Action } from '../../ui';
import { checkPairs, labelPatch, labelsField } from '../labels';
import { NodeImpact } from './NodeImpact';
import { REASON_FIELD } from './StateActions';

interface Props {
  node: Schema<'Node'>;
}

export function EditLabels({ node }: Props) {
  return (
    <Action
      label="Edit labels"
      submitLabel="Save"
      description="Placement constraints match these labels."
      fields={{ labels: labelsField(node.labels) }}
      command={({ labels }) => [
        'vt',
        'nodes',
        'label',
        node.name,
        Object.entries(labelPatch(node.labels, labels)).map(([key, value]) =>
          value === null ? `${key}-` : `${key}=${value}`,
        ),
      ]}
      run={({ labels }, key) => {
        checkPairs('/labels', labels);
        return send(
          'patch',
          '/v1/nodes/{node_id}',
          { node_id: node.id },
          { body: { labels: labelPatch(node.labels, labels) }, key },
        );
      }}
    />
  );
}

export function RotateKey({ node }: Props) {
  return (
    <Action
      label="Rotate key"
      description="Replaces the node's WireGuard key without interrupting connections."
      disabled={
        (!node.wireguard_public_key || node.state === 'revoked') && 'The node is not part of the overlay network'
      }
      command={() => ['vt', 'nodes', 'rotate-key', node.name]}
      run={(_, key) => send('post', '/v1/nodes/{node_id}/rotate-key', { node_id: node.id }, { key })}
    />
  );
}

export function FenceNode({ node }: Props) {
  return (
    <Action
      label="Fence"
      title={`Fence ${node.name}`}
      description="Confirms that the machine runs nothing, so that its workloads can start elsewhere. Power it off first: if it still runs, a workload may run twice."
      disabled={
        node.fenced
          ? 'The node is already fenced'
          : node.health !== 'offline' && node.health !== 'suspect' && 'Only an offline node can be fenced'
      }
      confirm={node.name}
      fields={{ reason: REASON_FIELD }}
      preview={() => <NodeImpact node={node} />}
      command={({ reason }) => ['vt', 'nodes', 'fence', node.name, reason && ['--reason', reason]]}
      run={({ reason }, key) =>
        send('post', '/v1/nodes/{node_id}/fence', { node_id: node.id }, { body: { reason: reason || null }, key })
      }
    />
  );
}

export function DeleteNode({ node }: Props) {
  const [, navigate] = useLocation();
  return (
    <Action
      label="Delete"
      title={`Delete ${node.name}`}
      description="Removes the node from the cluster. It must be empty, or else offline."
      variant="danger"
      confirm={node.name}
      fields={{
        force: {
          label: 'Delete it even though its instances and volumes are lost',
          type: 'checkbox',
          hidden: node.health !== 'offline',
        },
      }}
      preview={() => <NodeImpact node={node} />}
      command={({ force }) => ['vt', 'nodes', 'delete', node.name, force && '--force']}
      run={({ force }, key) => send('delete', '/v1/nodes/{node_id}', { node_id: node.id }, { query: { force }, key })}
      onDone={() => navigate('/cluster/nodes')}
    />
  );
}
