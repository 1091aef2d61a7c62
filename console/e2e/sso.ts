// A user signs in at Keycloak, has a deploy approved, and is locked out after being disabled. e2e/sso.sh starts this.
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { launchBrowser, openPage } from './browser';
import { server, shellStep } from './installation';
import { inspect, step, violations } from './report';
import { acceptInvitation, approveCliLogin } from './steps/entry';
import { runFullScreenProgram } from './steps/terminal';

const APP = '/orgs/dev/apps/shop/web';

const browser = await launchBrowser();
const { page: owner, errors: ownerErrors } = await openPage(browser, server);
const { page: ann, errors: annErrors } = await openPage(browser, server);

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });

async function outputOf(name: string): Promise<string> {
  let output = '';
  await shellStep(name, (soFar) => (output = soFar));
  return output;
}

const linkFrom = async (name: string) => /^https:\S+/m.exec(await outputOf(name))?.[0] ?? '';

/** Keycloak asks only for the password if it already has a session. */
async function authenticate(page: Page, user: string) {
  await page.locator('#kc-form-login #password').fill('keycloak password');
  if (await page.locator('#username').isVisible()) await page.locator('#username').fill(user);
  await page.locator('#kc-login').click();
}

async function signIn(page: Page, user: string) {
  await page.goto('/orgs/dev/projects');
  await button(page, 'Sign in with corp').click();
  await authenticate(page, user);
}

async function enterByLink() {
  await owner.goto(await linkFrom('link'));
  await owner.locator('main#content').waitFor();
  await owner.goto('/account/profile');
  await button(owner, 'Set up authenticator').click();
  await owner.getByText('Your account has no password').waitFor();
  await inspect(owner, 'step-up-without-password');
  await owner.goto(await linkFrom('invite'));
  await acceptInvitation(owner, { email: 'owner@example.com', password: 'correct horse battery' });
  await owner.goto('/account/profile');
  await button(owner, 'Set up authenticator').click();
  await owner.getByRole('img', { name: 'QR code' }).waitFor();
  await inspect(owner, 'authenticator');
}

async function linkAndStepUp() {
  await owner.goto('/account/profile');
  await button(owner, 'Link to corp').click();
  await authenticate(owner, 'owner');
  await owner.getByText('Your account is linked to corp').waitFor();

  // A session from a link has no recent authentication.
  await owner.goto(await linkFrom('link'));
  await owner.getByRole('link', { name: 'Security' }).click();
  await button(owner, 'Edit policy').click();
  await owner.getByLabel('Token lifetime in days').fill('30');
  await inspect(owner, 'policy-edit');
  await button(owner, 'Save').click();
  const [tab] = await Promise.all([
    owner.context().waitForEvent('page'),
    owner.getByRole('link', { name: 'Confirm with corp' }).click(),
  ]);
  await authenticate(tab, 'owner');
  await owner.getByText('30', { exact: true }).waitFor();
  await tab.close();
}

async function mapGroup() {
  const { page: sam } = await openPage(browser, server);
  await signIn(sam, 'sam');
  await sam.getByText('gives a role to any of your groups').waitFor();
  await inspect(sam, 'unmapped');

  await owner.goto('/orgs/dev/security');
  await button(owner, 'Map group').click();
  const dialog = owner.getByRole('dialog');
  await dialog.getByLabel('Group', { exact: true }).fill('sales');
  await dialog.getByLabel('Role').selectOption('readonly');
  await dialog.getByLabel('Resource').selectOption({ label: 'project/payroll' });
  await button(dialog, 'Map group').click();
  await owner.getByRole('cell', { name: 'sales' }).waitFor();
  await inspect(owner, 'security');
  await sam.context().clearCookies();
  await signIn(sam, 'sam');
  await sam.getByRole('cell', { name: 'payroll', exact: true }).waitFor();
  await sam.context().close();
}

async function approveDeploy() {
  await ann.goto(`${APP}/prod/releases`);
  await button(ann, 'Deploy v1').click();
  await ann.getByLabel('Type prod to confirm').fill('prod');
  await button(ann, 'Request approval').click();
  await button(ann, 'Withdraw').waitFor();
  await inspect(ann, 'approval-pending');
  await owner.goto(`${APP}/prod/deploys`);
  await button(owner, 'Approve').click();
  await inspect(owner, 'approval-review');
  await button(owner.getByRole('dialog'), 'Approve').click();
  await ann.getByRole('table', { name: 'Deploys' }).getByText('Succeeded').waitFor();
}

async function lockOut() {
  await ann.goto(`${APP}/staging`);
  const opened = ann.waitForEvent('websocket');
  await ann.getByRole('link', { name: /shell/i }).first().click();
  const shell = await opened;
  await runFullScreenProgram(ann);
  console.error(await outputOf('disable'));
  await ann.getByText('Your session has ended').waitFor();
  assert.ok(shell.isClosed());
  await inspect(ann, 'locked-out');
  await signIn(ann, 'ann');
  await ann.getByText('Account is disabled').waitFor();
}

try {
  await step('sign-in link', owner, enterByLink);
  await step('link and step-up', owner, linkAndStepUp);
  await step('group mapping', owner, mapGroup);
  await step('provider', owner, async () => {
    await owner.goto('/cluster/sso');
    await button(owner, 'Edit').click();
    await owner.getByLabel('The provider always requires a second factor').check();
    await inspect(owner, 'provider-edit');
    await button(owner, 'Save').click();
    await owner.getByText('Edit: done').waitFor();
  });
  await step('sign-in', ann, async () => {
    await signIn(ann, 'ann');
    await ann.getByRole('cell', { name: 'shop', exact: true }).waitFor();
    assert.equal(await ann.getByText('payroll').count(), 0);
    await inspect(ann, 'projects');
  });
  await step('approval', ann, approveDeploy);
  await step('command line', ann, async () => {
    await ann.context().clearCookies();
    await approveCliLogin(ann, async () => {
      await ann.getByRole('link', { name: 'Sign in with corp' }).click();
      await authenticate(ann, 'ann');
    });
    console.error(await outputOf('deploy_by_cli'));
  });
  await step('lock-out', ann, lockOut);
  await owner.goto('/cluster/sso');
  await inspect(owner, 'providers');
  assert.deepEqual([...ownerErrors, ...annErrors, ...violations], []);
} finally {
  await browser.close();
}
