export const METERS = {
  cpu: { label: 'CPU', price: 'CPU per core' },
  memory: { label: 'Memory', price: 'Memory per GiB' },
  volume: { label: 'Volumes', price: 'Volume per GiB' },
  ipv4: { label: 'IPv4 address', price: 'IPv4 address' },
  site: { label: 'Site', price: 'WordPress site' },
};

/** Charges grow without events. */
export const POLL_MS = 60_000;
