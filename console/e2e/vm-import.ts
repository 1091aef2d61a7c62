// The console imports a VM from an OVA and exports its disk. e2e/vm-import.sh starts this.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { inspect, violations } from './report';

const files = `${required('VT_E2E_HOME')}/files`;
const sha256 = (file: string) => createHash('sha256').update(readFileSync(file)).digest('hex');

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);
const dialog = page.getByRole('dialog');

try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();
  await page.goto('/cluster/vms');
  await page.getByRole('button', { name: 'Import VM' }).click();
  await dialog.getByLabel('Name', { exact: true }).fill('uploaded');
  await dialog.getByLabel('Disk file').setInputFiles(`${files}/truncated.vmdk`);
  await dialog.getByRole('button', { name: 'Import VM' }).click();
  await dialog.getByText(/damaged or truncated/).waitFor();
  await inspect(page, 'import-refused');

  await dialog.getByLabel('Disk file').setInputFiles(`${files}/small.ova`);
  await dialog.getByLabel('SHA-256').fill(sha256(`${files}/small.ova`));
  await dialog.getByRole('button', { name: 'Import VM' }).click();
  await page.getByText(/2 CPU · 192 MiB/).waitFor();
  await page.getByText('Running', { exact: true }).first().waitFor({ timeout: 180_000 });

  await page.getByRole('button', { name: 'Export' }).click();
  await dialog.getByRole('button', { name: 'Export' }).click();
  const link = dialog.getByRole('link', { name: /Download uploaded\.qcow2/ });
  await link.waitFor({ timeout: 120_000 });
  await inspect(page, 'export-ready');
  const [download] = await Promise.all([page.waitForEvent('download'), link.click()]);
  await download.saveAs(`${files}/browser.qcow2`);
  await dialog.getByText(sha256(`${files}/browser.qcow2`)).waitFor();
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
