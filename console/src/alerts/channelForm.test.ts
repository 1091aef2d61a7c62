import { expect, test } from 'vitest';
import { shellLine } from '../lib/shell';
import { commandFlags, requestBody, type Settings } from './channelForm';

const VALUES: Settings = {
  url: 'https://hooks.example.com/url-secret',
  min_severity: 'error',
  to: 'a@example.com, b@example.com',
  from: 'vt@example.com',
  host: 'smtp.example.com',
  security: 'tls',
  port: '',
  username: 'vt',
  password: 'password-secret',
};

test('a request has only the members of its type', () => {
  expect(requestBody('heartbeat', VALUES)).toEqual({ url: VALUES.url });
  expect(requestBody('slack', { ...VALUES, url: '' })).toEqual({ min_severity: 'error' });
  const mail = requestBody('email', VALUES);
  expect(mail).not.toHaveProperty('url');
  expect(mail.email).toMatchObject({ to: ['a@example.com', 'b@example.com'], smtp_port: 465 });
});

test.each(['webhook', 'email'])('the command for a channel of the type %s contains no secret', (type) => {
  expect(shellLine(commandFlags(type, VALUES))).not.toContain('secret');
});
