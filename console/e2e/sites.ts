// A user creates a WordPress site and promotes a change through the console. e2e/sites-short.sh starts this.
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { launchBrowser, openPage } from './browser';
import { required, server, shellStep } from './installation';
import { inspect, step, violations } from './report';

const ORG = '/orgs/dev';
const SITE = `${ORG}/sites/corner`;
const PREVIEW_DOMAIN = 'preview.example.test';
const JOB_TIMEOUT_MS = 600_000;

// The site's hostnames lead to the site host, and wp-admin's links to wordpress.org and Gravatar fail immediately.
const resolver = `MAP *.${PREVIEW_DOMAIN} ${required('VT_E2E_SITE_HOST_ADDRESS')}, MAP *.org ~NOTFOUND, MAP *.com ~NOTFOUND`;
const browser = await launchBrowser(`--host-resolver-rules=${resolver}`);
const { page, errors } = await openPage(browser, server);
const dialog = page.getByRole('dialog');

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });
const link = (scope: Page | Locator, name: string) => scope.getByRole('link', { name, exact: true });
const heading = (name: string) => page.getByRole('heading', { name, exact: true }).waitFor();

/** Waits on a job's page, without reloading it, until the job has succeeded. */
async function jobSucceeds() {
  await page.waitForURL(`${ORG}/jobs/job_*`);
  const status = page.locator('.page-header .status', { hasText: /Succeeded|Failed|Cancelled/ });
  assert.equal(await status.innerText({ timeout: JOB_TIMEOUT_MS }), 'Succeeded');
}

async function settings() {
  await page.goto(`${ORG}/site-settings`);
  const domain = page.getByLabel('Preview domain');
  await domain.fill('not a domain');
  await domain.press('Enter');
  await domain.and(page.locator('[aria-invalid=true]')).waitFor();
  await inspect(page, 'org-settings');
  await domain.fill(PREVIEW_DOMAIN);
  await domain.press('Enter');
  await page.getByText('General: done').waitFor();
}

async function create() {
  await page.goto('/orgs/empty/sites');
  await page.getByText('No sites', { exact: true }).waitFor();
  await inspect(page, 'sites-empty');
  await page.goto(`${ORG}/sites`);
  await link(page, 'web1').first().waitFor();
  await button(page, 'Create site').click();
  await dialog.getByLabel('Name', { exact: true }).fill('corner');
  await dialog.getByLabel('Title').fill('Corner Shop');
  await inspect(page, 'create-site');
  await button(dialog, 'Create site').click();
  await page.locator('.timeline > li', { hasText: 'Running' }).waitFor({ timeout: JOB_TIMEOUT_MS });
  await page.getByRole('log').getByText('==>').first().waitFor();
  await inspect(page, 'job-running');
  await jobSucceeds();
  await page.locator('.timeline > li', { hasText: 'Running' }).waitFor({ state: 'detached' });
  await page.getByText('Ended', { exact: true }).waitFor();
}

async function staging() {
  await page.goto(SITE);
  await button(page, 'Create environment').click();
  await button(dialog, 'Create environment').click();
  await jobSucceeds();
  await shellStep('edit_code');
}

async function promote() {
  await page.goto(`${SITE}/staging/promotion`);
  await button(page, 'Check drift').click();
  await button(dialog, 'Check drift').click();
  const guards = page.getByRole('list', { name: 'Guards' });
  await guards.or(page.getByRole('alert')).waitFor({ timeout: JOB_TIMEOUT_MS });
  assert.match(await page.locator('main').innerText(), /Files: blocked/);
  await button(page, 'Promote').click();
  await page
    .getByRole('alert')
    .filter({ hasText: /promotion is blocked.*ads\.txt/ })
    .waitFor();
  await inspect(page, 'promotion-blocked');
  await page.getByRole('group', { name: 'Keep as it is in corner' }).getByLabel('file/ads.txt').check();
  await guards.getByText('Files: passed').waitFor();
  await button(page, 'Promote').click();
  await jobSucceeds();
  await inspect(page, 'job-succeeded');
}

async function login() {
  await page.goto(`${SITE}/production`);
  await button(page, 'Log in').click();
  await button(dialog, 'Create link').click();
  const [wordpress] = await Promise.all([page.context().waitForEvent('page'), link(dialog, 'Open wp-admin').click()]);
  await wordpress.getByRole('heading', { name: 'Dashboard', exact: true }).waitFor();
  const { origin } = new URL(wordpress.url());
  await wordpress.goto(origin);
  assert.match(await wordpress.title(), /Corner Shop/);
  await wordpress.getByText('Built on staging').waitFor();
  await wordpress.goto(`${origin}/ads.txt`);
  assert.equal((await wordpress.locator('body').innerText()).trim(), 'hotfix');
  await wordpress.close();
}

async function pages() {
  const nav = page.getByRole('navigation', { name: 'Main' });
  await page.goto(`${ORG}/site-hosts`);
  await inspect(page, 'site-hosts');
  await link(page, 'web1').click();
  await heading('web1');
  await inspect(page, 'site-host');
  for (const name of ['Jobs', 'Sites']) {
    await link(nav, name).click();
    await heading(name);
    await inspect(page, name.toLowerCase());
  }

  await page.keyboard.press('Control+k');
  await dialog.getByRole('combobox').fill('corner');
  await dialog.getByRole('option', { name: /^corner http/ }).click();
  await heading('corner');
  await inspect(page, 'site');

  await link(page, 'production').click();
  const tabs = {
    Releases: 'Promote: code of corner/staging',
    Updates: 'Available updates',
    Backups: 'Completed',
    Domains: 'No domains',
    Access: 'No keys',
    Logs: 'Live',
    Settings: 'PHP limits',
  };
  for (const [tab, text] of Object.entries(tabs)) {
    await link(page.getByRole('navigation', { name: 'Sections' }), tab).click();
    await page.getByText(text, { exact: true }).first().waitFor();
    await inspect(page, `site-${tab.toLowerCase()}`);
    assert.deepEqual(await page.getByRole('alert').allInnerTexts(), [], `errors on the tab ${tab}`);
  }
}

try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();
  const selected = process.env.VT_E2E_JOURNEY?.split(' ');
  for (const [name, run] of Object.entries({ settings, create, staging, promote, login, pages })) {
    if (!selected || selected.includes(name)) await step(name, page, run);
  }
  assert.deepEqual(errors, [], 'errors in the browser');
  assert.deepEqual(violations, [], 'serious accessibility violations');
} finally {
  await browser.close();
}
