// Steps on the cluster and account pages. Each expects a page on which an operator is signed in.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';

/** An emulated VM boots slowly on a busy machine. */
const BOOT_TIMEOUT_MS = 300_000;

/** A key whose value affects nothing during a test. */
const HARMLESS_KEY = 'retention.deleted_backups_days';

/** Returns the paths of all list pages. */
export function clusterPages(org: string): string[] {
  const cluster = [
    'vms',
    'templates',
    'disks',
    'vm-backups',
    'networks',
    'placement',
    'health',
    'alerts',
    'recovery',
    'nodes',
    'servers',
    'edges',
    'pools',
    'config',
    'config/history',
    'users',
    'audit',
  ];
  return [
    ...cluster.map((page) => `/cluster/${page}`),
    ...['alerts', 'members', 'service-principals', 'audit'].map((page) => `/orgs/${encodeURIComponent(org)}/${page}`),
    '/account/profile',
    '/account/tokens',
  ];
}

/** Invites a user into an org and returns the invitation link. */
export async function inviteUser(page: Page, { email, org, role }: { email: string; org: string; role: string }) {
  await page.goto('/cluster/users');
  await page.getByRole('button', { name: 'Invite user' }).click();
  const dialog = page.getByRole('dialog', { name: 'Invite user' });
  await dialog.getByLabel('Email').fill(email);
  await dialog.getByLabel('Org', { exact: true }).selectOption(org);
  await dialog.getByLabel('Role').selectOption(role);
  await dialog.getByRole('button', { name: 'Create invitation' }).click();
  const link = await dialog.getByRole('group', { name: 'Invitation link' }).getByRole('code').innerText();
  assert.deepEqual(await dialog.getByRole('alert').allInnerTexts(), []);
  await dialog.getByRole('button', { name: 'Done' }).click();
  return link;
}

/** Creates a VM with 128 MiB of memory, and waits on its page until it is running. */
export async function createVm(page: Page, { name, image }: { name: string; image: string }) {
  await page.goto('/cluster/vms');
  await page.getByRole('button', { name: 'Create VM' }).click();
  const dialog = page.getByRole('dialog', { name: 'Create VM' });
  await dialog.getByLabel('Name', { exact: true }).fill(name);
  await dialog.getByLabel('Image', { exact: true }).fill(image);
  await dialog.getByLabel('Memory').fill('128Mi');
  await dialog.getByLabel('Disk', { exact: true }).fill('256Mi');
  await dialog.getByRole('button', { name: 'Create VM' }).click();
  const errors = dialog.getByRole('alert');
  await errors
    .or(page.getByRole('heading', { name, exact: true }))
    .first()
    .waitFor();
  assert.deepEqual(await errors.allInnerTexts(), []);
  const header = page.locator('header', { has: page.getByRole('heading', { name, exact: true }) });
  await header.getByText('Running', { exact: true }).waitFor({ timeout: BOOT_TIMEOUT_MS });
}

/** Changes one key, rolls the change back, and checks that the key has its original value. */
export async function changeAndRollBackConfiguration(page: Page) {
  const row = page.getByRole('row', { name: HARMLESS_KEY });
  const valueCell = row.getByRole('cell').nth(1);
  const dialog = page.getByRole('dialog');
  const openSetting = async () => {
    await page.goto('/cluster/config');
    await page.getByLabel('Search keys').fill(HARMLESS_KEY);
  };

  await openSetting();
  const original = Number(await valueCell.innerText());
  const revision = (await page.getByText(/^Revision \d+$/).innerText()).replace(/\D/g, '');
  await row.getByRole('button', { name: 'Change' }).click();
  await dialog.getByLabel('Value').fill(String(original + 1));
  await dialog.getByText(`+ ${HARMLESS_KEY} = ${original + 1}`).waitFor();
  await dialog.getByRole('button', { name: 'Save' }).click();
  await valueCell.getByText(String(original + 1), { exact: true }).waitFor();

  await page.getByRole('link', { name: 'History' }).click();
  const target = page.getByRole('cell', { name: revision === '0' ? 'Defaults' : `Revision ${revision}`, exact: true });
  await page.getByRole('row').filter({ has: target }).getByRole('button', { name: 'Roll back' }).click();
  await dialog.getByText(`+ ${HARMLESS_KEY} = ${original}`).waitFor();
  await dialog.getByRole('button', { name: 'Roll back' }).click();
  await dialog.waitFor({ state: 'detached' });

  await openSetting();
  assert.equal(Number(await valueCell.innerText()), original);
}

/** Lets the org's developers open a shell in an instance, which only admins can do by default. */
export async function allowShellForDevelopers(page: Page, org: string) {
  await page.goto(`/orgs/${org}/members`);
  await page.getByRole('button', { name: 'Allow for developers' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Allow for developers' }).click();
  await page.getByRole('button', { name: 'Deny to developers' }).waitFor();
}

/** Follows the overview's warning about backups to the form that adds a store. */
export async function openStoreForm(page: Page) {
  await page.goto('/');
  await page.getByRole('link', { name: 'Set up a store' }).click();
  await page.getByRole('button', { name: 'Set up store' }).click();
  await page.getByRole('dialog').getByLabel('Secret access key').waitFor();
}
