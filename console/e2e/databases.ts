// A user creates, attaches, forks and deletes a database in the console. e2e/postgres.sh starts this.
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { inspect, violations } from './report';

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);
const dialog = page.getByRole('dialog');

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });
const status = (text: string) => page.locator('.status', { hasText: text }).first().waitFor();

/** Opens the dialog of an action, fills it in and submits it. */
async function act(label: string, fill: () => Promise<unknown>) {
  await button(page, label).click();
  await fill();
  await inspect(page, `database-${label.toLowerCase().replaceAll(' ', '-')}`);
  await button(dialog, label).click();
  await dialog.waitFor({ state: 'detached' });
}

async function remove(name: string) {
  await act('Delete', () => dialog.getByLabel(`Type ${name} to confirm`).fill(name));
  await status('Deleted');
}

try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();
  await page.goto('/orgs/dev/databases');
  await act('Create database', async () => {
    await dialog.getByLabel('Name', { exact: true }).fill('clicked');
    await dialog.getByLabel('Project').selectOption({ label: 'stock' });
    await dialog.getByLabel('Memory in MiB').fill('256');
    await dialog.getByLabel('Disk in GiB').fill('1');
  });
  await status('Ready');
  const original = page.url();
  await act('Upgrade', () => dialog.getByLabel('Image').focus());
  await act('Attach', () => dialog.getByLabel('Environment').selectOption({ label: 'blog / prod' }));
  await page.getByRole('row', { name: /DATABASE_URL Ready/ }).waitFor();
  await button(page, 'Restore or fork').waitFor();
  await page.getByRole('heading', { name: 'Largest tables' }).waitFor();
  await inspect(page, 'database');

  await act('Restore or fork', async () => {
    await dialog.getByLabel('Name of the new database').fill('forked');
    await dialog.getByLabel('State to restore').selectOption('current');
  });
  await page.getByRole('heading', { name: 'forked' }).waitFor();
  await status('Ready');
  await remove('forked');

  await page.goto(original);
  await act('Detach', () => dialog.getByLabel('Type clicked to confirm').fill('clicked'));
  await remove('clicked');
  await page.goto('/orgs/dev/databases');
  await inspect(page, 'databases');
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
