import { Link } from 'wouter-preact';
import { useList } from '../api';
import { shortId } from '../ui';
import { clusterHref } from './hrefs';

function NameLink({ kind, id, all }: { kind: 'nodes' | 'vms'; id: string; all?: { id: string; name: string }[] }) {
  const name = all?.find((resource) => resource.id === id)?.name;
  return name ? <Link href={clusterHref(kind, name)}>{name}</Link> : <span class="mono">{shortId(id)}</span>;
}

export function NodeLink({ id }: { id: string | null | undefined }) {
  const nodes = useList('/v1/nodes', {}, { poll: false });
  return id ? <NameLink kind="nodes" id={id} all={nodes.data} /> : <span class="muted">–</span>;
}

export function VmLink({ id }: { id: string }) {
  return <NameLink kind="vms" id={id} all={useList('/v1/vms', {}, { poll: false }).data} />;
}
