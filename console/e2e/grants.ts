// A guest visits every page that the console offers them, and an admin manages access. e2e/grants.sh starts this.
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { launchBrowser, openPage, settle, signIn } from './browser';
import { required, server } from './installation';
import { inspect, step, violations } from './report';

const browser = await launchBrowser();

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });

/** Opens each link of a navigation, and checks that its page shows no error and nothing outside the grant. */
async function visitAll(page: Page, navigation: string) {
  const links = page.getByRole('navigation', { name: navigation }).locator('a[href^="/orgs/"]');
  await links.first().waitFor();
  for (const link of await links.all()) {
    await link.dispatchEvent('click');
    await link.and(page.locator('[aria-current]')).waitFor();
    await settle(page);
    assert.deepEqual(await page.getByRole('alert').allInnerTexts(), []);
    assert.doesNotMatch(await page.locator('body').innerText(), /\bhidden\b|Live updates have stopped/);
  }
}

async function act(page: Page, scope: Page | Locator, label: string, fill?: (dialog: Locator) => Promise<unknown>) {
  const dialog = page.getByRole('dialog');
  await button(scope, label).click();
  await fill?.(dialog);
  await dialog.locator('button[type=submit]').click();
  await dialog.waitFor({ state: 'detached' });
}

async function contractor(page: Page) {
  await page.getByRole('main').getByRole('link', { name: 'hello', exact: true }).click();
  await button(page, 'Restart').first().click({ trial: true });
  await visitAll(page, 'Sections');
  await visitAll(page, 'Main');
  await page.goto('/orgs/dev/members');
  await page.getByRole('heading', { name: 'No access' }).waitFor();
}

async function admin(page: Page) {
  const row = (table: string) => page.getByRole('table', { name: table }).getByRole('row', { name: /support/ });
  await page.goto('/orgs/dev/members');
  await act(page, page, 'Create role', async (dialog) => {
    await dialog.getByLabel('Name', { exact: true }).fill('support');
    await dialog.getByLabel('logs:read').check();
  });
  await act(page, row('Custom roles'), 'Edit', (dialog) => dialog.getByLabel('events:read').check());
  await row('Custom roles').getByText('7 scopes').waitFor();
  await act(page, page, 'Create grant', async (dialog) => {
    await dialog.getByLabel('Email').fill('client@example.com');
    await dialog.getByLabel('Role', { exact: true }).selectOption('support');
    await dialog.getByLabel('Resource').selectOption({ label: 'app/sample/hello' });
  });
  await inspect(page, 'members');
  await act(page, row('Grants'), 'Revoke');
  await act(page, row('Custom roles'), 'Delete', (dialog) =>
    dialog.getByLabel('Type support to confirm').fill('support'),
  );
  await page.getByRole('link', { name: 'Review access' }).click();
  await act(page, page, 'Sign off');
  await page.getByRole('cell', { name: 'The same' }).first().waitFor();
  await inspect(page, 'access-review');
}

try {
  const selected = process.env.VT_E2E_JOURNEY?.split(' ');
  for (const [user, run] of Object.entries({ contractor, admin })) {
    if (selected && !selected.includes(user)) continue;
    const { page, errors } = await openPage(browser, server);
    page.on('response', (response) => {
      if (response.status() === 403) errors.push(`refused: ${response.url()}`);
    });
    await signIn(page, { email: `${user}@example.com`, password: required('VT_E2E_PASSWORD') });
    await step(user, page, () => run(page));
    assert.deepEqual(errors, [], 'errors in the browser');
    await page.close();
  }
  assert.deepEqual(violations, [], 'serious accessibility violations');
} finally {
  await browser.close();
}
