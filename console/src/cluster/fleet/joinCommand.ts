import type { Schema } from '../../api';
import type { Words } from '../../lib/shell';

export type MachineKind = Schema<'EnrollmentToken'>['kind'];

export const TOKEN_FILE = 'join-token';

const DEFAULT_GRPC_PORT = '8441';

/**
 * Suggests a server's gRPC address. In Raft mode a server advertises one. In direct mode it reports only the address
 * that it listens on, so the host is the one that reaches the console.
 */
export function grpcAddress(consoleHost: string, addresses: string[]): string {
  const advertised = addresses.find((address) => address.startsWith('grpc://'));
  if (advertised) return advertised.slice('grpc://'.length);
  return `${consoleHost}:${/:(\d+)$/.exec(addresses[0] ?? '')?.[1] ?? DEFAULT_GRPC_PORT}`;
}

/** Returns the commands that enroll and start a machine. The token is read from a file, to keep it out of argv. */
export function joinCommands(kind: MachineKind, name: string, server: string, caFingerprint: string): Words[] {
  const role = kind === 'node' ? 'agent' : kind;
  const dataDir = ['--data-dir', `/var/lib/vt/${role}`];
  const identity = ['--name', name, '--token-file', TOKEN_FILE, '--server', server];
  if (kind === 'server') {
    const listen = ['--listen', 'HOST:8440', '--grpc-listen', 'HOST:8441', '--raft-listen', 'HOST:8442'];
    return [
      ['vt', role, 'join', dataDir, identity, '--ca', 'ca.pem', '--master-key', 'master.key', listen],
      ['vt', role, 'run', dataDir],
    ];
  }
  return [
    ['vt', role, 'enroll', dataDir, identity, '--ca-file', `sha256:${caFingerprint}`],
    [
      'vt',
      role,
      'run',
      dataDir,
      '--server',
      server,
      kind === 'node' && ['--run-dir', '/run/vt', '--kernel-bundle', 'BUNDLE_DIR'],
    ],
  ];
}
