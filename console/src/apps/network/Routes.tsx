import { useList, type Schema } from '../../api';
import { Copyable, Empty, Notice, Section, Table, Tag } from '../../ui';
import { envPath, useEndpoints, type EnvProps } from '../context';
import { Address, State } from '../parts';
import { formatBytes } from '../../lib/format';
import { Maintenance, Password } from './accessActions';
import { Certificates } from './Certificates';
import { CreateRoute, DeleteRoute, EditRoute, KIND_LABELS } from './routeActions';

export function Routes({ context }: EnvProps) {
  const endpoints = useEndpoints(context).data ?? [];
  const unverified = endpoints.filter(({ reason_code }) => reason_code === 'pending_verification');
  return (
    <>
      <Section title="Routes" actions={<CreateRoute context={context} />}>
        <RouteTable context={context} editable />
        {unverified.map((endpoint) => (
          <Verification key={endpoint.id} endpoint={endpoint} />
        ))}
      </Section>
      <Certificates context={context} />
    </>
  );
}

export function RouteTable({ context, editable }: EnvProps & { editable?: boolean }) {
  const routes = useList('/v1/orgs/{org_id}/envs/{env_id}/routes', envPath(context));
  const endpoints = useEndpoints(context).data ?? [];
  return (
    <Table
      label="Routes"
      rows={routes}
      rowKey={(route) => route.id}
      search={(route) => `${route.hostname ?? ''}:${route.listen_port}${route.path_prefix ?? ''}`}
      columns={[
        { header: 'Address', cell: (route) => <Address route={route} /> },
        {
          header: 'Status',
          cell: (route) => {
            const endpoint = endpoints.find(({ route_id }) => route_id === route.id);
            return endpoint && <State value={endpoint.state} of={endpoint} />;
          },
        },
        { header: 'Kind', cell: (route) => KIND_LABELS[route.kind] },
        {
          header: 'Target',
          cell: ({ target }) => <span class="mono">{`${target.vm_id ?? target.process_type}:${target.port}`}</span>,
        },
        editable && { header: 'Options', cell: ({ options }) => options && <Options {...options} /> },
        editable && {
          header: 'Defined in',
          cell: (route) => <Tag>{route.managed_by === 'api' ? 'API' : 'vt.toml'}</Tag>,
        },
        editable && {
          header: '',
          cell: (route) => (
            <>
              <EditRoute context={context} route={route} />
              {route.kind === 'http' && <Maintenance context={context} route={route} />}
              {route.kind === 'http' && <Password context={context} route={route} />}
              <DeleteRoute context={context} route={route} />
            </>
          ),
        },
      ]}
      empty={
        <Empty icon="globe" title="No routes">
          A route makes a port of a process reachable from outside the cluster.
        </Empty>
      }
    />
  );
}

function Options(options: Schema<'RouteOptions'>) {
  const shown = [
    options.password_protected && 'password',
    options.allow && `only ${options.allow.join(', ')}`,
    options.redirect_to && `redirects to ${options.redirect_to}`,
    options.strip_prefix && 'prefix removed',
    options.sticky && 'sticky',
    options.noindex && 'noindex',
    options.compress && 'gzip',
    options.http2 && 'HTTP/2',
    options.max_body_bytes && `bodies up to ${formatBytes(options.max_body_bytes)}`,
  ];
  return <>{shown.filter(Boolean).join(' · ')}</>;
}

function Verification({ endpoint: { hostname, verification } }: { endpoint: Schema<'Endpoint'> }) {
  if (!verification) return null;
  return (
    <Notice tone="warn">
      <div class="stack tight">
        <p>{`To prove that you own ${hostname}, create a DNS TXT record with this name and value.`}</p>
        <Copyable text={verification.record_name} label="Copy name" />
        <Copyable text={verification.record_value} label="Copy value" />
      </div>
    </Notice>
  );
}
