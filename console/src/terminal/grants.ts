// Requests the grants for each kind of terminal session.
import { send } from '../api';
import type { Size } from './protocol';
import { RESUME_GRACE_SECONDS, type Grant } from './session';

/** Starts bash if the image has it, and sh otherwise, as `vt ssh` does. */
const SHELL = ['/bin/sh', '-c', 'if [ -x /bin/bash ]; then exec /bin/bash -l; else exec /bin/sh -l; fi'];

const shell = (size: Size) => ({ command: SHELL, tty: true, stdin: true, env: { TERM: 'xterm-256color' }, ...size });

/** A token is shown only once, so a repeated request needs a new idempotency key. */
const newKey = () => crypto.randomUUID();

const socketUrl = (path: string) => location.origin.replace(/^http/, 'ws') + path;

function toGrant(response: { resource: { connect_url?: string } | null; secret?: string | null }): Grant {
  const path = response.resource?.connect_url;
  if (!path || !response.secret) throw new Error('the server returned no session token');
  return { url: socketUrl(path), token: response.secret };
}

export async function instanceGrant(org_id: string, instance_id: string, size: Size, reason?: string): Promise<Grant> {
  const body = { ...shell(size), reason, resume_grace_s: RESUME_GRACE_SECONDS };
  const created = await send(
    'post',
    '/v1/orgs/{org_id}/instances/{instance_id}/exec',
    { org_id, instance_id },
    { body, key: newKey() },
  );
  const session = { org_id, exec_id: created.resource?.id ?? '' };
  const resume = async (): Promise<Grant> => ({
    ...toGrant(await send('post', '/v1/orgs/{org_id}/exec-sessions/{exec_id}/resume', session, { key: newKey() })),
    resume,
  });
  return { ...toGrant(created), resume };
}

/** A VM that boots its own firmware ignores the command and attaches its serial console. */
export async function vmGrant(vm_id: string, size: Size): Promise<Grant> {
  return toGrant(await send('post', '/v1/vms/{vm_id}/console', { vm_id }, { body: shell(size), key: newKey() }));
}

/** The input and output of this session are the VNC protocol. */
export async function displayGrant(vm_id: string): Promise<Grant> {
  return toGrant(await send('post', '/v1/vms/{vm_id}/display', { vm_id }, { body: {}, key: newKey() }));
}

/** `env` holds the default target of commands. */
export async function cliGrant(env: Grant['env']): Promise<Grant> {
  const { code, connect_url } = await send('post', '/v1/cli-sessions', {});
  return { url: socketUrl(connect_url), token: code, env };
}
