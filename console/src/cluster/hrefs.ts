/** Returns the URL of a resource's page. */
export function clusterHref(kind: 'vms' | 'nodes' | 'networks', name: string, page = ''): string {
  return `/cluster/${kind}/${encodeURIComponent(name)}${page}`;
}
