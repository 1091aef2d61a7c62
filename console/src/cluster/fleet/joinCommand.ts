import type { Schema } from '../../api';
import type { Words } from '../../lib/shell';

export type MachineKind = Schema<'EnrollmentToken'>['kind'];

export const TOKEN_FILE = 'join-token';

const DEFAULT_GRPC_PORT = '8441';

/** Guesses a server's gRPC address: the host that reaches the console, and the port that the server listens on. */
export function grpcAddress(host: string, listening: string | undefined): string {
  return `${host}:${/:(\d+)$/.exec(listening ?? '')?.[1] ?? DEFAULT_GRPC_PORT}`;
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
