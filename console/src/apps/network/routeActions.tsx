import { envFlags, send, useList, useSession, type EnvContext, type Schema } from '../../api';
import { Action } from '../../ui';
import { envPath, guarded, useProcessTypes, type EnvProps } from '../context';

type Route = Schema<'Route'>;

interface Props extends EnvProps {
  route: Route;
}

export const KIND_LABELS: Record<Route['kind'], string> = {
  http: 'HTTPS',
  http_terminate: 'HTTPS',
  tls_passthrough: 'TLS passthrough',
  tcp_raw: 'TCP',
  udp: 'UDP',
};

const KINDS = ['http', 'tls_passthrough', 'tcp_raw', 'udp'] as const;

const ownsPort = (kind?: string) => kind === 'tcp_raw' || kind === 'udp';

interface Target {
  /** A process type, or the id of a VM. */
  value: string;
  label: string;
  flags: string[];
}

const isVm = (value: string) => /^vm_[0-9a-z]{26}$/.test(value);

/** Reads what a route can target: the processes of the environment and, for an operator, the VMs. */
function useTargets(context: EnvContext): Target[] {
  const vms = useList('/v1/vms', {}, { enabled: useSession().caller.operator, poll: false }).data ?? [];
  return [
    ...useProcessTypes(context).map((type) => ({ value: type, label: type, flags: ['--process', type] })),
    ...vms.map(({ id, name }) => ({ value: id, label: `VM ${name}`, flags: ['--vm', name] })),
  ];
}

const flagsOf = (targets: Target[], chosen: string) => targets.find(({ value }) => value === chosen)?.flags;

function targetFields(targets: Target[], target?: Route['target']) {
  return {
    process: {
      label: targets.some(({ value }) => isVm(value)) ? 'Process or VM' : 'Process',
      type: 'select',
      options: targets,
      initial: target?.vm_id ?? target?.process_type,
      path: '/target/process_type',
    },
    targetPort: {
      label: 'Target port',
      required: true,
      initial: target && String(target.port),
      hint: 'A number, or the name of a port in vt.toml.',
      path: '/target/port',
    },
  } as const;
}

function toTarget({ process, targetPort }: { process: string; targetPort: string }) {
  const port = /^\d+$/.test(targetPort) ? Number(targetPort) : targetPort;
  return isVm(process) ? { target: { port }, target_vm_id: process } : { target: { process_type: process, port } };
}

/** The next deploy would undo a change to a route of the manifest. */
const inManifest = (route: Route) => route.managed_by === 'manifest' && 'Change it in vt.toml and deploy';

const nameOf = (route: Route) => route.hostname ?? String(route.listen_port);

export function CreateRoute({ context }: EnvProps) {
  const targets = useTargets(context);
  return (
    <Action
      label="Add route"
      icon="plus"
      needs="developer"
      disabled={targets.length === 0 && 'Deploy the app first'}
      fields={{
        kind: { label: 'Kind', type: 'select', options: KINDS.map((value) => ({ value, label: KIND_LABELS[value] })) },
        hostname: {
          label: 'Hostname',
          required: true,
          placeholder: 'shop.example.com',
          codes: ['hostname_invalid', 'hostname_taken'],
        },
        path_prefix: { label: 'Path prefix', placeholder: '/api', hint: 'Leave it empty to match every path.' },
        listen_port: {
          label: 'Public port',
          type: 'number',
          required: true,
          initial: '443',
          min: 1,
          max: 65535,
          codes: ['port_denied', 'port_taken', 'route_kind_conflict'],
        },
        ...targetFields(targets),
      }}
      hide={({ kind }) => [ownsPort(kind) && 'hostname', kind !== 'http' && 'path_prefix']}
      command={({ kind, hostname, path_prefix, listen_port, process, targetPort }) => [
        ['vt', 'routes', 'create', '--kind', kind],
        !ownsPort(kind) && ['--hostname', hostname || 'HOST'],
        kind === 'http' && path_prefix && ['--path-prefix', path_prefix],
        ['--port', listen_port || 'PORT', flagsOf(targets, process), '--target-port', targetPort || 'PORT'],
        envFlags(context),
      ]}
      run={(values, key) => {
        const kind = KINDS.find((known) => known === values.kind);
        const body = {
          kind,
          hostname: ownsPort(kind) ? undefined : values.hostname,
          path_prefix: (kind === 'http' && values.path_prefix) || undefined,
          listen_port: Number(values.listen_port),
          ...toTarget(values),
        };
        return send('post', '/v1/orgs/{org_id}/envs/{env_id}/routes', envPath(context), { body, key });
      }}
    />
  );
}

export function EditRoute({ context, route }: Props) {
  const targets = useTargets(context);
  const path = { org_id: route.org_id, route_id: route.id };
  return (
    <Action
      label="Edit"
      title={`Edit route ${nameOf(route)}`}
      submitLabel="Save"
      small
      needs="developer"
      disabled={
        inManifest(route) ||
        (Boolean(route.target.vm_id) &&
          !targets.some(({ value }) => isVm(value)) &&
          'Only an operator can change a route to a VM')
      }
      fields={{
        ...targetFields(targets, route.target),
        max_connections: {
          label: 'Connection limit per edge',
          type: 'number',
          required: true,
          min: 0,
          initial: String(route.max_connections),
          hint: "0 selects the cluster's limit.",
        },
      }}
      command={({ process, targetPort, max_connections }) => [
        ['vt', 'routes', 'update', route.id, flagsOf(targets, process), '--target-port', targetPort || 'PORT'],
        ['--max-connections', max_connections || 'N', envFlags(context)],
      ]}
      run={(values, key) =>
        send('patch', '/v1/orgs/{org_id}/routes/{route_id}', path, {
          body: { ...toTarget(values), max_connections: Number(values.max_connections) },
          key,
        })
      }
    />
  );
}

export function DeleteRoute({ context, route }: Props) {
  const path = { org_id: route.org_id, route_id: route.id };
  return (
    <Action
      label="Delete"
      title={`Delete route ${nameOf(route)}`}
      small
      needs={guarded(context)}
      description={`The edges stop accepting connections for this address.${route.managed_by === 'manifest' ? ' The next deploy creates the route again unless you remove it from vt.toml.' : ''}`}
      confirm={nameOf(route)}
      command={() => ['vt', 'routes', 'delete', route.id, envFlags(context)]}
      run={(_, key) => send('delete', '/v1/orgs/{org_id}/routes/{route_id}', path, { key })}
    />
  );
}
