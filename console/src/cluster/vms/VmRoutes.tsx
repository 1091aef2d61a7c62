import { Link } from 'wouter-preact';
import { envHref, useEnvironments, useList, useSession } from '../../api';
import { Empty, Table } from '../../ui';
import type { Vm } from './lifecycle';

const KINDS = {
  http: 'HTTPS',
  http_terminate: 'HTTPS',
  tls_passthrough: 'TLS passthrough',
  tcp_raw: 'TCP',
  udp: 'UDP',
};

/** A route belongs to an environment, on whose page it is created and changed. */
export function VmRoutes({ vm }: { vm: Vm }) {
  const envs = useEnvironments(useSession().org).data ?? [];
  return (
    <Table
      label="Routes"
      rows={useList('/v1/vms/{vm_id}/routes', { vm_id: vm.id })}
      rowKey={(route) => route.id}
      columns={[
        {
          header: 'Address',
          cell: ({ url, hostname, listen_port }) => (
            <span class="mono">{url ?? `${hostname ?? '*'}:${listen_port}`}</span>
          ),
        },
        { header: 'Kind', cell: ({ kind }) => KINDS[kind] },
        { header: 'VM port', cell: ({ target }) => target.port },
        {
          header: 'Environment',
          cell: ({ env_id }) => {
            const context = envs.find(({ env }) => env.id === env_id);
            return context ? (
              <Link href={envHref(context, '/routes')}>{`${context.app.name}/${context.env.name}`}</Link>
            ) : (
              <span class="mono">{env_id}</span>
            );
          },
        },
      ]}
      empty={
        <Empty
          icon="globe"
          title="No routes"
          command={[
            'vt',
            'routes',
            'create',
            '--kind',
            'tcp_raw',
            '--port',
            '2222',
            '--vm',
            vm.name,
            '--target-port',
            '22',
          ]}
        >
          A route makes a port of the VM reachable through the edges. Add it on the Routes page of any environment.
        </Empty>
      }
    />
  );
}
