// Installs a VM from an ISO through its graphical console, and ejects the ISO. e2e/vm-iso.sh starts this.
import assert from 'node:assert/strict';
import { launchBrowser, openPage } from './browser';
import { required, server, shellStep } from './installation';
import { inspect, step, violations } from './report';

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);
const screen = page.getByRole('application', { name: 'Screen of the VM' }).locator('canvas');

/** Waits until the VGA text screen has arrived and shows more than a cursor. */
const showsText = () =>
  page.waitForFunction(() => {
    const canvas = document.querySelector<HTMLCanvasElement>('.display-screen canvas');
    if (canvas?.width !== 720) return false;
    const pixels = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
    return Array.from(pixels).filter((value, index) => index % 4 === 0 && value > 128).length > 1000;
  });

try {
  await step('the screen shows the installer', page, async () => {
    await page.goto(required('VT_E2E_SIGN_IN'));
    await page.locator('main#content').waitFor();
    await page.goto(required('VT_E2E_DISPLAY'));
    await showsText();
    await inspect(page, 'vm-installer');
  });
  await step('keys start the installation', page, async () => {
    await screen.click();
    await page.keyboard.type('install\n', { delay: 100 });
    await shellStep('installed');
    await inspect(page, 'vm-installed');
  });
  await step('Ctrl-Alt-Del boots the disk, which sees the pointer', page, async () => {
    await page.getByRole('button', { name: 'Send Ctrl-Alt-Del' }).click();
    await shellStep('rebooted');
    await screen.hover({ position: { x: 50, y: 50 } });
    await screen.hover({ position: { x: 200, y: 120 } });
    await shellStep('pointed');
    await inspect(page, 'vm-booted');
  });
  await step('the ISO is ejected', page, async () => {
    await page.goto('/cluster/vms/fresh');
    await page.getByRole('button', { name: 'Eject ISO' }).waitFor();
    await inspect(page, 'vm-guest');
    await page.getByRole('button', { name: 'Eject ISO' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Eject ISO' }).click();
    await page.getByRole('button', { name: 'Insert ISO' }).waitFor();
  });
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
