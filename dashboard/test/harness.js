// Starts programs and pages for browser.js, and notes what a page must never do.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium, errors } from "playwright-core";

const PATIENCE_MS = 90_000;
const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const running = [];
export const offences = [];

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium-headless-shell",
  args: ["--no-sandbox", "--disable-background-networking", "--disable-gpu"],
});

/** Waits for an expected value. If it never appears, the result is wrong. */
export async function until(what, condition, Failure = Error) {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(50)) {
    const found = await condition();
    if (found) return found;
  }
  throw new Failure(`expected within ${PATIENCE_MS} ms: ${what}`);
}

/** Runs the trimaran command; `said` waits for a pattern in what it has printed. */
export function trimaran(...words) {
  const child = spawn(process.env.TRIMARAN, words, { stdio: ["pipe", "pipe", "inherit"] });
  let printed = "";
  child.stdout.on("data", (bytes) => (printed += bytes));
  const ended = once(child, "close");
  running.push({ child, ended });
  const said = (pattern) =>
    until(`${pattern} of ${words[0]}`, () => {
      const found = printed.match(pattern);
      assert.ok(found || child.exitCode === null || child.stdout.readable, `${words[0]} ended: ${printed}`);
      return found;
    }, errors.TimeoutError);
  return { child, ended, said };
}

export async function open(url, colorScheme = "light") {
  const page = await browser.newPage({ colorScheme, viewport: { width: 1280, height: 800 } });
  page.setDefaultTimeout(PATIENCE_MS);
  page.on("pageerror", (error) => offences.push(`${error.stack}`));
  page.on("dialog", (dialog) => offences.push(`a dialog: ${dialog.message()}`));
  page.on("console", (message) => {
    // The browser itself reports each request that a dead or cut node has failed.
    const isRequest = message.text().startsWith("Failed to load resource") && page.expectsFailures;
    if (message.type() === "error" && !isRequest) offences.push(`${message.text()} at ${message.location().url}`);
  });
  page.on("request", (request) => {
    // A saved file may load nothing but itself.
    const isAllowed = url.startsWith("file:") ? request.url() === url : new URL(request.url()).hostname === "127.0.0.1";
    if (!isAllowed) offences.push(`a request to ${request.url()}`);
  });
  await page.goto(url);
  return page;
}

/** The cells of a table. */
export function rows(page, name) {
  return page.$$eval(`table[aria-label="${name}"] tbody tr`, (all) =>
    all.map((row) => [...row.cells].map((cell) => cell.textContent.trim())),
  );
}

export function row(page, name, wanted) {
  return until(`${wanted} in ${name}`, async () => (await rows(page, name)).find(wanted));
}

/** Fills a form and sends it, by keys alone. */
export async function type(page, form, ...values) {
  await page.focus(`form[aria-label="${form}"] input`);
  for (const value of values) {
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText(value);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.press("Enter");
}

export async function inspect(page, name) {
  await page.evaluate(AXE);
  for (const colorScheme of ["dark", "light"]) {
    await page.emulateMedia({ colorScheme });
    const { violations } = await page.evaluate(() => axe.run({ resultTypes: ["violations"] }));
    for (const { id, nodes } of violations.filter(({ impact }) => /serious|critical/.test(impact))) {
      offences.push(`${name}, ${colorScheme}: ${id}: ${nodes[0].html}`);
    }
    if (process.env.SCREENSHOTS) await screenshots(page, `${process.env.SCREENSHOTS}/${name}-${colorScheme}`);
  }
}

/** Saves the page at desktop width and at phone width. */
async function screenshots(page, prefix) {
  const before = page.viewportSize();
  for (const [width, height] of [[1280, 800], [390, 1400]]) {
    await page.setViewportSize({ width, height });
    await page.evaluate(() => scrollTo(0, 0));
    await page.screenshot({ path: `${prefix}-${width}.png` });
  }
  await page.setViewportSize(before);
}

/** Prints a failure, and sets the exit status. The status 124 reports a timeout. */
export function report(error) {
  const isTimeout = error instanceof errors.TimeoutError && offences.length === 0;
  console.log(isTimeout ? "TIMED OUT" : "FAILED", error.stack ?? error, ...offences);
  process.exitCode = isTimeout ? 124 : 1;
}

export async function closeAll() {
  await browser.close();
  running.forEach(({ child }) => child.kill());
  await Promise.all(running.map(({ ended }) => ended));
}
