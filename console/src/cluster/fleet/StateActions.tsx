import type { ComponentChildren } from 'preact';
import { send, type Schema } from '../../api';
import { Action, capitalize } from '../../ui';

type Machine = Schema<'Node'> | Schema<'Edge'>;
type Verb = 'activate' | 'drain' | 'disable' | 'revoke';

const VERBS: Record<Machine['state'], Verb[]> = {
  enrolled: ['activate', 'disable', 'revoke'],
  active: ['drain', 'disable', 'revoke'],
  draining: ['activate', 'disable', 'revoke'],
  disabled: ['activate', 'revoke'],
  revoked: [],
};

const EFFECTS = {
  nodes: {
    activate: 'Puts the node into service, so that workloads are placed on it.',
    drain: 'The node accepts no new workloads, and its instances and VMs move to other nodes.',
    disable: 'Takes the node out of service immediately.',
    revoke: "Permanently revokes the node's membership and certificate. The machine must enroll again to return.",
  },
  edges: {
    activate: 'Puts the edge into service.',
    drain: 'The edge stops accepting connections. Open connections are reset after edge.drain_seconds.',
    disable: 'Takes the edge out of service immediately.',
    revoke: "Permanently revokes the edge's membership and certificate. The machine must enroll again to return.",
  },
};

export const REASON_FIELD = { label: 'Reason', hint: 'Recorded with the event.' };

interface Props {
  kind: 'nodes' | 'edges';
  machine: Machine;
  /** What depends on the machine; shown before it is taken out of service. */
  impact?: ComponentChildren;
}

/** The state changes that a node or an edge currently allows. */
export function StateActions({ kind, machine: { id, name, state }, impact }: Props) {
  return (
    <>
      {VERBS[state].map((verb) => (
        <Action
          key={verb}
          label={capitalize(verb)}
          title={`${capitalize(verb)} ${name}`}
          description={EFFECTS[kind][verb]}
          small={kind === 'edges'}
          variant={verb === 'activate' && kind === 'nodes' ? 'primary' : undefined}
          confirm={verb === 'disable' || verb === 'revoke' ? name : undefined}
          fields={{
            reason: REASON_FIELD,
            force: {
              label: 'Also stop instances with volumes and VMs that cannot move',
              type: 'checkbox',
              hidden: kind !== 'nodes' || verb !== 'drain',
            },
          }}
          preview={() => verb !== 'activate' && impact}
          command={({ reason, force }) => ['vt', kind, verb, name, reason && ['--reason', reason], force && '--force']}
          run={async ({ reason, force }, key): Promise<unknown> => {
            const options = { body: { reason: reason || null, force }, key };
            return kind === 'nodes'
              ? send('post', `/v1/nodes/{node_id}/${verb}`, { node_id: id }, options)
              : send('post', `/v1/edges/{edge_id}/${verb}`, { edge_id: id }, options);
          }}
        />
      ))}
    </>
  );
}
