// The console shows that a region is unreachable, and the round trips between the others. e2e/regions.sh starts this.
import assert from 'node:assert/strict';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { inspect, violations } from './report';

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);

try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();
  await page.goto('/cluster/regions');
  await page.getByRole('row', { name: /^lon .*unreachable/i }).waitFor();
  await page.getByRole('row', { name: /^fra .*1[45]\d ms/ }).waitFor();
  await page.getByRole('row', { name: /worker lon iad 1 of 1/ }).waitFor();
  await inspect(page, 'regions');
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
